// The panels of plugins. Each is the JSON of a command, so nothing of a plugin but text and numbers reaches the page.

import {refresh, read} from './api.js';
import {commandButton} from './command.js';
import {curves} from './curves.js';
import {h} from './dom.js';
import * as format from './format.js';
import {bar, panel, table} from './parts.js';

const LIST_MS = 3000;
const PANEL_MS = 2000;
const HISTORY_MS = 600_000;

/** Returns a function that draws the panels that the user may see, as plugins come, change and go. */
export function pluginPanels(view) {
  let shown = new Map();
  view.poll({}, LIST_MS, async () => {
    const before = shown;
    const {panels} = await refresh();
    shown = new Map(panels.toSorted(inOrder).map(one => [JSON.stringify(one), before.get(JSON.stringify(one)) ?? open(view, one)]));
    before.forEach(({source}, key) => (source.isEnded = !shown.has(key)));
  });
  return () => [...shown.values()].map(one => one.draw());
}

/** A plugin's panels stay together, and those with curves come first. */
const inOrder = (a, b) => a.command.split(':')[0].localeCompare(b.command.split(':')[0]) || b.rates.length - a.rates.length;

function open(view, {command, title, bars, rates, buttons}) {
  const source = {words: [command]};
  const history = {points: []};
  view.poll(source, PANEL_MS, async () => {
    const reply = await read(source.words);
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
  return {source, draw: () => h('div', {'data-key': command}, panel(title, source, content, buttons.map(button)))};
}

const isTable = value => Array.isArray(value) && value[0] instanceof Object && !Array.isArray(value[0]);

const details = (values, drawRows) => [
  h('dl.figures', values.map(([name, value]) => !isTable(value) && h('div', h('dt', titleOf(name)), h('dd', text(name, value))))),
  values.map(([name, value]) => isTable(value) && h('div', h('h3', titleOf(name)), drawRows(name, value))),
];

function tableOf(view, fields, bars) {
  let most;
  const cell = field => row => bars.includes(field)
    ? h('span.scaled', text(field, row[field]), bar(Math.max(0, row[field] / most)))
    : text(field, row[field]);
  const columns = fields.map(([field, number]) => ({title: titleOf(field), field, number, wrap: !number, cell: cell(field)}));
  const draw = table(view, {columns, key: () => undefined, none: 'There is nothing to show.'});
  return rows => {
    most = rows.reduce((largest, row) => Math.max(largest, ...bars.map(field => Number(row[field]) || 0)), 0);
    return draw(rows);
  };
}

/** lastSeenAtMs is "Last seen". */
const titleOf = name => name.replace(/(?<=.)((At)?Ms|Bytes)$/, '')
  .replace(/(?<=[a-z\d])[A-Z]/g, letter => ' ' + letter.toLowerCase())
  .replace(/^./, letter => letter.toUpperCase());

function text(name, value) {
  if (typeof value !== 'number') return [value ?? []].flat().join(', ') || '–';
  if (value < 0) return '-' + text(name, -value);
  if (name.endsWith('AtMs')) return format.time(value);
  if (name.endsWith('Ms')) return (value < 120_000 ? format.ms : format.duration)(value);
  return (/bytes$/i.test(name) ? format.bytes : format.count)(value);
}

/** Adds a point with the growth of each sum since the last result. A sum that has fallen has not grown. */
function measure(history, rates, result) {
  const rows = Array.isArray(result) ? result : [result, ...Object.values(result).filter(isTable).flat()];
  const sums = rates.map(name => rows.reduce((sum, row) => sum + (Number(row[name]) || 0), 0));
  const [fromMs, toMs] = [history.nowMs, Date.now()];
  if (toMs > fromMs) {
    const perS = sums.map((sum, i) => (1000 * Math.max(0, sum - history.sums[i])) / (toMs - fromMs));
    history.points = [...history.points.filter(point => point.toMs > toMs - HISTORY_MS), {fromMs, toMs, ...perS}];
  }
  Object.assign(history, {sums, nowMs: toMs});
}

/** A field for each argument, such as "TOPIC: meaning" or "[--mode MODE]: meaning". */
function button({command, help, arguments: declared}) {
  const all = declared.map(argument => {
    const [form, example] = argument.split(/: (.*)/);
    const name = form.match(/[\w=-]+/)[0];
    const isOption = name.startsWith('--');
    const choices = isOption && !form.includes(' ') ? ['no', 'yes'] : undefined;
    return {name, label: name, example, choices, isOption, isList: form.includes('...'), optional: form.startsWith('[')};
  });
  const fields = all.filter(field => field.name !== '--dry-run');
  const wordsOf = ({name, choices, isOption, isList}, value) => {
    if (choices) return value === 'yes' ? [name] : [];
    if (isOption) return [`${name}=${value}`];
    return isList ? value.split(/\s+/) : [value];
  };
  return commandButton(titleOf(command.split(':')[1]), {
    title: command,
    about: help,
    fields,
    words: values => [command, ...fields.flatMap(field => (values[field.name] ? wordsOf(field, values[field.name]) : []))],
    dryRun: fields.length < all.length,
    draw: result => details(Object.entries(Array.isArray(result) ? {rows: result} : result), (name, rows) => plainTable(rows)),
  });
}

const plainTable = rows => h('div.scroll', h('table',
  h('thead', h('tr', Object.keys(rows[0]).map(name => h('th', titleOf(name))))),
  h('tbody', rows.map(row => h('tr', Object.entries(row).map(([name, value]) => h('td', {'data-title': titleOf(name)}, text(name, value))))))));
