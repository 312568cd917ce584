// The inputs of a command's form.
//
// A field has a `name` and a `label`, and optionally a first `value`, an `example` in the empty input, a `help` below it,
// `choices`, and `when`, which tells from all values whether it is shown. It may be `optional`. With `isList` its value is an
// array, and with `isText` it has several lines. Such a text is not trimmed, nor is one with `isExact`.
// `problem` returns why a text must not be sent.
// `hints` returns an example and a help that depend on all values. `option` is the option that it stands for, if its name is another.

import {h} from './dom.js';

/** A blank value would be sent as the name of its field. */
const NOT_BLANK = '.*\\S.*';

export const firstValues = fields => Object.fromEntries(fields.map(field =>
  [field.name, field.isList ? [...field.value ?? []] : String(field.value ?? field.choices?.[0] ?? '')]));

export const isShown = (field, typed) => field.when?.(typed) ?? true;

/** What was typed, for a command. A hidden field is empty, and one that must still be filled has its name in capitals. */
export const valuesOf = (fields, typed) => Object.fromEntries(fields.map(field => {
  if (!isShown(field, typed)) return [field.name, field.isList ? [] : ''];
  const texts = [typed[field.name]].flat().map(text => (field.isText || field.isExact ? text : text.trim())).filter(Boolean);
  if (!texts.length && !field.optional) texts.push(field.name.toUpperCase());
  return [field.name, field.isList ? texts : texts[0] ?? ''];
}));

/** An option for each of the values that is not empty. */
export const option = (name, values) => [values].flat().filter(Boolean).map(value => `${name}=${value}`);

/** The field for --force, and its words. */
export const force = help => ({name: 'force', label: 'Force', choices: ['no', 'yes'], help});
export const forced = values => (values.force === 'yes' ? ['--force'] : []);

/** The field for --skip, and its words. */
export const skip = help => ({name: 'skip', label: 'Skip', example: 'the ids of brokers that are down', optional: true, help});
export const skipped = values => option('--skip', values.skip?.split(/[\s,]+/));

/** The field for --stepwise, and its words. */
export const stepwise = {name: 'stepwise', label: 'In steps', choices: ['no', 'yes'], help: 'Goes below half or above double, by one change for each step.'};
export const inSteps = values => (values.stepwise === 'yes' ? ['--stepwise'] : []);

/** Draws the fields, which write into `typed`. */
export const inputs = (fields, typed) => fields.filter(field => isShown(field, typed)).map(field => ({...field, ...field.hints?.(typed)})).map(field =>
  h('div.field', {'data-key': field.name},
    h('label', {for: 'field-' + field.name}, field.label),
    h('div', field.isList ? list(field, typed[field.name]) : single(field, typed)),
    field.help && h('p.note', field.help)));

function single(field, typed) {
  const value = typed[field.name];
  const oninput = ({target}) => {
    typed[field.name] = target.value;
    target.setCustomValidity(field.problem?.(target.value) || '');
  };
  const common = {id: 'field-' + field.name, oninput};
  if (field.choices) return h('select', common, field.choices.map(choice => h('option', {selected: choice === value}, choice)));
  const ofText = {...common, placeholder: field.example, required: !field.optional, spellcheck: 'false'};
  return field.isText ? h('textarea', {...ofText, rows: 6}, value) : h('input', {...ofText, value, pattern: !field.optional && NOT_BLANK});
}

/** An input for each value, and an empty one for the next. */
const list = (field, values) => (values.at(-1) === '' ? values : [...values, '']).map((value, i) => h('input', {
  ...(i === 0 ? {id: 'field-' + field.name, placeholder: field.example} : {'aria-label': `${field.label} ${i + 1}`, placeholder: 'one more'}),
  value,
  required: i === 0 && !field.optional && !values.some(Boolean),
  pattern: !field.optional && NOT_BLANK,
  spellcheck: 'false',
  oninput: event => (values[i] = event.target.value),
}));
