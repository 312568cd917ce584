// Logs in, draws the header, and shows the page that the address names.

import {logIn, logOut, may, refresh, request, resume, session} from './api.js';
import {h} from './dom.js';
import {health, probe as status, TONES, watchHealth} from './health.js';
import access from './pages/access.js';
import changes from './pages/changes.js';
import client from './pages/client.js';
import cluster from './pages/cluster.js';
import connections from './pages/connections.js';
import groups from './pages/groups.js';
import listeners from './pages/listeners.js';
import login from './pages/login.js';
import plugins from './pages/plugins.js';
import requests from './pages/requests.js';
import statusPage from './pages/status.js';
import topics from './pages/topics.js';
import {badge} from './parts.js';
import {View} from './view.js';

const IN_MENU = {status: statusPage, requests, listeners, connections, topics, groups, cluster, access, plugins, changes};
const PAGES = new Map(Object.entries({...IN_MENU, client}));
const STATUS_MS = 5000;
const RIGHTS_MS = 10_000;
const THEME = 'gregor.theme';

const main = document.getElementById('page');
const header = new View(document.getElementById('top'));
let view;
let problem;

const capital = name => name[0].toUpperCase() + name.slice(1);

function place() {
  const [name, detail, part] = location.hash.slice(1).split('/');
  return PAGES.has(name) ? {name, detail: detail && new URLSearchParams('=' + detail).get(''), part} : {name: session && !may('cluster:status') ? 'topics' : 'status'};
}

async function enter(proof) {
  problem = await logIn(proof).catch(error => error.message);
  if (problem && view && !session) view.redraw();
  else show();
}

function route() {
  const token = new URLSearchParams(location.hash.slice(1)).get('token');
  if (!token) return show();
  history.replaceState(null, '', '#status');
  return enter({token});
}

function show() {
  const {name, detail, part} = place();
  watchHealth(header);
  view?.close();
  document.getElementById('command').close();
  main.replaceChildren();
  view = new View(main);
  if (session) PAGES.get(name)(view, detail, part);
  else login(view, {status, problem: () => problem, submit: enter});
  document.title = session ? `${capital(name)} · node ${session.nodeId} · Gregor` : 'Gregor';
  header.redraw();
}

function switchTheme() {
  const root = document.documentElement.dataset;
  const isDark = root.theme ? root.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  localStorage.setItem(THEME, (root.theme = isDark ? 'light' : 'dark'));
}

function state() {
  if (status.error) return badge('no answer', 'bad');
  return status.state && h('span', {title: status.state}, badge(status.state.split(':')[0], status.ready ? 'good' : 'warn'));
}

function clusterState() {
  const known = !health.error && health.result;
  return (known || health.error) && h('a.health', {href: '#status', title: health.error ?? known.summary},
    badge(`cluster: ${known ? known.state : 'unknown'}`, clusterTone()));
}

const clusterTone = () => (health.error ? 'bad' : TONES[health.result?.state] ?? '');

// The pages that show what the header has asked for are drawn with it.
function afterHeader() {
  document.getElementById('top').className = status.error ? 'bad' : clusterTone();
  main.classList.toggle('stale', Boolean(status.error && session && place().name !== 'status'));
  if (!session || ['status', 'cluster'].includes(place().name)) view?.redraw();
}

header.show(() => [
  h('h1', h('img', {src: 'icon.svg', alt: '', width: 26, height: 26}), 'Gregor'),
  h('div.node', session && `node ${session.nodeId} `, clusterState() && status.ready && !status.error ? clusterState() : state()),
  h('nav', {'aria-label': 'Pages'}, session && Object.keys(IN_MENU).map((name, i) =>
    h('a', {href: '#' + name, 'aria-current': name === place().name && 'page', title: `Key ${i}`}, capital(name)))),
  h('div.tools',
    h('a.manual', {href: '../manual/', target: '_blank'}, 'Manual'),
    h('button', {onclick: switchTheme, 'aria-label': 'Dark or light', title: 'Dark or light'}, h('span.theme')),
    session && [h('span.user', session.user), h('button', {onclick: logOut}, 'Log out')]),
], afterHeader);

header.poll(status, STATUS_MS, () => request('GET', 'status', undefined, STATUS_MS));
header.poll({}, RIGHTS_MS, async () => session && {length: 0, result: await refresh()});

addEventListener('keydown', event => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest('input, select, dialog')) return;
  const name = Object.keys(IN_MENU)[Number.parseInt(event.key)];
  if (name && session) location.hash = name;
  if (event.key === '/' && document.getElementById('filter')) {
    event.preventDefault();
    document.getElementById('filter').focus();
  }
});

if (localStorage.getItem(THEME)) document.documentElement.dataset.theme = localStorage.getItem(THEME);
addEventListener('hashchange', route);
addEventListener('loggedout', ({detail}) => {
  problem = detail;
  show();
});
resume().then(route);
