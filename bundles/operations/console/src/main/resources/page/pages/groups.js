// The groups, and of one of them the members and the lag.

import {read, wordsFor} from '../api.js';
import {commandButton} from '../command.js';
import {addPoint, curves} from '../curves.js';
import {h} from '../dom.js';
import {option} from '../fields.js';
import {count} from '../format.js';
import {badge, bar, clientLink, crumbs, filtered, link, panel, table} from '../parts.js';
import {sum} from '../stations.js';

const LAG_MS = 3000;
const LAG = {title: 'Since this page was opened', show: count, least: 5, lines: {total: 'the partitions below', largest: 'the furthest behind'}};

export default (view, group) => (group ? one(view, group) : all(view));

/** A table whose last column draws the lag, to the scale of the largest. */
function withLag(view, spec) {
  let most;
  const lag = {title: 'Lag', field: 'lag', number: count, cell: row => h('span.scaled', count(row.lag), bar(row.lag / most))};
  const draw = table(view, {...spec, columns: [...spec.columns, lag]});
  return rows => {
    most = rows.reduce((largest, row) => Math.max(largest, row.lag), 0);
    return draw(rows);
  };
}

/** A share group commits no offsets, so only its requests can be shown. */
const groupLink = ({group, type}) => (type === 'share' ? clientLink(group, 'group') : link('groups', group));

function all(view) {
  const source = view.command(['group:list'], 5000);
  const {input, fitting} = filtered(view, row => [row.group, ...row.topics].join(' '));
  const draw = withLag(view, {
    key: row => row.group,
    none: 'There is no group.',
    sortBy: 'lag',
    descending: true,
    columns: [
      {title: 'Group', field: 'group', wrap: true, cell: groupLink},
      {title: 'Type', field: 'type'},
      {title: 'State', field: 'state', cell: row => badge(row.state)},
      {title: 'Topics', wrap: true, cell: row => row.topics.map(topic => [link('topics', topic), ' '])},
      {title: 'Members', field: 'members', number: count},
    ],
  });
  view.show(() => panel('Groups', source, rows => draw(fitting(rows)), input()));
}

const reset = group => commandButton('Reset offsets', {
  about: 'Stop the group’s consumers first. A dry run shows each offset before and after.',
  fields: [
    {name: 'to', label: 'To', example: 'earliest, latest, 1234 or 2026-05-01T12:00Z'},
    {name: 'topic', label: 'Topic', example: 'all that it has read', optional: true},
    {name: 'partition', label: 'Partition', example: 'all', optional: true},
  ],
  words: ({to, topic, partition}) => wordsFor('group:reset', [group, to], ...option('--topic', topic), ...option('--partition', partition)),
  danger: true,
});

/** A group that has never committed has no lag, which is not a lag of 0. */
const hasLag = rows => rows.some(row => row.lag !== null);

/** A sum without the partitions whose leader is away would look as if the group had caught up. */
function measure(history, rows) {
  history.isPaused = rows.some(row => row.endOffset === null);
  if (history.isPaused || !hasLag(rows)) return;
  const toMs = Date.now();
  const largest = rows.reduce((most, row) => Math.max(most, row.lag), 0);
  addPoint(history, {fromMs: history.points.at(-1)?.toMs ?? toMs - LAG_MS, toMs, total: sum(rows, 'lag'), largest});
}

function one(view, group) {
  const offsets = {words: wordsFor('group:offsets', [group])};
  const history = {points: []};
  view.poll(offsets, LAG_MS, async () => {
    const reply = await read(offsets.words);
    measure(history, reply.result);
    return reply;
  });
  const drawCurve = curves(view, [LAG]);
  const members = view.command(wordsFor('group:members', [group]), 5000);
  const drawOffsets = withLag(view, {
    key: row => `${row.topic} ${row.partition}`,
    none: 'It has committed no offset.',
    columns: [
      {title: 'Topic', field: 'topic', wrap: true, cell: row => link('topics', row.topic)},
      {title: 'Read by', field: 'clientId', wrap: true, cell: row => clientLink(row.clientId)},
      {title: 'Partition', field: 'partition', number: count},
      {title: 'Committed', field: 'committedOffset', number: count},
      {title: 'End', field: 'endOffset', number: count},
    ],
  });
  const drawMembers = table(view, {
    key: row => row.member,
    none: 'It has no member.',
    columns: [
      {title: 'Client id', field: 'clientId', wrap: true, cell: row => clientLink(row.clientId)},
      {title: 'Host', field: 'host'},
      {title: 'Instance', field: 'instance', wrap: true},
      {title: 'Partitions', field: 'partitions', wrap: true},
    ],
  });
  const drawLag = rows => h('div.provided',
    hasLag(rows) && h('div', {class: history.isPaused && 'stale'}, drawCurve(history)),
    history.isPaused && h('p.problem', 'The curve pauses, because the end of a partition is unknown.'),
    h('div', drawOffsets(rows)));
  const explain = () => clientLink(group, 'group', 'Why is it slow?');
  view.show(() => [crumbs('groups', group), panel('Lag', offsets, drawLag, reset(group)), panel('Members', members, drawMembers, explain())]);
}
