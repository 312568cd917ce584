// The panels of plugins, then the plugins by name, a version on trial beside the one that it would replace.

import {commandButton} from '../command.js';
import {h} from '../dom.js';
import {bytes, count, duration, ms, time} from '../format.js';
import {pluginPanels} from '../panels.js';
import {badge, bar, empty, panel, table} from '../parts.js';

const ORDER = ['live', 'trial', 'waiting', 'leaving', 'behind', 'broken'];

const tryJar = () => commandButton('Try a jar', {
  about: 'It serves a share of the connections. The node takes it out if it does worse than the previous version.',
  fields: [
    {name: 'file', label: 'File on the node', example: '/opt/new/masking-1.1.0.jar'},
    {name: 'share', label: 'Share', value: '10%'},
    {name: 'errors', label: 'Error limit', value: '1%'},
    {name: 'latency', label: 'Latency limit', value: '2x'},
    {name: 'time', label: 'Keep after', example: 'such as 10m; else you decide', optional: true},
  ],
  words: ({file, share, errors, latency, time}) =>
    ['plugin:try', file, '--share', share, '--max-errors', errors, '--max-latency', latency, ...(time ? ['--for', time] : [])],
  dryRun: false,
});

const keep = ({name}) => commandButton('Keep', {
  title: `Keep ${name}`,
  about: 'It gets all connections, and its jar goes to deploy/.',
  words: ['plugin:keep', name],
  dryRun: false,
});

const remove = (label, name) => commandButton(label, {title: `${label}: ${name}`, words: ['plugin:remove', name], dryRun: false, danger: true});

const reset = row => row.state.toLowerCase() === 'out' && commandButton('Enable', {
  title: `Enable ${row.filter}`,
  words: ['filter:reset', row.filter],
  dryRun: false,
});

const switchButton = (label, {name}) => commandButton(label, {
  title: `${label} ${name}`,
  fields: [{name: 'scope', label: 'On', choices: ['all brokers', 'this node']}],
  words: ({scope}) => [`plugin:${label.toLowerCase()}`, name, ...(scope === 'this node' ? [] : ['--cluster'])],
});

const SHIPPED = [
  {title: 'Plugin', field: 'name'},
  {title: 'State', field: 'state', cell: row => badge(row.state)},
  {title: 'What it does', field: 'about', wrap: true},
  {title: '', cell: row => switchButton(row.state === 'on' ? 'Disable' : 'Enable', row)},
];

export default function plugins(view) {
  const source = view.command(['plugin:list'], 3000);
  const filters = view.command(['filter:list'], 10_000);
  const drawFilters = table(view, {
    key: row => `${row.role} ${row.filter} ${row.bundle}`,
    none: 'No plugin filters requests.',
    columns: [
      {title: 'Filter', field: 'filter', wrap: true},
      {title: 'Role', field: 'role'},
      {title: 'Plugin', field: 'bundle', wrap: true},
      {title: 'State', field: 'state', cell: row => badge(row.state.toLowerCase())},
      {title: 'Calls', field: 'calls', number: count},
      {title: 'Faults', field: 'faults', number: count},
      {title: '', cell: reset},
    ],
  });
  const shipped = view.command(['plugin:list', '--available'], 30_000);
  const drawShipped = table(view, {key: row => row.name, none: 'This distribution has none.', columns: SHIPPED});
  const drawPanels = pluginPanels(view);
  view.show(() => [
    drawPanels(),
    panel('Plugins', source, rows => rows.length
      ? [...Map.groupBy(rows, row => row.name)].map(([name, versions]) => plugin(name, versions))
      : empty('No plugin is deployed. Copy a jar into the node’s folder deploy/, and it appears here.'), tryJar()),
    panel('In the box', shipped, drawShipped),
    panel('Request filters', filters, drawFilters),
  ]);
}

function plugin(name, versions) {
  const trial = versions.find(row => row.state === 'trial');
  return h('article.plugin', {'data-key': name},
    h('div.head', h('h3', name), h('div.tools', trial ? [keep(trial), remove('End the trial', name)] : remove('Remove', name))),
    h('div.cards', versions.toSorted((a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state)).map(row => version(row, trial?.trial))));
}

function version(row, trial) {
  const sharePercent = trial && {trial: trial.sharePercent, live: 100 - trial.sharePercent}[row.state];
  const figures = Object.entries(figuresOf(row)).map(([label, value]) => h('div', h('dt', label), h('dd', value)));
  return h('div.version', {class: row.state},
    h('div', badge(row.state), ' ', h('b', row.version), ' ', h('span.note', `${row.file}, since ${time(row.sinceMs)}`)),
    sharePercent !== undefined && h('div.share', h('span', 'share of the connections'), h('b', `${sharePercent} %`), bar(sharePercent / 100)),
    row.reason && h('p', {class: row.state === 'broken' ? 'problem' : 'note'}, row.reason),
    figures.length > 0 && h('dl.figures', figures),
    row.trial && h('p.note', limits(row.trial)));
}

function figuresOf(row) {
  if (row.state === 'broken') return {};
  const calls = row.requests + row.filtered;
  return {
    ...(row.requests > 0 || !row.filtered ? {requests: count(row.requests), errors: count(row.errors)} : {}),
    ...(row.filtered > 0 && {filtered: count(row.filtered), faults: count(row.faults)}),
    'mean time': ms(calls ? row.busyMs / calls : null),
    allocated: bytes(row.allocatedBytes),
  };
}

function limits(trial) {
  const compared = trial.requests > 0 && trial.formerRequests > 0
    ? `It responds in ${ms(trial.meanMs)}; the previous version would need ${ms(trial.expectedMeanMs)}. `
    : '';
  const end = trial.keptAfterSeconds ? `, and kept after ${duration(trial.keptAfterSeconds * 1000)}` : '';
  return `${compared}It is taken out at ${trial.maxErrorsPercent} % more errors or ${trial.maxLatencyFactor} times the time${end}.`;
}
