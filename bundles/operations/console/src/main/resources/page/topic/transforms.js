// The masks and other transforms of a topic, and their form. It sends only what was edited, since transform:set keeps the rest.

import {may, wordsFor} from '../api.js';
import {commandButton, editButton} from '../command.js';
import {h} from '../dom.js';
import {option} from '../fields.js';
import {badge, panel, table} from '../parts.js';
import {outcomeOfEdit} from '../results.js';
import {editedFields, edits, orNone, readSettings, transformsOf} from './stored.js';

const SHOWN = 'mask-all-except';
const ACTIONS = ['mask', SHOWN, 'hide', 'connect'];

/** The fields that are named like their options. */
const OPTIONS = [...ACTIONS, 'on', 'mode', 'unreadable', 'tombstones', 'principal', 'except'];
const DEFAULT = 'default';

const list = value => [value ?? []].flat().map(String);
const actionOf = rule => [SHOWN, ...ACTIONS].find(action => rule[action]);

/** An option cannot go back to its default. */
const withDefault = (value, choices) => ({value: value ?? DEFAULT, choices: value ? choices : [DEFAULT, ...choices]});

function fieldsOf(rule) {
  const [as, last] = (rule.as ?? 'text').split(':');
  const does = action => values => values.action === action;
  const masks = values => ['mask', SHOWN].includes(values.action);
  const masksAs = kind => values => masks(values) && values.as === kind;
  return [
    ...(rule.name ? [] : [{name: 'name', label: 'Name', example: 'cards'}]),
    {name: 'action', label: 'Action', value: actionOf(rule), choices: rule.name ? [actionOf(rule)] : ACTIONS},
    {name: 'mask', label: 'Fields', value: list(rule.mask), example: 'value.card.number', isList: true, when: does('mask')},
    {name: SHOWN, label: 'Readable fields', value: list(rule[SHOWN]), example: 'value.id', isList: true, when: does(SHOWN)},
    {name: 'also', label: 'Also masked', value: list(rule.mask), example: 'key or headers', isList: true, optional: true, when: does(SHOWN)},
    {name: 'as', label: 'Replace with', value: as, choices: ['text', 'null', 'last', 'hash'], when: masks},
    {name: 'with', label: 'Text', value: rule.with ?? '***', optional: true, when: masksAs('text')},
    {name: 'last', label: 'Characters', value: last, example: 'how many of the last ones stay', when: masksAs('last')},
    {name: 'hide', label: 'Condition', value: rule.hide, example: 'value.level=secret', when: does('hide')},
    {name: 'tombstones', label: 'Tombstones', ...withDefault(rule.tombstones, ['hide', 'pass']), when: does('hide')},
    {name: 'connect', label: 'Settings', value: list(rule.connect), example: 'KEY=VALUE, as in Kafka Connect', isList: true, when: does('connect')},
    {name: 'principal', label: 'Only for', value: list(rule.principal), example: 'all principals', isList: true, optional: true},
    {name: 'except', label: 'Except', value: list(rule.except), example: 'User:billing', isList: true, optional: true},
    {name: 'on', label: 'On', value: rule.on ?? 'read', choices: ['read', 'write']},
    {name: 'mode', label: 'Mode', value: rule.mode ?? 'apply', choices: ['apply', 'observe']},
    {name: 'unreadable', label: 'If unreadable', ...withDefault(rule.unreadable, ['placeholder', 'skip', 'fail', 'pass'])},
  ];
}

const replacement = values => ({text: `--with=${values.with}`, last: `--keep-last=${values.last}`})[values.as] ?? `--${values.as}`;

async function form(topic, name) {
  const {all} = transformsOf(await readSettings(topic));
  const rule = name ? all.find(one => one.name === name) : {};
  if (!rule) throw new Error(`The rule ${name} has been removed meanwhile.`);
  const fields = fieldsOf(rule);
  // A new rule with the name of another would replace it.
  if (!name) fields[0].problem = typed => all.some(one => one.name === typed.trim()) && 'A rule of this name exists. Use its button Change.';
  const words = values => {
    const edited = editedFields(fields, values);
    return wordsFor('transform:set', [topic, name ?? values.name],
      ...edited.filter(field => OPTIONS.includes(field.name))
        .flatMap(field => option('--' + field.name, field.isList ? orNone(values[field.name]) : values[field.name])),
      ...(edited.some(field => field.name === 'also') ? option('--mask', orNone(values.also)) : []),
      ...(edited.some(field => ['as', 'with', 'last'].includes(field.name)) ? [replacement(values)] : []));
  };
  return {
    title: name ? `The rule ${name} of ${topic}` : `A new rule for ${topic}`,
    about: 'A dry run shows recent records before and after.',
    fields,
    words,
    changes: name && (values => edits(fields, values)),
    draw: outcomeOfEdit,
  };
}

const remove = (topic, name) => commandButton('Remove', {
  title: `Remove the rule ${name}`,
  words: wordsFor('transform:unset', [topic, name]),
  danger: true,
});

const effect = rule => h('div.payload', actionOf(rule), ' ', list(rule[actionOf(rule)]).join(', '),
  rule[SHOWN] && rule.mask && `; mask ${list(rule.mask).join(', ')}`, rule[SHOWN] && '; all others',
  (rule[SHOWN] || rule.mask) && ` → ${rule.as ?? rule.with ?? '***'}`);

const audience = rule => [list(rule.principal).join(', ') || 'all', rule.except && ` except ${list(rule.except).join(', ')}`];

export function transforms(view, topic, settings) {
  const drawRules = table(view, {
    key: rule => `${rule.on} ${rule.name}`,
    none: 'This topic has no such rule.',
    columns: [
      {title: 'Rule', field: 'name', wrap: true},
      {title: 'On', field: 'on'},
      {title: 'Mode', cell: rule => badge(rule.mode ?? 'apply', 'accent')},
      {title: 'What it does', wrap: true, cell: effect},
      {title: 'For', wrap: true, cell: audience},
      {title: '', cell: ({name}) => h('div.tools', editButton('Change', 'transform:set', () => form(topic, name)), remove(topic, name))},
    ],
  });
  const draw = rows => {
    const {all, problem} = transformsOf(rows);
    return [problem ? h('p.problem', problem) : drawRules(all), !may('transform:set') && h('p.note', 'The plugin transforms is not enabled on this node.')];
  };
  return () => panel('Masks and transforms', {...settings, words: ['transform:list', `topic=${topic}`]}, draw,
    settings.result && editButton('Add a rule', 'transform:set', () => form(topic)));
}
