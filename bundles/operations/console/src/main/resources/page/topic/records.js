// The records of a topic: the newest ones, and those that a search finds.

import {read, wordsFor} from '../api.js';
import {commandButton} from '../command.js';
import {h} from '../dom.js';
import {option} from '../fields.js';
import {bytes, count, time} from '../format.js';
import {badge, bar, panel, table} from '../parts.js';

const TAIL_MS = 2000;
const PAGE = 20;

/** The options of topic:search that the form has, with their labels and examples. */
const FIELDS = [
  ['text', 'Text', 'anywhere in the record'],
  ['key', 'Key', 'the whole key'],
  ['header', 'Header', 'trace-id=4bf9'],
  ['where', 'Condition', 'value.customer == "c-17"'],
  ['since', 'Since', '2h or 2027-01-31T14:00'],
  ['until', 'Until', '30m'],
  ['partition', 'Partition', 'all'],
  ['from', 'From offset', '0'],
];

/** The node shows at most so many bytes of a key or value, and of a header. */
const PAYLOAD_BYTES = 8192;
const HEADER_BYTES = 256;

const marks = (encoding, size, most) => [
  encoding === 'base64' && [badge('base64'), ' '],
  size > most && [badge(`cut off, of ${bytes(size)}`, 'warn'), ' '],
];

function payload(decoded, text, encoding, size, none) {
  if (text === null) return h('span.note', none);
  return h('div.payload', marks(decoded === null && encoding, size, PAYLOAD_BYTES), decoded ?? text);
}

export const valueOf = row => payload(row.decodedValue, row.value, row.valueEncoding, row.valueBytes, 'tombstone');

const headersOf = ({headers, headerCount}) => h('div.note',
  headers.map((header, i) => [i > 0 && ' · ', `${header.key}: `, marks(header.valueEncoding, header.valueBytes, HEADER_BYTES), String(header.value)]),
  headerCount > headers.length && [' ', badge(`${count(headerCount - headers.length)} more headers`, 'warn')]);

function records(view, none) {
  return table(view, {
    key: row => `${row.partition} ${row.offset}`,
    none,
    columns: [
      {title: 'Time', cell: row => time(row.timeMs)},
      {title: 'Partition', field: 'partition', number: count},
      {title: 'Offset', field: 'offset', number: count},
      {title: 'Key', wrap: true, cell: row => payload(row.decodedKey, row.key, row.keyEncoding, row.keyBytes, '–')},
      {title: 'Value', wrap: true, cell: row => [
        valueOf(row),
        ['aborted', 'pending'].includes(row.transaction) && badge(`transaction ${row.transaction}`, 'warn'),
        headersOf(row),
      ]},
    ],
  });
}

const write = topic => commandButton('Write a record', {
  about: 'The topic’s contract and transforms apply to it, and may drop it or make it a dead letter. A record cannot be taken back.',
  fields: [
    {name: 'value', label: 'Value', example: '{"id": 1}', isText: true},
    {name: 'key', label: 'Key', example: 'none', optional: true, isExact: true},
    {name: 'headers', label: 'Headers', example: 'trace-id=4bf9', optional: true, isList: true, isExact: true},
    {name: 'partition', label: 'Partition', example: 'by the key', optional: true},
  ],
  words: ({value, key, headers, partition}) =>
    wordsFor('topic:write', [topic, value], ...option('--key', key), ...option('--header', headers), ...option('--partition', partition)),
  draw: ({stored, message}) => h(stored ? 'p.done' : 'p.problem.warn', message),
  dryRun: false,
});

export function tail(view, topic) {
  const source = {words: wordsFor('topic:read', [topic], '--count', '15')};
  let isPaused = false;
  view.poll(source, TAIL_MS, async () => {
    const reply = isPaused ? {} : await read(source.words);
    return isPaused ? {} : reply;
  });
  const draw = records(view, 'There is no record that you may see.');
  const toggle = () => {
    isPaused = !isPaused;
    view.redraw();
  };
  return () => panel('Newest records', source, rows => draw(rows.toReversed()),
    !isPaused && !source.error && badge('live'), h('button', {onclick: toggle}, isPaused ? 'Resume' : 'Pause'), write(topic));
}

