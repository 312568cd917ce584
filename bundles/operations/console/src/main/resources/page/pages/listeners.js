// The listeners with their network threads, the forms that change them, and what a change does to the connections.

import {handlerThreads, networkThreads} from '../actions.js';
import {session} from '../api.js';
import {commandButton} from '../command.js';
import {CURVES, curves} from '../curves.js';
import {h, svg} from '../dom.js';
import {option} from '../fields.js';
import {count, percent, plural, rate} from '../format.js';
import {connectionsPerDot, lanes} from '../lanes.js';
import {badge, bar, panel, table} from '../parts.js';
import {BUSY_RATIO, sum} from '../stations.js';

const MINUTE_MS = 60_000;

const addListener = () => commandButton('Add a listener', {
  about: 'The node binds it, advertises it and accepts connections. Other listeners are not touched.',
  fields: [
    {name: 'listener', label: 'Name', example: 'EXTERNAL'},
    {name: 'address', label: 'Address', example: '127.0.0.1:9094'},
    {name: 'protocol', label: 'Protocol', choices: ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL']},
    {name: 'advertised', label: 'Advertised', example: 'if clients use another address', optional: true},
    {name: 'settings', label: 'Settings', example: 'max.connections=1000', optional: true, isList: true},
  ],
  words: ({listener, address, protocol, advertised, settings}) =>
    ['listener:add', listener, address, '--protocol', protocol, ...option('--advertised', advertised), ...option('--set', settings)],
});

const changeListener = row => commandButton('Change', {
  title: `Change the listener ${row.listener}`,
  about: `It speaks ${row.protocol} on ${row.address}.`,
  fields: [{name: 'key', label: 'Key', example: 'address, protocol, max.connections, …'}, {name: 'value', label: 'Value'}],
  words: ({key, value}) => ['listener:set', row.listener, `${key}=${value}`],
});

const removeListener = row => commandButton('Remove', {
  title: `Remove the listener ${row.listener}`,
  about: 'Each of its connections is closed after its last response.',
  words: ['listener:remove', row.listener],
  danger: true,
});

const thread = one => h('div.station.thread', {title: `${plural(one.connections, 'connection')}, ${rate(one.requestsPerS)}`},
  h('div.figure', h('span', `#${one.id}`), h('b', percent(one.busyRatio))),
  bar(one.busyRatio, one.busyRatio > BUSY_RATIO && 'bad'));

export default function listeners(view) {
  const flows = new Map(session.roles.map(role => [role, view.flow(role)]));
  const [flow] = flows.values();
  const source = view.command(['listener:list'], 3000);
  const journal = view.command(['change:list', '--local', '--top', '30'], 15_000);
  const threadsOf = row => flows.get(row.role)?.result?.processors.filter(one => one.listener === row.listener) ?? [];
  const drawLanes = lanes();
  const drawCurves = curves(view, [CURVES.connections, CURVES.requests]);
  const drawListeners = table(view, {
    key: row => `${row.role} ${row.listener} ${row.address}`,
    none: 'No listener is bound yet.',
    columns: [
      {title: 'Listener', field: 'listener', cell: row => [h('b', row.listener), h('div.note', row.role)]},
      {title: 'Address', field: 'address', cell: row => [row.address, h('div.note', [row.protocol, row.authenticator].filter(Boolean).join(' · '))]},
      {title: 'State', field: 'state', cell: row => badge(row.state)},
      {title: 'Connections', field: 'connections', number: count},
      {title: 'Threads', field: 'processors', number: count},
      {title: 'How busy each is', wrap: true, cell: row => h('div.threads', threadsOf(row).map(thread))},
      {title: '', cell: row => h('div.tools', networkThreads('Resize', row.processors, row.listener), changeListener(row), removeListener(row))},
    ],
  });

  view.show(() => [
    panel('Listeners', source, drawListeners,
      networkThreads('Network threads', flow.result?.listeners[0]?.processors),
      handlerThreads('Handler threads', flow.result?.handlerThreads),
      addListener()),
    !flow.denied && h('div.pair',
      panel('Connections on their threads', flow, now =>
        [svg('svg.lanes', {'data-own': true, role: 'img', 'aria-label': 'Connections of each network thread'}), tally(now)]),
      panel('The last ten minutes', flow, now => drawCurves(now, journal.result))),
  ], () => flow.result && drawLanes(document.querySelector('.lanes'), flow.result.processors));
}

function tally({points, processors, nowMs}) {
  const closed = sum(points.filter(point => point.toMs > nowMs - MINUTE_MS), 'closed');
  const perDot = connectionsPerDot(processors);
  return h('p.note', {id: 'tally'},
    `${count(sum(processors, 'connections'))} open, ${count(closed)} closed by either side in the last minute.`,
    perDot > 1 && ` A dot is ${plural(perDot, 'connection')}.`);
}
