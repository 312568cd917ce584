// The partitions and the settings of a topic.

import {wordsFor} from '../api.js';
import {commandButton} from '../command.js';
import {h} from '../dom.js';
import {bytes, count} from '../format.js';
import {badge, bar, filtered, panel, table} from '../parts.js';

const change = (topic, row) => commandButton('Change', {
  title: `Change ${row.key}`,
  about: row.about,
  fields: [{name: 'value', label: 'Value', value: row.value, isText: row.value?.includes('\n')}],
  words: ({value}) => wordsFor('topic:set', [topic, `${row.key}=${value}`]),
});

const unset = (topic, {key}) => commandButton('Unset', {title: `Unset ${key}`, words: wordsFor('topic:unset', [topic, key])});

export function partitions(view, source) {
  const size = row => row.endOffset - row.firstOffset;
  let most;
  const draw = table(view, {
    key: row => `partition ${row.partition}`,
    columns: [
      {title: 'Partition', field: 'partition', cell: row => count(row.partition)},
      {title: 'Leader', field: 'leader', cell: row => row.leader ?? badge('offline')},
      {title: 'Replicas', cell: row => row.replicas.map(id => [row.isr.includes(id) ? badge(id, 'good') : badge(`${id} behind`, 'warn'), ' '])},
      {title: 'Size', field: 'sizeBytes', number: bytes},
      {title: 'First', field: 'firstOffset', number: count},
      {title: 'End', field: 'endOffset', number: count, cell: row => h('span.scaled', count(row.endOffset), bar(size(row) / most))},
    ],
  });
  return () => panel('Partitions', source, rows => {
    most = rows.reduce((largest, row) => Math.max(largest, size(row)), 0);
    return draw(rows);
  });
}

export function settings(view, topic, source) {
  let showsDefaults = false;
  const {input, fitting} = filtered(view, row => `${row.key}=${row.value}`);
  const draw = table(view, {
    key: row => row.key,
    none: 'All settings have their defaults.',
    columns: [
      {title: 'Key', field: 'key', wrap: true, cell: row => h(row.from === 'topic' ? 'span' : 'span.note', {title: row.about}, row.key)},
      {title: 'Value', wrap: true, cell: row => h('div.payload', row.value)},
      {title: '', cell: row => h('div.tools', change(topic, row), row.from === 'topic' && unset(topic, row))},
    ],
  });
  const toggle = () => {
    showsDefaults = !showsDefaults;
    view.redraw();
  };
  return () => panel('Settings', source, rows => draw(fitting(rows.filter(row => showsDefaults || row.from === 'topic'))), source.result && input(),
    h('button', {onclick: toggle}, showsDefaults ? 'Hide defaults' : 'Show defaults'),
    commandButton('Set a value', {
      fields: [{name: 'key', label: 'Key', example: 'retention.ms'}, {name: 'value', label: 'Value'}],
      words: ({key, value}) => wordsFor('topic:set', [topic, `${key}=${value}`]),
    }));
}
