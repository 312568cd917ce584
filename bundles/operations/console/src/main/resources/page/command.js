// Buttons that stand for shell commands. Each opens a form that shows the command before it runs.

import {change, may} from './api.js';
import {h, render} from './dom.js';
import {commandLine} from './format.js';
import {differences} from './parts.js';

/**
 * A button for a command, or nothing if the user may not run it.
 *
 * title: of the form. fields: its inputs, {name, label, value, example, choices, optional}.
 * words: the command, or a function from the values of the fields to it. dryRun: false if it has no --dry-run.
 * draw: shows a result that is more than a message.
 */
export function commandButton(label, {title = label, about, fields = [], words, dryRun = true, danger, draw}) {
  const wordsOf = typeof words === 'function' ? words : () => words;
  const example = wordsOf(Object.fromEntries(fields.map(field => [field.name, placeholder(field)])));
  return may(example[0]) && h('button',
    {class: danger && 'danger', title: commandLine(example), onclick: () => open({title, about, fields, wordsOf, dryRun, danger, draw})},
    label);
}

const placeholder = field => String(field.value ?? field.choices?.[0] ?? (field.optional ? '' : field.name.toUpperCase()));

const input = field => h('label', h('span', field.label), field.choices
  ? h('select', {name: field.name}, field.choices.map(choice => h('option', choice)))
  : h('input', {name: field.name, value: field.value, placeholder: field.example, required: !field.optional, spellcheck: 'false'}));

function open({title, about, fields, wordsOf, dryRun, danger, draw}) {
  const dialog = document.getElementById('command');
  const form = h('form', {autocomplete: 'off'});
  let outcome = {};
  const words = () => wordsOf(Object.fromEntries(fields.map(field =>
    [field.name, form.elements[field.name]?.value.trim() || placeholder(field)])));
  const show = next => {
    outcome = next;
    const isOver = outcome.running || outcome.applied;
    render(form,
      h('h2', {id: 'command-title'}, title),
      about && h('p.note', about),
      fields.map(input),
      h('pre.shell', 'gregor shell ' + commandLine(words())),
      h('div.outcome', {role: 'status'}, report(outcome, draw)),
      h('div.tools',
        dryRun && h('button', {value: 'dry', disabled: isOver}, 'Dry run'),
        h('button.primary', {class: danger && 'danger', disabled: isOver}, 'Apply'),
        h('button', {type: 'button', onclick: () => dialog.close()}, 'Close')));
  };
  form.oninput = () => show(outcome.running ? outcome : {});
  form.onsubmit = async event => {
    event.preventDefault();
    const isDry = event.submitter.value === 'dry';
    const running = change(isDry ? [...words(), '--dry-run'] : words());
    show({running: true});
    show(await running.then(reply => ({...reply, applied: !isDry}), error => ({error: error.message})));
    (outcome.applied ? form.querySelector('[type=button]') : event.submitter).focus();
    if (!isDry) dispatchEvent(new Event('changed'));
  };
  show({});
  dialog.replaceChildren(form);
  dialog.showModal();
}

function report({running, error, result}, draw) {
  if (running) return h('p.note', 'Running… It goes on if you close this.');
  if (error) return h('p.problem', error);
  if (result && draw && String(Object.keys(result)) !== 'message') return draw(result);
  return result && [result.changes?.length > 0 && differences(result.changes), h('p.done', result.message)];
}
