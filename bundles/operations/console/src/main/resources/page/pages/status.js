// The first page: what is wrong in the cluster, the command that helps, and the last changes.

import {may} from '../api.js';
import {h} from '../dom.js';
import {time} from '../format.js';
import {health, probe, TONES} from '../health.js';
import {badge, panel, table} from '../parts.js';

const PAGE_ROWS = 12;
const HEADLINES = {healthy: 'The cluster is healthy', warning: 'The cluster needs attention', critical: 'The cluster needs help now'};

/** The page with the details of each check. The others are on the page of the cluster. */
const PAGES = {
  listener: 'listeners', 'lock-out': 'listeners', certificate: 'listeners', denied: 'connections', throttled: 'connections',
  plugin: 'plugins', guard: 'plugins', contract: 'plugins', guardrail: 'plugins', mask: 'plugins', fault: 'plugins',
  filter: 'plugins/filters', setting: 'changes', rollout: 'changes',
};

const pageOf = row => (row.check === 'group' ? `groups/${encodeURIComponent(row.subject)}` : PAGES[row.check] ?? 'cluster');

export default function status(view) {
  const conditions = table(view, {
    key: row => `${row.command} ${row.text}`,
    pageRows: PAGE_ROWS,
    columns: [
      {title: 'Level', cell: row => badge(row.level, TONES[row.level])},
      {title: 'Nodes', cell: row => h('div.ids', row.nodes.join(', ') || '–')},
      {title: 'What', wrap: true, cell: row => row.text},
      {title: 'Run', wrap: true, cell: row => [h('code.advice', row.command), row.runOn !== null && h('div.note', `on node ${row.runOn}`)]},
      {title: '', cell: row => h('a.name', {href: '#' + pageOf(row)}, 'Details')},
    ],
  });
  const changes = table(view, {
    key: row => row.id,
    none: 'No change is known.',
    columns: [
      {title: 'Change', cell: row => row.id},
      {title: 'When', cell: row => time(row.timeMs)},
      {title: 'Who', cell: row => row.who},
      {title: 'What', wrap: true, cell: row => row.what},
    ],
  });
  view.show(() => {
    const {result, error = probe.error} = health;
    if (!result || error) return panel('Status', {...health, error, result: undefined});
    return [
      verdict(result),
      result.conditions.length > 0 && panel(result.state === 'healthy' ? 'Notices' : 'Worst first', {result: result.conditions}, conditions),
      may('change:list') && panel('Last changes', {result: result.changes}, changes, h('a.name', {href: '#changes'}, 'All changes, and their undo')),
    ];
  });
}

const verdict = ({state, summary, unasked, timeMs}) => h('section.verdict', {class: TONES[state], 'aria-label': 'Status'},
  h('div',
    h('div.head', h('h2', HEADLINES[state]), h('code', health.words.join(' '))),
    h('p', summary),
    unasked.map(line => h('p.note', `Not asked: ${line}`))),
  h('span.note', time(timeMs)));
