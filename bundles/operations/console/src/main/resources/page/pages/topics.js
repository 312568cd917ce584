// All topics. The page of one is in topic/.

import {wordsFor} from '../api.js';
import {commandButton} from '../command.js';
import {h} from '../dom.js';
import {option} from '../fields.js';
import {count} from '../format.js';
import {badge, filtered, link, panel, table} from '../parts.js';
import one from '../topic/page.js';

export default (view, topic, part) => (topic ? one(view, topic, part) : all(view));

const create = () => commandButton('Create a topic', {
  fields: [
    {name: 'name', label: 'Name', example: 'orders'},
    {name: 'partitions', label: 'Partitions', example: 'the cluster’s default', optional: true},
    {name: 'replicas', label: 'Replicas', example: 'the cluster’s default', optional: true},
  ],
  words: ({name, partitions, replicas}) =>
    wordsFor('topic:create', [name], ...option('--partitions', partitions), ...option('--replication-factor', replicas)),
});

const OFFSETS = 'A topic can have fewer records than offsets, because of dropped records, dead letters, compaction and transactions.';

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
      {title: 'Offsets', field: 'records', number: count},
    ],
  });
  const ownFirst = rows => rows.toSorted((a, b) => a.topic.startsWith('__') - b.topic.startsWith('__'));
  let showsInternal = false;
  const toggle = () => {
    showsInternal = !showsInternal;
    view.redraw();
  };
  const shown = rows => fitting(ownFirst(rows.filter(row => showsInternal || !row.internal)));
  view.show(() => panel('Topics', {...source, notes: [OFFSETS, ...source.notes ?? []]}, rows => draw(shown(rows)), create(),
    h('button', {type: 'button', onclick: toggle}, showsInternal ? 'Hide internal topics' : 'Show internal topics'), input()));
}
