// One topic: what it holds and demands, and below that its records, its rules or its settings.

import {wordsFor} from '../api.js';
import {commandButton} from '../command.js';
import {h} from '../dom.js';
import {force, forced} from '../fields.js';
import {bytes, count, plural} from '../format.js';
import {isOfTopics, pluginPanels} from '../panels.js';
import {crumbs, figures, tabs} from '../parts.js';
import {sum} from '../stations.js';
import {contract} from './contract.js';
import {deadLetters} from './letters.js';
import {search, tail} from './records.js';
import {partitions, settings} from './settings.js';
import {contractOf, transformsOf} from './stored.js';
import {transforms} from './transforms.js';

const PARTS = new Map(Object.entries({
  records: {
    title: 'Records',
    open: (view, topic) => [search(view, topic), tail(view, topic)],
  },
  rules: {
    title: 'Contract and masks',
    open: (view, topic, sources) =>
      [...[contract, transforms, deadLetters].map(part => part(view, topic, sources.settings)), pluginPanels(view, isOfTopics, topic)],
  },
  settings: {
    title: 'Settings',
    open: (view, topic, sources) => [settings(view, topic, sources.settings), partitions(view, sources.partitions)],
  },
}));

const remove = topic => commandButton('Delete the topic', {
  title: `Delete ${topic}`,
  about: 'Its records are lost, and there is no undo.',
  fields: [force('Even if it is in use. A dry run shows by whom.')],
  words: values => wordsFor('topic:delete', [topic], ...forced(values)),
  confirm: topic,
  danger: true,
  next: '#topics',
});

export default function page(view, topic, wantedPart) {
  const sources = {
    partitions: view.command(wordsFor('topic:partitions', [topic]), 5000),
    settings: view.command(wordsFor('topic:settings', [topic]), 5000),
  };
  const part = PARTS.get(wantedPart) ?? PARTS.get('records');
  const panels = part.open(view, topic, sources);
  view.show(() => [
    h('section.panel', {'aria-label': 'Topic'},
      h('div.head', crumbs('topics', topic), h('div.tools', sources.partitions.result && remove(topic))),
      sources.partitions.error
        ? h('p.problem', sources.partitions.error)
        : figures([...sizes(sources.partitions.result), ...rules(topic, sources.settings.result)])),
    tabs('Parts', [...PARTS].map(([name, {title}]) => [title, `#topics/${encodeURIComponent(topic)}/${name}`]), part.title),
    panels.map(draw => draw()),
  ]);
}

/** A sum that lacks a partition is not shown. */
function sizes(rows) {
  const has = field => rows?.every(row => typeof row[field] === 'number');
  return [
    ['Offsets', count(has('firstOffset') && has('endOffset') && sum(rows, 'endOffset') - sum(rows, 'firstOffset'))],
    ['Size of one copy', bytes(has('sizeBytes') && sum(rows, 'sizeBytes'))],
    ['Partitions', count(rows?.length)],
    ['Replicas', count(rows?.[0]?.replicas.length)],
  ];
}

function rules(topic, rows) {
  if (!rows) return [];
  const {isSet, mode} = contractOf(topic, rows);
  const {all, problem} = transformsOf(rows);
  return [['Contract', isSet ? mode : 'none'], ['Masks and transforms', problem ? 'unreadable' : plural(all.length, 'rule')]];
}
