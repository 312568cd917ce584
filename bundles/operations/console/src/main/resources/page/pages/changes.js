// What changed, and the forms for the next change of a setting.

import {wordsFor} from '../api.js';
import {commandButton} from '../command.js';
import {h} from '../dom.js';
import {skip, skipped} from '../fields.js';
import {plural, time} from '../format.js';
import {changesOf, stateOf} from '../journal.js';
import {badge, differences, filtered, panel, table} from '../parts.js';

const PAGE_ROWS = 20;
const LISTS = ['listeners', 'advertised.listeners', 'listener.security.protocol.map'];
const SCOPE = {name: 'scope', label: 'For', option: 'cluster', choices: ['this node', 'all nodes']};
const KEY = {name: 'key', label: 'Key', example: 'max.connections.per.ip'};

const scoped = (command, value, scope) => wordsFor(command, [value], ...(scope === 'all nodes' ? ['--cluster'] : []));

const setValue = () => commandButton('Set a value', {
  fields: [KEY, {name: 'value', label: 'Value', example: '50'}, SCOPE],
  words: ({key, value, scope}) => scoped('config:set', `${key}=${value}`, scope),
});

const unsetValue = () => commandButton('Unset a value', {
  about: 'The cluster default, the file or Kafka’s default applies again.',
  fields: [KEY, SCOPE],
  words: ({key, scope}) => scoped('config:unset', key, scope),
});

const undo = row => commandButton('Undo', {
  title: `Undo change ${row.id}`,
  fields: row.changes.some(one => one.key.startsWith('cluster.listener.')) ? [skip()] : [],
  words: values => ['change:undo', row.id, ...skipped(values)],
});

const hasValue = ({before, after}) => [before, after].some(value => value !== null && value !== '[hidden]');

/** A node stores each listener under a key of its own, and copies it into Kafka's lists. A list that is unset has not lost its other listeners. */
const withoutCopies = all => (all.some(one => one.key.startsWith('node.listener.')) ? all.filter(one => !LISTS.includes(one.key)) : all);

const textOf = change => change.steps.flatMap(row => [row.id, row.who, row.what, row.source, row.result, ...row.changes.flatMap(Object.values)]).join(' ');

export default function changes(view) {
  const journal = view.command(['change:list'], 10_000);
  const {input, fitting} = filtered(view, textOf);
  const unfolded = new Set();
  const toggle = key => () => {
    if (!unfolded.delete(key)) unfolded.add(key);
    view.redraw();
  };
  const result = ({key, result: text, steps, undoneBy}) => {
    const {state, report} = stateOf(text.replaceAll(/; (takes back|taken back by) \d+/g, '') + (undoneBy ? `; taken back by ${undoneBy}` : ''));
    return [
      state && badge(state), ' ', h(report.includes('warning: ') ? 'p.problem.warn' : 'span.note', report), ' ',
      steps.length > 1 && h('button', {onclick: toggle(key), 'aria-expanded': String(unfolded.has(key))}, plural(steps.length, 'step')),
      unfolded.has(key) && steps.map(step => h('p.note', h('b', step.id), ` ${step.what}: ${step.result}`)),
    ];
  };
  const draw = table(view, {
    key: row => row.key,
    none: 'There is no change to show.',
    pageRows: PAGE_ROWS,
    columns: [
      {title: 'Change', field: 'id', cell: row => badge(row.id, 'change')},
      {title: 'When', field: 'timeMs', cell: row => time(row.timeMs)},
      {title: 'Who', field: 'who', cell: row => [row.who || 'the node', h('div.note', `${row.source} · ${row.scope}`)]},
      {title: 'What', wrap: true, cell: row => [h('div', h('b', row.what)), differences(withoutCopies(row.changes).filter(hasValue))]},
      {title: 'Result', field: 'result', wrap: true, cell: result},
      {title: '', cell: row => row.undoable && undo(row)},
    ],
  });
  view.show(() => panel('What changed', journal, rows => draw(fitting(changesOf(rows))), setValue(), unsetValue(), !journal.denied && input()));
}
