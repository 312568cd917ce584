// The topics, and of one of them the records, the partitions and the settings.

import {commandButton} from '../command.js';
import {h} from '../dom.js';
import {count} from '../format.js';
import {badge, bar, crumbs, filtered, link, panel, table} from '../parts.js';
import {search, tail} from '../records.js';

export default (view, topic) => (topic ? one(view, topic) : all(view));

const filtersOf = config => [...new Set(Object.keys(config ?? {}).filter(key => key.startsWith('filter.')).map(key => key.split('.')[1]))];

const health = row => badge(row.offline ? 'offline' : row.underReplicated ? 'under-replicated' : 'online');

function all(view) {
  const source = view.command(['topic:list'], 10_000);
  const {input, fitting} = filtered(view, row => row.topic);
  const draw = table(view, {
    key: row => row.topic,
    none: 'There is no topic.',
    columns: [
      {title: 'Topic', field: 'topic', wrap: true, cell: row => link('topics', row.topic)},
      {title: 'State', cell: health},
      {title: 'Filters', wrap: true, cell: row => filtersOf(row.config).map(name => [badge(name, 'accent'), ' '])},
      {title: 'Partitions', field: 'partitions', number: count},
      {title: 'Replicas', field: 'replicationFactor', number: count},
      {title: 'Records', field: 'records', number: count},
    ],
  });
  const ownFirst = rows => rows.toSorted((a, b) => a.topic.startsWith('__') - b.topic.startsWith('__'));
  let showsInternal = false;
  const toggle = () => {
    showsInternal = !showsInternal;
    view.redraw();
  };
  const shown = rows => ownFirst(fitting(rows.filter(row => showsInternal || !row.internal)));
  view.show(() => panel('Topics', source, rows => draw(shown(rows)),
    h('button', {type: 'button', onclick: toggle}, showsInternal ? 'Hide internal topics' : 'Show internal topics'), input()));
}

function one(view, topic) {
  const parts = [search, tail, partitions, settings].map(part => part(view, topic));
  view.show(() => [crumbs('topics', topic), parts[0](), parts[1](), h('div.pair', parts[2](), parts[3]())]);
}

function partitions(view, topic) {
  const source = view.command(['topic:partitions', topic], 5000);
  const size = row => row.endOffset - row.firstOffset;
  let most;
  const draw = table(view, {
    key: row => `partition ${row.partition}`,
    columns: [
      {title: 'Partition', field: 'partition', cell: row => count(row.partition)},
      {title: 'Leader', field: 'leader', cell: row => row.leader ?? badge('offline')},
      {title: 'Replicas', cell: row => row.replicas.map(id => [row.isr.includes(id) ? badge(id, 'good') : badge(`${id} behind`, 'warn'), ' '])},
      {title: 'First', field: 'firstOffset', number: count},
      {title: 'End', field: 'endOffset', number: count, cell: row => h('span.scaled', count(row.endOffset), bar(size(row) / most))},
    ],
  });
  return () => panel('Partitions', source, rows => {
    most = rows.reduce((largest, row) => Math.max(largest, size(row)), 0);
    return draw(rows);
  });
}

function settings(view, topic) {
  const source = view.command(['topic:settings', topic], 10_000);
  let showsDefaults = false;
  const draw = table(view, {
    key: row => row.key,
    none: 'All settings have their defaults.',
    columns: [
      {title: 'Key', field: 'key', cell: row => h(row.from === 'topic' ? 'span' : 'span.note', {title: row.about}, row.key)},
      {title: 'Value', wrap: true, cell: row => h('div.payload', row.value)},
      {title: '', cell: row => row.from === 'topic' && commandButton('Unset', {title: `Unset ${row.key}`, words: ['topic:unset', topic, row.key]})},
    ],
  });
  const toggle = () => {
    showsDefaults = !showsDefaults;
    view.redraw();
  };
  return () => panel('Settings', source, rows => draw(rows.filter(row => showsDefaults || row.from === 'topic')),
    h('button', {onclick: toggle}, showsDefaults ? 'Hide defaults' : 'Show defaults'),
    commandButton('Set a value', {
      fields: [{name: 'key', label: 'Key', example: 'retention.ms'}, {name: 'value', label: 'Value'}],
      words: ({key, value}) => ['topic:set', topic, `${key}=${value}`],
    }));
}
