// The listeners of all brokers, those of this node with their network threads, and what a change does to the connections.

import {handlerThreads, networkThreads} from '../actions.js';
import {session} from '../api.js';
import {CURVES, curves} from '../curves.js';
import {h, svg} from '../dom.js';
import {count, percent, plural, rate} from '../format.js';
import {connectionsPerDot, lanes} from '../lanes.js';
import {Brokers} from '../listener/brokers.js';
import {addListener, formsOf} from '../listener/forms.js';
import {grid, security} from '../listener/grid.js';
import {badge, bar, panel, table} from '../parts.js';
import {BUSY_RATIO, sum} from '../stations.js';

const MINUTE_MS = 60_000;

/** Each call asks every broker, so it is made less often than the one about this node. */
const BROKERS_MS = 10_000;

const thread = one => h('div.station.thread', {title: `${plural(one.connections, 'connection')}, ${rate(one.requestsPerS)}`},
  h('div.figure', h('span', `#${one.id}`), h('b', percent(one.busyRatio))),
  bar(one.busyRatio, one.busyRatio > BUSY_RATIO && 'bad'));

export default function listeners(view) {
  const flows = new Map(session.roles.map(role => [role, view.flow(role)]));
  const [flow] = flows.values();
  const source = view.command(['listener:list'], 3000);
  const brokers = new Brokers(view, BROKERS_MS);
  const journal = view.command(['change:list', '--local', '--top', '30'], 15_000);
  const ownThreads = view.command(['config:show', 'num.network.threads'], 10_000);
  const threadsOf = row => flows.get(row.role)?.result?.processors.filter(one => one.listener === row.listener) ?? [];
  const tools = row => {
    const forms = formsOf(brokers, row.listener);
    return h('div.tools', networkThreads('Resize', row.processors, row.listener), forms.change(), forms.remove());
  };
  const advertised = row => {
    const address = brokers.advertisedHere(row.listener);
    return address && address !== row.address && h('div.note', `advertised as ${address}`);
  };
  const drawGrid = grid(view, brokers);
  const drawLanes = lanes();
  const drawCurves = curves(view, [CURVES.connections, CURVES.requests]);
  const drawListeners = table(view, {
    key: row => `${row.role} ${row.listener} ${row.address}`,
    none: 'No listener is bound yet.',
    columns: [
      {title: 'Listener', field: 'listener', cell: row => [h('b', row.listener), h('div.note', row.role, brokers.isOfCluster(row.listener) && ' · from the cluster')]},
      {title: 'Address', field: 'address', cell: row => [row.address, advertised(row), h('div.note', security(row))]},
      {title: 'State', field: 'state', cell: row => badge(row.state)},
      {title: 'Connections', field: 'connections', number: count},
      {title: 'Threads', field: 'processors', number: count},
      {title: 'How busy each is', wrap: true, cell: row => h('div.threads', threadsOf(row).map(thread))},
      {title: '', cell: tools},
    ],
  });

  view.show(() => [
    drawGrid(brokers.areSeveral && addListener(brokers)),
    panel(brokers.areSeveral ? `Listeners of node ${session.nodeId}` : 'Listeners', source, drawListeners,
      networkThreads('Network threads', ownThreads.result?.value),
      handlerThreads('Handler threads', flow.result?.handlerThreads),
      !brokers.areSeveral && addListener(brokers)),
    !brokers.canBeAsked && h('p.note', 'This node is only a controller. The console of a broker shows the listeners of all brokers.'),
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
