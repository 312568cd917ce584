// Buttons that stand for shell commands. Each opens a form that shows the command before it runs.

import {change, may} from './api.js';
import {h, render} from './dom.js';
import {firstValues, inputs, valuesOf} from './fields.js';
import {commandLine} from './format.js';
import {differences, warningBoxes} from './parts.js';

const dialog = document.getElementById('command');

/** The commands that can lift a mask, and the node's words for that. */
const MAY_UNCOVER = /^((transform|contract|topic):(un)?set|change:undo)$/;
const DOUBLE_CLICK_MS = 700;
const uncovers = reply => reply?.result?.warnings?.some(warning => /no longer|may uncover/.test(warning.warning ?? warning));

/**
 * A button for a command, or nothing if the user may not run it. The form has:
 *
 * title, about: its texts. fields: its inputs, see fields.js. words: the command, or a function from the values of the fields
 * to it. changes: a function from those values to what they change, as {key, before, after}. dryRun: false if the command has
 * no --dry-run. confirm: a text that the user must type before applying. draw: shows a result that is more than a message.
 * next: the address to go to after it was applied. disabled: true while the form cannot be opened yet.
 */
export function commandButton(label, form) {
  const {fields = [], words, danger, disabled} = form;
  const example = wordsOf(words, valuesOf(fields, firstValues(fields)));
  return may(example[0]) && h('button', {class: danger && 'danger', disabled, title: commandLine(example), onclick: () => open({title: label, ...form})}, label);
}

/** A button whose form begins with what is set. `load` asks the node at the click, so that an edit does not bring old values back. */
export const editButton = (label, command, load) => may(command) && h('button', {
  title: command,
  onclick: () => load().then(form => open({...form, load}), error => show(h('form', heading(label), h('p.problem', error.message), h('div.tools', closeButton())))),
}, label);

const wordsOf = (words, values) => (typeof words === 'function' ? words(values) : words);
const heading = title => h('h2', {id: 'command-title'}, title);
const closeButton = () => h('button', {type: 'button', onclick: () => dialog.close()}, 'Close');

function show(form) {
  dialog.replaceChildren(form);
  dialog.showModal();
}

function open({title, about, fields: own = [], words, changes, dryRun = true, danger, confirm, draw, next, load}) {
  const fields = confirm ? [...own, {name: 'confirmed', label: 'Confirm', help: `Type ${confirm} to apply.`, optional: true}] : own;
  const form = h('form', {autocomplete: 'off'});
  const typed = firstValues(fields);
  let outcome;
  const redraw = newOutcome => {
    outcome = newOutcome;
    const values = valuesOf(fields, typed);
    const isOver = outcome.running || outcome.applied;
    render(form,
      heading(title),
      about && h('p.note', about),
      h('div.fields', inputs(fields, typed)),
      changes && differences(changes(values)),
      h('pre.shell', 'gregor shell ' + commandLine(wordsOf(words, values))),
      h('div.outcome', {role: 'status'}, report(outcome, draw), outcome.notes?.map(note => h('p.note', note))),
      h('div.tools',
        dryRun && h('button', {value: 'dry', disabled: isOver}, 'Dry run'),
        h('button.primary', {class: danger && 'danger', disabled: isOver || values.confirmed !== confirm}, 'Apply'),
        closeButton()));
  };
  form.oninput = () => redraw(outcome.running ? outcome : {});
  form.onsubmit = async event => {
    event.preventDefault();
    const isDry = event.submitter.value === 'dry';
    const line = [...wordsOf(words, valuesOf(fields, typed)), ...(isDry ? ['--dry-run'] : [])];
    const asksFirst = dryRun && !isDry && MAY_UNCOVER.test(line[0]) && !uncovers(outcome);
    const running = requireUnchanged(own, load).then(() => (asksFirst ? changeUnlessItUncovers(line) : change(line)));
    redraw({running: true});
    redraw(await running.then(reply => ({applied: !isDry, ...reply}), error => ({error: error.message})));
    (outcome.applied ? form.querySelector('[type=button]') : event.submitter).focus();
    form.querySelector('.outcome').scrollIntoView();
    if (outcome.applied && next && form.checkVisibility()) dialog.addEventListener('close', () => (location.hash = next), {once: true});
    else if (!isDry) dispatchEvent(new Event('changed'));
  };
  redraw({});
  show(form);
}

async function changeUnlessItUncovers(line) {
  const trial = await change([...line, '--dry-run']);
  if (!uncovers(trial)) return change(line);
  await new Promise(resume => setTimeout(resume, DOUBLE_CLICK_MS)); // Apply stays disabled, so that a double click is no answer
  return {result: trial.result, asks: true, applied: false};
}

/** A form can be open for long. Its lists would then drop what somebody else has added, such as a masked field. */
async function requireUnchanged(fields, load) {
  const stored = all => JSON.stringify(all.map(field => field.value));
  if (load && stored((await load()).fields) !== stored(fields)) {
    throw new Error('Nothing was changed, because somebody else has changed this meanwhile. Close the form, and open it again.');
  }
}

const warningsOf = result => warningBoxes(result.warnings?.map(warning => warning.warning ?? warning) ?? []);

function report({running, error, result, asks}, draw) {
  if (running) return h('p.note', 'Running… It goes on if you close this.');
  if (error) return h('p.problem', error);
  if (asks) return [warningsOf(result), h('p', h('b', 'Nothing was changed yet. If readers may see this, press Apply again.'))];
  if (result && draw) return draw(result);
  return result && [
    result.changes?.length > 0 && differences(result.changes),
    h('p.done', result.message),
    warningsOf(result),
  ];
}
