// The newest dead letters of a topic, while it has a contract.

import {read, wordsFor} from '../api.js';
import {commandButton} from '../command.js';
import {h} from '../dom.js';
import {force, forced} from '../fields.js';
import {time} from '../format.js';
import {clientLink, link, panel, table} from '../parts.js';
import {outcome} from '../results.js';
import {valueOf} from './records.js';
import {contractOf} from './stored.js';

const LETTERS_MS = 5000;
const REPLAYED = 'A letter stays in this list after it has been replayed. The dry run of Replay counts the letters that it would still send.';

const header = (row, name) => row.headers.findLast(one => one.key === 'contract.' + name)?.value;

const replay = topic => commandButton('Replay', {
  title: `Replay the dead letters of ${topic}`,
  about: 'Those that pass the contract now are sent to the topic, each once. A dry run counts them.',
  fields: [
    force('Even into a compacted topic, where an old letter replaces the newer value of its key.'),
    {name: 'again', option: 'transform-again', label: 'Transform again', choices: ['no', 'yes'], help: 'Also the letters in which a changed transform could rewrite a field twice.'},
  ],
  words: values => wordsFor('contract:replay', [topic], ...forced(values), ...(values.again === 'yes' ? ['--transform-again'] : [])),
  draw: outcome,
});

const withheld = rows => rows.some(row => row.value === '(withheld)') && h('p.note',
  'This topic is filtered on read, so only the principals in the setting filter.contracts-dead-letters.readers of the letters’ topic see their values.');

export function deadLetters(view, topic, settings) {
  const draw = table(view, {
    key: row => `${row.partition} ${row.offset}`,
    none: 'There is no dead letter that you may see.',
    columns: [
      {title: 'Time', cell: row => time(row.timeMs)},
      {title: 'From', wrap: true, cell: row => [clientLink(header(row, 'client.id')), h('div.note', header(row, 'principal'))]},
      {title: 'Why', wrap: true, cell: row => header(row, 'reason') ?? '–'},
      {title: 'Value', wrap: true, cell: row => valueOf(row)},
    ],
  });
  let source = {};
  // In another mode, earlier letters may still wait. No new letter comes then, so the page asks only once.
  const follow = (letters, areMade) => {
    source.isEnded = true;
    const words = wordsFor('topic:read', [letters], '--count', '5');
    const next = {letters, areMade, words};
    source = next;
    if (letters) view.poll(next, LETTERS_MS, () => read(words).finally(() => (next.isEnded ||= !areMade)));
  };
  return () => {
    const stored = contractOf(topic, settings.result ?? []);
    const letters = stored.isSet && stored.letters;
    const areMade = stored.mode === 'dead-letter';
    if (letters !== source.letters || areMade !== source.areMade) follow(letters, areMade);
    return letters && (areMade || source.result?.length > 0) && panel('Dead letters', {...source, notes: [REPLAYED, ...source.notes ?? []]},
      rows => [draw(rows.toReversed()), withheld(rows)], h('span.note', 'all are in ', link('topics', letters)), replay(topic));
  };
}
