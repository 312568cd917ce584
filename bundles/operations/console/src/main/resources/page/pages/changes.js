// What changed, what it did to the connections, and the forms for the next change.

import {handlerThreads, networkThreads} from '../actions.js';
import {session} from '../api.js';
import {commandButton} from '../command.js';
import {CURVES, curves} from '../curves.js';
import {h, svg} from '../dom.js';
import {count, plural, time} from '../format.js';
import {connectionsPerDot, lanes} from '../lanes.js';
import {badge, differences, panel, table} from '../parts.js';
import {sum} from '../stations.js';

const MINUTE_MS = 60_000;
const SCOPE = {name: 'scope', label: 'For', choices: ['this node', 'all nodes']};
const KEY = {name: 'key', label: 'Key', example: 'max.connections.per.ip'};

const scoped = (words, scope) => (scope === 'all nodes' ? [...words, '--cluster'] : words);

const addListener = () => commandButton('Add a listener', {
  about: 'The node binds it, advertises it and accepts connections. Other listeners are not touched.',
  fields: [
    {name: 'listener', label: 'Name', example: 'EXTERNAL'},
    {name: 'address', label: 'Address', example: '127.0.0.1:9094'},
    {name: 'protocol', label: 'Protocol', choices: ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL']},
    {name: 'advertised', label: 'Advertised', example: 'if clients use another address', optional: true},
  ],
  words: ({listener, address, protocol, advertised}) =>
    ['listener:add', listener, address, '--protocol', protocol, ...(advertised ? ['--advertised', advertised] : [])],
});

const changeListener = row => commandButton('Change', {
  title: `Change the listener ${row.listener}`,
  fields: [{name: 'key', label: 'Key', example: 'address, protocol, max.connections, …'}, {name: 'value', label: 'Value'}],
  words: ({key, value}) => ['listener:set', row.listener, `${key}=${value}`],
});

const removeListener = row => commandButton('Remove', {
  title: `Remove the listener ${row.listener}`,
  about: 'Each of its connections is closed after its last response.',
  words: ['listener:remove', row.listener],
  danger: true,
});

const setValue = () => commandButton('Set a value', {
  fields: [KEY, {name: 'value', label: 'Value', example: '50'}, SCOPE],
  words: ({key, value, scope}) => scoped(['config:set', `${key}=${value}`], scope),
});

const unsetValue = () => commandButton('Unset a value', {
  about: 'The cluster default, the file or Kafka’s default applies again.',
  fields: [KEY, SCOPE],
  words: ({key, scope}) => scoped(['config:unset', key], scope),
});

const isOfTopic = row => row.changes.some(one => one.key.startsWith('topic/'));

const canUndo = row => (row.ofSettings || isOfTopic(row)) && !row.id.includes('@') && row.result.startsWith('applied') && !row.result.includes('taken back by');

function result(row) {
  const [, state, report] = row.result.match(/^(\w*)[\s:,;]*(.*)/s);
  return [badge(state), ' ', h('span.note', report)];
}

export default function changes(view) {
  const flow = view.flow(session.roles[0]);
  const journal = view.command(['change:list', '--top', '100'], 10_000);
  const listeners = view.command(['listener:list'], 10_000);
  const drawLanes = lanes();
  const drawCurves = curves(view, [CURVES.connections, CURVES.requests]);
  const drawListeners = table(view, {
    key: row => `${row.role} ${row.listener} ${row.address}`,
    none: 'No listener is bound yet.',
    columns: [
      {title: 'Listener', field: 'listener'},
      {title: 'Role', field: 'role'},
      {title: 'Protocol', field: 'protocol'},
      {title: 'Address', field: 'address'},
      {title: 'State', field: 'state', cell: row => badge(row.state)},
      {title: 'Threads', field: 'processors', number: count},
      {title: 'Connections', field: 'connections', number: count},
      {title: '', cell: row => h('div.tools', changeListener(row), removeListener(row))},
    ],
  });
  const drawJournal = table(view, {
    key: row => row.id,
    none: 'Nothing has been changed yet.',
    columns: [
      {title: 'Change', field: 'id', cell: row => badge(row.id, 'change')},
      {title: 'When', field: 'timeMs', cell: row => time(row.timeMs)},
      {title: 'Who', field: 'who', cell: row => [row.who || 'the node', h('div.note', `${row.source} · ${row.scope}`)]},
      {title: 'Before and after', wrap: true, cell: row => differences(row.changes)},
      {title: 'Result', field: 'result', wrap: true, cell: result},
      {title: '', cell: row => canUndo(row) && commandButton('Undo', {title: `Undo change ${row.id}`, words: ['change:undo', row.id]})},
    ],
  });

  view.show(() => [
    h('div.pair',
      panel('Connections on their threads', flow, now => [svg('svg.lanes', {'data-own': true, role: 'img', 'aria-label': 'Connections of each network thread'}), tally(now)],
        networkThreads('Network threads', flow.result?.listeners[0]?.processors),
        handlerThreads('Handler threads', flow.result?.handlerThreads)),
      panel('The last ten minutes', flow, now => drawCurves(now, journal.result))),
    panel('What changed', journal, drawJournal, setValue(), unsetValue()),
    panel('Listeners', listeners, drawListeners, addListener()),
  ], () => flow.result && drawLanes(document.querySelector('.lanes'), flow.result.processors));
}

function tally({points, processors, nowMs}) {
  const closed = sum(points.filter(point => point.toMs > nowMs - MINUTE_MS), 'closed');
  const perDot = connectionsPerDot(processors);
  return h('p.note', {id: 'tally'},
    `${count(sum(processors, 'connections'))} open, ${count(closed)} closed by either side in the last minute.`,
    perDot > 1 && ` A dot is ${plural(perDot, 'connection')}.`);
}
