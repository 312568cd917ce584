// An index, and one of: the plugins, their filters, or the panels of one plugin.

import {session, wordsFor} from '../api.js';
import {commandButton} from '../command.js';
import {h} from '../dom.js';
import {force, forced, option, skip, skipped} from '../fields.js';
import {bytes, count, duration, filterName, ms, time} from '../format.js';
import {inOrder, isOfClients, pluginPanels, scopeOf} from '../panels.js';
import {badge, bar, empty, figures, panel, table, tabs} from '../parts.js';

const ORDER = ['live', 'trial', 'waiting', 'leaving', 'behind', 'broken'];
const ALL = 'all brokers';
const HERE = 'this node';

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
    wordsFor('plugin:try', [file], `--share=${share}`, `--max-errors=${errors}`, `--max-latency=${latency}`, ...option('--for', time)),
  dryRun: false,
});

const keep = ({name}) => commandButton('Keep', {
  title: `Keep ${name}`,
  about: 'It gets all connections, and its jar goes to deploy/.',
  words: wordsFor('plugin:keep', [name]),
  dryRun: false,
});

const scopeFields = value => [
  {name: 'scope', label: 'On', option: 'cluster', choices: [ALL, HERE], value, when: () => session.roles.includes('broker')},
  {...skip(), when: ({scope}) => scope === ALL},
];

const scoped = values => [...(values.scope === ALL ? ['--cluster', ...skipped(values)] : []), ...forced(values)];

const FORCE = force('Even if the plugin objects, or a topic needs it.');

/** A plugin that was rolled out goes from all brokers, or this broker would differ from the others from then on. */
const remove = (name, isRolledOut) => commandButton('Remove', {
  title: `Remove: ${name}`,
  fields: [...scopeFields(isRolledOut ? ALL : HERE), FORCE],
  words: values => wordsFor('plugin:remove', [name], ...scoped(values)),
  danger: true,
});

const endTrial = name => commandButton('End the trial', {title: `End the trial: ${name}`, words: wordsFor('plugin:remove', [name]), danger: true});

const reset = row => row.state.toLowerCase() === 'out' && commandButton('Enable', {
  title: `Enable ${row.filter}`,
  words: wordsFor('filter:reset', [row.filter]),
  dryRun: false,
});

const switchButton = (label, {name}) => commandButton(label, {
  title: `${label} ${name}`,
  fields: [...scopeFields(ALL), ...(label === 'Disable' ? [FORCE] : [])],
  words: values => wordsFor(`plugin:${label.toLowerCase()}`, [name], ...scoped(values)),
});

const meanTime = row => ms(row.requests + row.filtered ? row.busyMs / (row.requests + row.filtered) : null);

const LIVE = [
  {title: 'Plugin', field: 'name', wrap: true, cell: row => [h('span', {title: row.file}, row.name), row.reason && h('div.note', row.reason)]},
  {title: 'Version', field: 'version', cell: row => [row.version, row.behind.map(old => h('div.note', `behind: ${old.file}`))]},
  {title: 'Live since', field: 'sinceMs', cell: row => time(row.sinceMs)},
  {title: 'Requests', field: 'requests', number: count},
  {title: 'Errors', field: 'errors', number: count},
  {title: 'Filtered', field: 'filtered', number: count},
  {title: 'Faults', field: 'faults', number: count},
  {title: 'Mean time', number: ms, cell: meanTime},
  {title: 'Allocated', field: 'allocatedBytes', number: bytes},
  {title: '', cell: row => remove(row.name, row.isRolledOut)},
];

const SHIPPED = [
  {title: 'Plugin', field: 'name'},
  {title: 'State', field: 'state', cell: row => badge(row.state)},
  {title: 'What it does', field: 'about', wrap: true},
  {title: '', cell: row => switchButton(row.state === 'on' ? 'Disable' : 'Enable', row)},
];

const DIFFERING = [
  {title: 'Plugin or file', field: 'name', wrap: true},
  {title: 'Nodes', field: 'nodes', wrap: true},
  {title: 'State', field: 'state', cell: row => badge(row.state.replace('-', ' '), ['failed', 'missing', 'restored'].includes(row.state) ? 'bad' : 'warn')},
  {title: 'Rolled out', field: 'record'},
  {title: 'Serves', field: 'serves'},
  {title: 'Why', field: 'reason', wrap: true},
];

export default function plugins(view, part, scope) {
  const drawPanels = pluginPanels(view, one => scopeOf(one) === scope);
  const isGone = () => !session.panels.some(one => scopeOf(one) === scope);
  const draw = scope
    ? () => isGone() && empty('This plugin is not enabled, or your ACLs do not allow its panels.')
    : (part === 'filters' ? filters : deployed)(view);
  view.show(() => [index(), draw(), drawPanels()]);
}

/** A plugin's panels go by the title of the first. */
function index() {
  const scopes = Map.groupBy(session.panels.filter(one => !isOfClients(one)).sort(inOrder), scopeOf);
  const links = [
    ['Deployed', '#plugins'],
    ['Filters', '#plugins/filters'],
    ...[...scopes].map(([scope, [first]]) => [first.title, '#plugins/panels/' + scope]),
  ];
  return tabs('Index', links, links.find(([, address]) => address === location.hash)?.[0]);
}

