// The parts that pages are made of.

import {h} from './dom.js';
import {commandLine, count} from './format.js';

const PAGE_ROWS = 50;
const TONES = {
  good: ['open', 'running', 'live', 'online', 'ok', 'applied', 'in', 'on', 'Stable', 'rolled out', 'ALLOW'],
  bad: ['broken', 'failed', 'refused', 'fenced', 'unreachable', 'offline', 'under-min-isr', 'expired', 'out', 'rolled back', 'DENY'],
  warn: ['draining', 'waiting', 'under-replicated', 'cordoned', 'disk-failed', 'unknown', 'leaving', 'outdated'],
  accent: ['trial', 'reassigning', 'on trial'],
};

export const badge = (text, tone = Object.keys(TONES).find(one => TONES[one].includes(text))) =>
  h('span.badge', {class: tone}, text);

/** A bar that is filled from 0 to 1. */
export const bar = (ratio, tone) =>
  h('span.bar', {class: tone}, h('span', {style: {width: `${Math.min(1, ratio || 0) * 100}%`}}));

export const empty = text => h('p.empty', text);

/** Leads to the page of a topic or group. */
export const link = (page, name) => h('a.name', {href: `#${page}/${encodeURIComponent(name)}`}, name);

/** Leads to the page of a client id, or of another `kind` of name. A client that has sent no id has no page. */
export const clientLink = (name, kind, label = name) =>
  (name ? h('a.name', {href: `#client/${encodeURIComponent(name)}${kind ? '/' + kind : ''}`}, label) : '–');

/** Links to the parts of a page, each given as [label, address]. */
export const tabs = (title, links, current) => h('nav.switch', {'aria-label': title},
  links.map(([label, href]) => h('a', {href, 'aria-current': label === current && 'true'}, label)));

/** Values under their labels, each given as [label, value]. */
export const figures = pairs => h('dl.figures', pairs.map(([label, value]) => h('div', h('dt', label), h('dd', value))));

export const crumbs = (page, name) => h('h2.crumbs', h('a.name', {href: '#' + page}, `All ${page}`), ' / ', name);

/** A search field, and a function that keeps the rows whose text has what was typed. A table then does not say that no row exists. */
export function filtered(view, textOf) {
  let typed = '';
  const oninput = event => {
    typed = event.target.value.toLowerCase();
    view.redraw();
  };
  return {
    input: () => h('input', {id: 'filter', type: 'search', placeholder: 'Filter', 'aria-label': 'Filter', oninput}),
    fitting: rows => Object.assign(rows.filter(row => textOf(row).toLowerCase().includes(typed)), {isFiltered: typed && rows.length > 0}),
  };
}

/** A box with a title and the command that fills it. `draw` gets the result once there is one. */
export function panel(title, source, draw, ...tools) {
  const waiting = source.denied ? empty('Your ACLs do not allow this.') : !source.error && empty('Asking the node…');
  return h('section.panel', {'aria-label': title},
    h('div.head', h('h2', title), source.words && h('code', commandLine(source.words)), h('div.tools', tools)),
    h('div', source.error && h('p.problem', {role: 'alert'}, source.error)),
    h('div', {class: source.error && 'stale'}, source.result ? draw(source.result) : waiting),
    source.notes?.map(note => h('p.note', note)));
}

/**
 * Returns a function that draws rows as a table, and remembers its order and page. A column has a `title`, the `field` of a row
 * to show and sort by, and optionally `number` (a format, aligned right) or `cell` (draws it from the row).
 */
export function table(view, {columns, key, none, sortBy, descending = false, pageRows = PAGE_ROWS}) {
  let first = 0;
  const sort = column => {
    descending = column.field === sortBy ? !descending : Boolean(column.number);
    sortBy = column.field;
    first = 0;
    view.redraw();
  };
  const turn = pages => () => {
    first += pages * pageRows;
    view.redraw();
  };
  const style = column => [column.number && 'number', column.wrap && 'wrap'].filter(Boolean).join(' ');
  const head = column => h('th',
    {class: style(column), 'aria-sort': column.field && column.field === sortBy && (descending ? 'descending' : 'ascending')},
    column.field ? h('button', {onclick: () => sort(column)}, column.title) : column.title);
  const cell = (column, row) =>
    h('td', {class: style(column), 'data-title': column.title}, column.cell ? column.cell(row) : (column.number ?? text)(row[column.field]));
  return rows => {
    if (!rows.length) return empty(rows.isFiltered ? 'No row fits the filter.' : none);
    const sorted = sortBy ? rows.toSorted((a, b) => (descending ? -1 : 1) * compare(a[sortBy], b[sortBy])) : rows;
    if (first >= rows.length) first = 0;
    const shown = sorted.slice(first, first + pageRows).map(row => h('tr', {'data-key': key(row)}, columns.map(one => cell(one, row))));
    return [
      rows.length > pageRows && h('div.tools.pager',
        h('span.note', `${count(first + 1)} to ${count(first + shown.length)} of ${count(rows.length)}`),
        h('button', {onclick: turn(-1), disabled: first === 0}, 'Previous'),
        h('button', {onclick: turn(1), disabled: first + pageRows >= rows.length}, 'Next')),
      h('div.scroll', h('table', h('thead', h('tr', columns.map(head))), h('tbody', shown))),
    ];
  };
}

const text = value => [value ?? []].flat().join(', ') || '–';
const collator = new Intl.Collator('en', {numeric: true});

const compare = (a, b) =>
  typeof (a ?? b) === 'number' ? (a ?? -1) - (b ?? -1) : collator.compare(a ?? '', b ?? '');

const ofText = ({before, after}) => [before === null ? h('span.note', 'unset') : h('del', before), ' → ', h('ins', after ?? 'unset')];

const ofList = ({before, after}) => [
  before.filter(one => !after.includes(one)).map(one => h('div', h('del', '− ', one))),
  after.map(one => h('div', before.includes(one) ? `  ${one}` : h('ins', '+ ', one))),
];

/** The keys of a change with their values before and after, which are texts or lists. */
export const differences = changes =>
  h('dl.differences', changes.map(one => [h('dt', one.key), h('dd', Array.isArray(one.after) ? ofList(one) : ofText(one))]));

/** A box for each warning. An indented one names a client, and goes into the box of the warning above it. */
export function warningBoxes(warnings) {
  const groups = [];
  warnings.forEach(line => (line.startsWith('  ') && groups.length > 0 ? groups.at(-1).push(line.trim()) : groups.push([line])));
  return groups.map(([first, ...clients]) => h('div.problem.warn', first, clients.length > 0 && h('ul', clients.map(line => h('li', line)))));
}
