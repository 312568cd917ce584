// The way of a request through a role, and what holds it up.

import {handlerThreads, networkThreads} from '../actions.js';
import {session} from '../api.js';
import {CURVES, curves} from '../curves.js';
import {h, svg} from '../dom.js';
import {panel, tabs} from '../parts.js';
import {drawRibbons} from '../ribbons.js';
import {stations} from '../stations.js';

const VERDICTS = {
  none: ['good', 'Nothing holds requests up'],
  unknown: ['', 'Too quiet to tell'],
  handlers: ['bad', 'The handler threads hold requests up'],
  network: ['bad', 'The network threads hold requests up'],
  disk: ['bad', 'The disk holds requests up'],
  filter: ['bad', 'A filter holds requests up'],
  quota: ['warn', 'A quota holds requests up'],
  clients: ['warn', 'Clients read their responses slowly'],
};

export default function requests(view, wantedRole) {
  const role = session.roles.includes(wantedRole) ? wantedRole : session.roles[0];
  const flow = view.flow(role);
  const tune = view.command(['tune:show', role], 15_000);
  const filters = view.command(['filter:list', `role=${role}`], 5000);
  const node = view.command(['node:show'], 10_000);
  const changes = view.command(['change:list', '--local', '--top', '30'], 15_000);
  const drawCurves = curves(view, [CURVES.requests, CURVES.bytes, CURVES.busy, CURVES.time]);
  const used = new Set();
  const diagnosis = () => tune.result?.roles[0];
  const roles = () => session.roles.length > 1 && tabs('Role', session.roles.map(one => [one, '#requests/' + one]), role);

  view.show(() => [
    warnings(node),
    !tune.denied && verdict(diagnosis(), tune, node.result?.heapWarnings?.length > 0),
    panel('The way of a request', {...flow, notes: filters.error && [`The filters are not up to date: ${filters.error}`]}, result =>
      h('div.picture', svg('svg', {'data-own': true, 'aria-hidden': 'true'}), stations(result, filters.result ?? [], diagnosis(), used)), roles()),
    !flow.denied && panel('The last ten minutes', {result: flow.result}, result => drawCurves(result, changes.result)),
  ], () => flow.result && drawRibbons(document.querySelector('.picture'), flow.result));
}

function warnings(node) {
  const lines = node.result?.heapWarnings ?? [];
  const isFull = lines.some(line => line.includes(' is full'));
  return lines.length > 0 && h('section.verdict', {class: isFull ? 'bad' : 'warn'},
    h('div',
      h('div.head', h('h2', isFull ? 'The node has no room for new client state' : 'Client state is filling the heap'), h('code', node.words.join(' '))),
      lines.map(line => h('p', line))));
}

// The diagnosis does not know the heap, so beside a warning it must not say that all is well.
function verdict(diagnosis, tune, isWarned) {
  const [tone, headline] = isWarned && diagnosis?.bottleneck === 'none'
    ? ['', 'Threads and disk keep up']
    : VERDICTS[diagnosis?.bottleneck] ?? ['', 'Looking for the bottleneck…'];
  const [, command, number] = diagnosis?.advice.match(/(handlers:threads|processors:set) (\d+)/) ?? [];
  const remedy = command === 'processors:set' ? networkThreads : handlerThreads;
  return h('section.verdict', {class: tone},
    h('div', h('div.head', h('h2', headline), h('code', tune.words.join(' '))), h('p', tune.error ?? diagnosis?.advice)),
    diagnosis?.bottleneck === 'quota' && h('a.name', {href: '#access'}, 'See the quotas'),
    diagnosis?.bottleneck === 'filter' && h('a.name', {href: '#plugins/filters'}, 'See the filters'),
    command && remedy(`${command} ${number}`, number));
}