/** The page shows times in the browser's zone, but the node would read a typed one in its own. */
function withZone(text) {
  const local = /^(\d{4}-\d\d-\d\d)(?:[T ]([\d:.]+))?$/.exec(text);
  return (local && new Date(`${local[1]}T${local[2] ?? '00:00'}`).toJSON()) ?? text;
}

const optionsOf = form => [...new FormData(form)]
  .filter(([, value]) => value)
  .map(([name, value]) => `--${name}=${['since', 'until'].includes(name) ? withZone(value.trim()) : value}`);

/** Fills a page in short calls, each from the position of the one before, so that it can show progress and stop. */
async function fill(view, page) {
  Object.assign(page, {isRunning: true, isStopped: false, error: undefined});
  view.redraw();
  try {
    do {
      // The node skips a partition only after 15 s without a leader, so a call after an obstacle must last longer.
      const limits = [`--count=${PAGE - page.rows.length}`, `--for=${page.obstacle ? '20s' : '1s'}`];
      const {result, notes} = await read(page.words.toSpliced(1, 0, ...limits, ...option('--continue', page.next)));
      page.rows.push(...result.records);
      page.searched += result.searched;
      page.recordsLeftOut += result.recordsLeftOut;
      page.partitionsLeftOut += result.partitionsLeftOut;
      page.notes = [...new Set([...page.notes.filter(note => note !== page.obstacle), ...notes])];
      Object.assign(page, {next: result.continue, progress: result.progress, obstacle: result.obstacle});
      view.redraw();
    } while (page.next && page.rows.length < PAGE && !page.obstacle && !page.isStopped && view.isOpen);
  } catch (error) {
    page.error = error.message;
  }
  page.isRunning = false;
  view.redraw();
}

const summary = page => [
  `${Math.floor(100 * page.progress)} %`,
  `${count(page.searched)} records searched`,
  page.recordsLeftOut && `${count(page.recordsLeftOut)} left out`,
  page.partitionsLeftOut && `${count(page.partitionsLeftOut)} partitions left out`,
].filter(Boolean).join(' · ');

export function search(view, topic) {
  const draw = records(view, 'No record fits.');
  let page;
  const show = next => {
    if (page) page.isStopped = true;
    page = next;
    view.redraw();
  };
  const begin = before => {
    show({progress: 0, searched: 0, recordsLeftOut: 0, partitionsLeftOut: 0, ...before, rows: [], notes: []});
    fill(view, page);
  };
  const onsubmit = event => {
    event.preventDefault();
    begin({words: wordsFor('topic:search', [topic], ...optionsOf(event.target))});
  };
  const button = (label, onclick) => h('button', {type: 'button', onclick}, label);
  const onward = () => {
    if (page.isRunning) return button('Stop', () => show(page));
    if (page.rows.length === PAGE) return page.next && button('Next', () => begin({...page, previous: page}));
    return page.next && button('Continue', () => fill(view, page));
  };
  const content = () => [
    h('form.search', {onsubmit},
      FIELDS.map(([name, label, example]) => h('label', label, h('input', {name, placeholder: example, autocomplete: 'off'}))),
      h('div.steps', h('button.primary', {type: 'submit'}, 'Search'), page && [
        page.previous && button('Previous', () => show(page.previous)),
        onward(),
        bar(page.progress),
        h('span.note', {role: 'status'}, summary(page)),
      ])),
    page?.error && h('p.problem', {role: 'alert'}, page.error),
    page && (page.rows.length > 0 || page.next === null) && draw(page.rows),
  ];
  return () => panel('Search', {result: true, words: page?.words, notes: page?.notes.slice(-PAGE)}, content);
}
