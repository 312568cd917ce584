// The contract of a topic, and its forms. They send only what was edited, since contract:set keeps the rest.

import {may, wordsFor} from '../api.js';
import {commandButton, editButton} from '../command.js';
import {h} from '../dom.js';
import {option} from '../fields.js';
import {badge, empty, panel} from '../parts.js';
import {outcomeOfEdit} from '../results.js';
import {contractOf, differs, edits, orNone, readSettings} from './stored.js';

const WITH_SCHEMA = ['json', 'avro', 'protobuf', 'json-envelope'];
const PACKED = 'The schema is large or has imports, and is not shown.';
const ABOUT = 'A dry run tries it on the recent records, and shows those that break it.';

const layoutFields = ({format, schema, isPacked, subjects, message}) => [
  {name: 'format', label: 'Format', value: format, choices: ['none', ...WITH_SCHEMA, 'subjects']},
  {name: 'schema', label: 'Schema', value: schema, example: 'Paste it here', isText: true, optional: isPacked,
    help: isPacked && `${PACKED} It stays unless you paste another.`, when: values => WITH_SCHEMA.includes(values.format)},
  {name: 'subjects', label: 'Subjects', value: subjects, example: 'in the schema registry', isList: true, when: values => values.format === 'subjects'},
  {name: 'message', label: 'Message', value: message, example: 'of Protobuf, if there are several', optional: true,
    when: values => ['protobuf', 'subjects'].includes(values.format)},
];

function layoutWords(before, {format, schema, subjects, message}) {
  if (format === before.format && schema === before.schema && !differs(before.subjects, subjects)) {
    return message === before.message ? [] : [`--message=${message}`];
  }
  const source = WITH_SCHEMA.includes(format) ? [`--format=${format}`, `--schema=${schema}`] : option('--subject', orNone(subjects));
  return [...source, ...option('--message', message)];
}

async function contractForm(topic) {
  const before = contractOf(topic, await readSettings(topic));
  const fields = [
    {name: 'mode', label: 'Mode', value: before.mode, choices: ['observe', 'reject', 'dead-letter']},
    {name: 'letters', label: 'Dead letters', value: before.letters, when: values => values.mode === 'dead-letter'},
    {name: 'rules', label: 'Rules', value: before.rules, example: 'value.amount > 0', isList: true, optional: true,
      help: 'Conditions in CEL that each record must meet. Empty a field to delete its rule.'},
    ...layoutFields(before.value),
  ];
  const words = values => {
    const edited = (name, value = values[name]) => differs(before[name], values[name]) && value;
    return wordsFor('contract:set', [topic],
      ...option('--mode', edited('mode')),
      ...option('--dead-letter-topic', edited('letters')),
      ...option('--rule', edited('rules', orNone(values.rules))),
      ...layoutWords(before.value, values));
  };
  return {title: `The contract of ${topic}`, about: ABOUT, fields, words, changes: before.isSet && (values => edits(fields, values)), draw: outcomeOfEdit};
}

async function keyForm(topic) {
  const {key} = contractOf(topic, await readSettings(topic));
  const fields = layoutFields(key);
  const words = values => wordsFor('contract:set', [topic], '--key', ...layoutWords(key, values));
  return {title: `The schema of the keys of ${topic}`, about: ABOUT, fields, words, changes: values => edits(fields, values), draw: outcomeOfEdit};
}

const remove = topic => commandButton('Remove', {
  title: `Remove the contract of ${topic}`,
  about: 'Its dead letters stay.',
  words: wordsFor('contract:unset', [topic]),
  danger: true,
});

const card = (title, tag, text) => h('div.version', h('div', h('b', title), ' ', tag), h('div.payload', text));

const layoutCard = (title, {format, schema, isPacked, subjects, message}) =>
  format !== 'none' && card(title, [badge(format), ' ', message], isPacked ? PACKED : schema || subjects.join('\n'));

export const contract = (view, topic, settings) => () => {
  const stored = settings.result && contractOf(topic, settings.result);
  const draw = () => [
    stored.isSet
      ? h('div.cards', stored.rules.length > 0 && card('Rules', '', stored.rules.join('\n')), layoutCard('Values', stored.value), layoutCard('Keys', stored.key))
      : empty('This topic has no contract.'),
    !may('contract:set') && h('p.note', 'The plugin contracts is not enabled on this node.'),
  ];
  return panel('Contract', {...settings, words: stored?.isSet && ['contract:show', topic]}, draw, stored && [
    stored.isSet && badge(stored.mode, 'accent'),
    editButton(stored.isSet ? 'Change' : 'Set a contract', 'contract:set', () => contractForm(topic)),
    editButton('Schema of keys', 'contract:set', () => keyForm(topic)),
    stored.isSet && remove(topic),
  ]);
};
