// Reads a topic's contract and transforms from the rows of topic:settings, and tells how a form differs from them.

import {read, wordsFor} from '../api.js';
import {isShown} from '../fields.js';

const CONTRACT = 'filter.contracts.';

/** A large schema, or one with imports, is stored compressed. */
const PACKED = 'gzip:';

export const readSettings = async topic => (await read(wordsFor('topic:settings', [topic]))).result;

const own = rows => rows.filter(row => row.from === 'topic');
const valueOf = (rows, key) => own(rows).find(row => row.key === key)?.value ?? '';
const lines = text => text.split('\n').map(line => line.trim()).filter(Boolean);

export function contractOf(topic, rows) {
  const get = key => valueOf(rows, CONTRACT + key);
  const layout = part => {
    const [schema, subjects] = [get(`${part}.schema`), lines(get(`${part}.subject`))];
    const isPacked = schema.startsWith(PACKED);
    const format = (schema && (get(`${part}.format`) || 'json')) || (subjects.length ? 'subjects' : 'none');
    return {format, schema: isPacked ? '' : schema, isPacked, subjects, message: get(`${part}.message`)};
  };
  return {
    isSet: own(rows).some(row => row.key.startsWith(CONTRACT)),
    mode: get('mode') || 'observe',
    rules: lines(get('rules')),
    letters: get('dead.letter.topic') || `${topic}.dead-letters`,
    key: layout('key'),
    value: layout('value'),
  };
}

/** Returns `all` rules, each with its `name` and when it runs, or a `problem`. */
export function transformsOf(rows) {
  try {
    return {all: ['write', 'read'].flatMap(on =>
      Object.entries(JSON.parse(valueOf(rows, `filter.transforms-${on}.rules`) || '{}')).map(([name, rule]) => ({...rule, name, on})))};
  } catch (error) {
    return {all: [], problem: `The stored rules cannot be read: ${error.message}`};
  }
}

const textOf = value => [value ?? []].flat().join('\n');

export const differs = (before, after) => textOf(before) !== textOf(after);

/** The shown fields whose values are not the stored ones. */
export const editedFields = (fields, values) => fields.filter(field => isShown(field, values) && differs(field.value, values[field.name]));

export const edits = (fields, values) => editedFields(fields, values)
  .map(field => ({key: field.label, before: field.value || null, after: values[field.name] || null}));

/** The commands keep an option that is left out, and delete one that is "none". */
export const orNone = values => (values.length ? values : ['none']);