function filters(view) {
  const source = view.command(['filter:list'], 5000);
  const draw = table(view, {
    key: row => `${row.role} ${row.filter} ${row.bundle}`,
    none: 'No plugin filters requests.',
    columns: [
      {title: 'Filter', field: 'filter', wrap: true, cell: row => [filterName(row, source.result), h('div.note', row.filter)]},
      {title: 'Role', field: 'role'},
      {title: 'Plugin', field: 'bundle', wrap: true},
      {title: 'State', field: 'state', cell: row => badge(row.state.toLowerCase())},
      {title: 'Calls', field: 'calls', number: count},
      {title: 'Faults', field: 'faults', number: count},
      {title: 'Mean time', field: 'meanUs', number: us => ms(us / 1000)},
      {title: 'Waits', field: 'waits', number: count},
      {title: 'Mean wait', field: 'waitMeanMs', number: ms},
      {title: '', cell: reset},
    ],
  });
  return () => panel('Request filters', source, draw);
}

/** Shows where brokers differ, with one row for those that differ alike. A lone node has no such panel while all is well. */
function differences(view, source) {
  const key = row => JSON.stringify([row.name, row.state, row.serves, row.reason]);
  const drawTable = table(view, {key, none: 'The brokers that have answered serve the same plugins.', columns: DIFFERING});
  // The notes below the table name a silent broker once, and not for each plugin.
  const isSilent = row => row.state === 'unknown' && source.notes?.some(note => note.startsWith(`broker=${row.node} `));
  const differing = rows => [...Map.groupBy(rows.filter(row => row.state !== 'same' && !isSilent(row)), key).values()]
    .map(alike => ({...alike[0], nodes: alike.map(row => row.node)}));
  const isShown = (rows = []) => source.error || source.notes?.length > 0 || rows.some(row => row.state !== 'same' || row.node !== rows[0].node);
  return () => Boolean(isShown(source.result)) && panel('Where brokers differ', source, rows => drawTable(differing(rows)));
}

/** A plugin that just runs takes one row. Any other gets a card for each version, above them. */
function deployed(view) {
  const source = view.command(['plugin:list'], 3000);
  const shipped = view.command(['plugin:list', '--available'], 30_000);
  const drawShipped = table(view, {key: row => row.name, none: 'This distribution has none.', columns: SHIPPED});
  const ofBrokers = session.roles.includes('broker') ? view.command(['plugin:list', '--cluster'], 5000) : {};
  const isRolledOut = name => ofBrokers.result?.some(row => row.name === name && row.rollout && row.record === row.serves);
  const drawDifferences = differences(view, ofBrokers);
  const drawLive = table(view, {key: row => row.name, columns: LIVE});
  const draw = rows => {
    if (!rows.length) return empty('No plugin is deployed. Copy a jar or a Java source file into the node’s folder deploy/, and it appears here.');
    const isSettled = row => ['live', 'behind'].includes(row.state) && !row.hangs?.length
      && rows.some(other => other.name === row.name && other.state === 'live');
    const unsettled = new Set(rows.filter(row => !isSettled(row)).map(row => row.name));
    const live = rows.filter(row => row.state === 'live' && !unsettled.has(row.name))
      .map(row => ({...row, isRolledOut: isRolledOut(row.name), behind: rows.filter(other => other.name === row.name && other.state === 'behind')}));
    return [[...unsettled].map(name => plugin(name, rows.filter(row => row.name === name), isRolledOut(name))), live.length > 0 && drawLive(live)];
  };
  return () => [panel('Plugins', source, draw, tryJar()), drawDifferences(), panel('In the box', shipped, drawShipped)];
}

function plugin(name, versions, isRolledOut) {
  const trial = versions.find(row => row.state === 'trial');
  return h('article.plugin', {'data-key': name},
    h('div.head', h('h3', name), h('div.tools', trial ? [keep(trial), endTrial(name)] : remove(name, isRolledOut))),
    versions[0].hangs?.map(text => h('p.problem', `It hangs: ${text}`)),
    h('div.cards', versions.toSorted((a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state)).map(row => version(row, trial?.trial))));
}

function version(row, trial) {
  const sharePercent = trial && {trial: trial.sharePercent, live: 100 - trial.sharePercent}[row.state];
  return h('div.version', {class: row.state},
    h('div', badge(row.state), ' ', h('b', row.version), ' ', h('span.note', `${row.file}, since ${time(row.sinceMs)}`)),
    sharePercent !== undefined && h('div.share', h('span', 'share of the connections'), h('b', `${sharePercent} %`), bar(sharePercent / 100)),
    row.reason && h('p', {class: row.state === 'broken' ? 'problem' : 'note'}, row.reason),
    row.state !== 'broken' && figures(Object.entries(figuresOf(row))),
    row.trial && h('p.note', limits(row.trial)));
}

function figuresOf(row) {
  return {
    ...(row.requests > 0 || !row.filtered ? {requests: count(row.requests), errors: count(row.errors)} : {}),
    ...(row.filtered > 0 && {filtered: count(row.filtered), faults: count(row.faults)}),
    'mean time': meanTime(row),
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
