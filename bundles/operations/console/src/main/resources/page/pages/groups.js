// The groups, and of one of them the members and the lag.

import {commandButton} from '../command.js';
import {h} from '../dom.js';
import {count} from '../format.js';
import {badge, bar, crumbs, filtered, link, panel, table} from '../parts.js';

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

function all(view) {
  const source = view.command(['group:list'], 5000);
  const {input, fitting} = filtered(view, row => [row.group, ...row.topics].join(' '));
  const draw = withLag(view, {
    key: row => row.group,
    none: 'There is no group.',
    sortBy: 'lag',
    descending: true,
    columns: [
      {title: 'Group', field: 'group', wrap: true, cell: row => link('groups', row.group)},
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
  ],
  words: ({to, topic}) => ['group:reset', group, to, ...(topic ? ['--topic', topic] : [])],
  danger: true,
});

function one(view, group) {
  const offsets = view.command(['group:offsets', group], 3000);
  const members = view.command(['group:members', group], 5000);
  const drawOffsets = withLag(view, {
    key: row => `${row.topic} ${row.partition}`,
    none: 'It has committed no offset.',
    columns: [
      {title: 'Topic', field: 'topic', wrap: true, cell: row => link('topics', row.topic)},
      {title: 'Read by', field: 'clientId', wrap: true},
      {title: 'Partition', field: 'partition', number: count},
      {title: 'Committed', field: 'committedOffset', number: count},
      {title: 'End', field: 'endOffset', number: count},
    ],
  });
  const drawMembers = table(view, {
    key: row => row.member,
    none: 'It has no member.',
    columns: [
      {title: 'Client id', field: 'clientId', wrap: true},
      {title: 'Host', field: 'host'},
      {title: 'Instance', field: 'instance', wrap: true},
      {title: 'Partitions', field: 'partitions', wrap: true},
    ],
  });
  view.show(() => [crumbs('groups', group), panel('Lag', offsets, drawOffsets, reset(group)), panel('Members', members, drawMembers)]);
}
