// Buttons that stand for shell commands. Each opens a form that shows the command before it runs.

import {inForm} from './advice.js';
import {change, may} from './api.js';
import {h, render} from './dom.js';
import {firstValues, inputs, valuesOf} from './fields.js';
import {commandLine} from './format.js';
import {differences, warningBoxes} from './parts.js';

const dialog = document.getElementById('command');

/** Apply stays disabled for this long after the page has changed, so that the second half of a double click is no answer. */
const DOUBLE_CLICK_MS = 700;
const afterDoubleClick = () => new Promise(resume => setTimeout(resume, DOUBLE_CLICK_MS));

/** A rollout can take many minutes, so the form goes on waiting after this time, but says what it does not know. */
const LATE_MS = 30_000;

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
  let isFresh = true;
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
      h('div.outcome', {role: 'status'}, report(outcome, draw, fields), outcome.notes?.map(note => h('p.note', note))),
      h('div.tools',
        dryRun && h('button', {value: 'dry', disabled: isOver}, 'Dry run'),
        h('button.primary', {class: danger && 'danger', disabled: isOver || isFresh || values.confirmed !== confirm},
          outcome.confirmation ? 'Apply anyway' : 'Apply'),
        closeButton()));
  };
  const lockApply = async () => {
    isFresh = true;
    await afterDoubleClick();
    isFresh = false;
    redraw(outcome);
  };
  form.oninput = () => redraw(outcome.running ? outcome : {});
  form.onsubmit = async event => {
    event.preventDefault();
    const isDry = event.submitter.value === 'dry';
    if (isFresh && !isDry) return;
    const option = isDry ? '--dry-run' : outcome.confirmation;
    const line = wordsOf(words, valuesOf(fields, typed));
    const running = requireUnchanged(own, load).then(() => change(option ? line.toSpliced(1, 0, option) : line).catch(isDry ? undefined : lost));
    redraw({running: true});
    const late = setTimeout(() => redraw({running: true, isLate: !isDry}), LATE_MS);
    const ended = await running.then(reply => ({applied: !isDry, ...reply}), refusal);
    clearTimeout(late);
    if (ended.confirmation) lockApply();
    redraw(ended);
    (outcome.applied || outcome.confirmation ? form.querySelector('[type=button]') : event.submitter).focus();
    form.querySelector('.outcome').scrollIntoView();
    if (outcome.applied && !outcome.isUnknown && next && form.checkVisibility()) dialog.addEventListener('close', () => (location.hash = next), {once: true});
    else if (!isDry) dispatchEvent(new Event('changed'));
  };
  redraw({});
  show(form);
  lockApply();
}

/** The node may have made a change whose response is lost, and a second Apply could make that change twice. */
const lost = error => (error.cause?.isUnanswered ? {isUnknown: true} : Promise.reject(error));

/** A node that refuses a change for its losses names the option that confirms just these losses. */
const refusal = ({message, cause}) => (cause?.confirmation ? {result: cause, confirmation: cause.confirmation} : {error: message});

/** A form can be open for long. Its lists would then drop what somebody else has added, such as a masked field. */
async function requireUnchanged(fields, load) {
  const stored = all => JSON.stringify(all.map(field => field.value));
  if (load && stored((await load()).fields) !== stored(fields)) {
    throw new Error('Nothing was changed, because somebody else has changed this meanwhile. Close the form, and open it again.');
  }
}

const warningsOf = (result, fields) => warningBoxes((result.warnings ?? []).map(warning => inForm(warning, fields)));

function report({running, isLate, isUnknown, error, result, confirmation}, draw, fields) {
  if (isLate) return h('p.problem.warn', 'No response has arrived yet, so the outcome is unknown. The change may be done, or still go on.');
  if (running) return h('p.note', 'Running… It goes on if you close this.');
  if (isUnknown) return h('p.problem.warn', 'The outcome is unknown, because the response did not arrive. Check whether it was done before you try again.');
  if (error) return h('p.problem', inForm(error, fields));
  if (confirmation) return [warningsOf(result, fields), h('p', h('b', 'Nothing was changed yet. If you accept these losses, press Apply anyway.'))];
  if (result && draw) return draw(result);
  return result && [
    result.changes?.length > 0 && differences(result.changes),
    h('p.done', result.message && inForm(result.message, fields)),
    warningsOf(result, fields),
  ];
}
