// The panels of plugins. Each is the JSON of a command, so nothing of a plugin but text and numbers reaches the page.

import {refresh, read, wordsFor} from './api.js';
import {commandButton} from './command.js';
import {addPoint, curves} from './curves.js';
import {h} from './dom.js';
import {option} from './fields.js';
import * as format from './format.js';
import {bar, clientLink, link, panel, table} from './parts.js';
import {details, isTable, outcome, text, titleOf} from './results.js';

const LIST_MS = 3000;
const PANEL_MS = 2000;
const PAGE_ROWS = 15;

/** A topic's page has forms for these that begin with what is set. An empty one would invite replacing it unseen. */
const EDITED_AT_TOPIC = ['contract:list', 'transform:list'];

export const scopeOf = ({command}) => command.split(':')[0];

export const isOfClients = one => scopeOf(one) === 'client';

const changesTopics = ({buttons}) => buttons.length > 0 && buttons.every(one => one.arguments[0]?.startsWith('TOPIC:'));

/** The panels of a scope are about topics if one of them has only buttons that take a topic. */
export const isOfTopics = (one, all) =>
  !EDITED_AT_TOPIC.includes(one.command) && all.some(other => scopeOf(other) === scopeOf(one) && changesTopics(other));

/**
 * Returns a function that draws the wanted panels that the user may see, as plugins come, change and go. With a topic, they
 * have only its rows.
 */
export function pluginPanels(view, isWanted, topic) {
  const list = {};
  let shown = new Map();
  view.poll(list, LIST_MS, async () => {
    const before = shown;
    const {panels} = await refresh();
    shown = new Map(panels.filter(one => isWanted(one, panels)).sort(inOrder)
      .map(one => [JSON.stringify(one), before.get(JSON.stringify(one)) ?? open(view, one, topic)]));
    before.forEach(({source}, key) => (source.isEnded = !shown.has(key)));
  });
  return () => [list.error && h('p.problem', {'data-key': 'panels'}, list.error), [...shown.values()].map(one => one.draw())];
}

/** A plugin's panels stay together, and those with curves come first. */
export const inOrder = (a, b) => scopeOf(a).localeCompare(scopeOf(b)) || b.rates.length - a.rates.length;

const rowsOf = (topic, rows) => rows.filter(row => row.topic === topic).map(({topic: same, ...others}) => others);

function open(view, {command, title, bars, rates, buttons}, topic) {
  const source = {words: [command]};
  const history = {points: []};
  view.poll(source, PANEL_MS, async () => {
    const reply = await read(source.words);
    if (topic && Array.isArray(reply.result)) reply.result = rowsOf(topic, reply.result);
    measure(history, rates, reply.result);
    return reply;
  });
  const lines = Object.fromEntries(rates.map((name, i) => [i, titleOf(name).toLowerCase()]));
  const drawRates = curves(view, [{title: 'Rate', show: format.rate, least: 1, lines}]);
  const tables = new Map();
  const drawRows = (name, rows) => {
    const fields = Object.keys(rows[0] ?? {}).map(field => [field, rows.some(row => typeof row[field] === 'number')]);
    const key = JSON.stringify([name, fields]);
    if (!tables.has(key)) tables.set(key, tableOf(view, fields, bars));
    return tables.get(key)(rows);
  };
  const content = result => h('div.provided',
    rates.length > 0 && drawRates(history),
    Array.isArray(result) ? h('div', drawRows('', result)) : details(Object.entries(result), drawRows));
  const tools = () => EDITED_AT_TOPIC.includes(command)
    ? h('a.name', {href: '#topics'}, 'Set them on a topic’s page')
    : buttons.map(one => button(one, topic));
  return {source, draw: () => h('div', {'data-key': command}, panel(title, source, content, tools()))};
}

function linked(field, value) {
  if (field === 'clientId' && typeof value === 'string') return clientLink(value);
  return field === 'topic' && typeof value === 'string' && /^[\w.-]+$/.test(value) ? link('topics', value) : text(field, value);
}

function tableOf(view, fields, bars) {
  let most;
  const cell = field => row => bars.includes(field)
    ? h('span.scaled', text(field, row[field]), bar(Math.max(0, row[field] / most)))
    : linked(field, row[field]);
  const columns = fields.map(([field, number]) => ({title: titleOf(field), field, number, wrap: !number, cell: cell(field)}));
  const draw = table(view, {columns, key: () => undefined, none: 'There is nothing to show.', pageRows: PAGE_ROWS});
  return rows => {
    most = rows.reduce((largest, row) => Math.max(largest, ...bars.map(field => Number(row[field]) || 0)), 0);
    return draw(rows);
  };
}

/** Adds a point with the growth of each sum since the last result. A sum that has fallen has not grown. */
function measure(history, rates, result) {
  const rows = Array.isArray(result) ? result : [result, ...Object.values(result).filter(isTable).flat()];
  const sums = rates.map(name => rows.reduce((sum, row) => sum + (Number(row[name]) || 0), 0));
  const [fromMs, toMs] = [history.nowMs, Date.now()];
  if (toMs > fromMs) {
    const perS = sums.map((sum, i) => (1000 * Math.max(0, sum - history.sums[i])) / (toMs - fromMs));
    addPoint(history, {fromMs, toMs, ...perS});
  }
  Object.assign(history, {sums, nowMs: toMs});
}

/** The field for an argument such as "TOPIC: meaning" or "[--mode MODE]: meaning". */
function fieldOf(argument) {
  const [form, help] = argument.split(/: (.*)/);
  const name = form.match(/[\w=-]+/)[0];
  const choices = name.startsWith('--') && !form.includes(' ') ? ['no', 'yes'] : undefined;
  return {name, label: name, help, choices, isList: form.includes('...'), optional: form.startsWith('[')};
}

function wordsOf({name, choices}, value) {
  if (choices) return value === 'yes' ? [name] : [];
  return name.startsWith('--') ? option(name, value) : [value].flat().filter(Boolean);
}

function button({command, help, arguments: declared}, topic) {
  const all = declared.map(fieldOf).map(field => (field.name === 'TOPIC' && !field.isList ? {...field, value: topic} : field));
  const fields = all.filter(field => field.name !== '--dry-run');
  const {options = [], others = []} = Object.groupBy(fields, field => (field.name.startsWith('--') ? 'options' : 'others'));
  const given = (some, values) => some.flatMap(field => wordsOf(field, values[field.name]));
  return commandButton(titleOf(command.split(':')[1]), {
    title: command,
    about: help,
    fields,
    words: values => wordsFor(command, given(others, values), ...given(options, values)),
    dryRun: fields.length < all.length,
    draw: outcome,
  });
}
