// Who is connected.

import {session} from '../api.js';
import {commandButton} from '../command.js';
import {h} from '../dom.js';
import {bytes, count, duration, plural} from '../format.js';
import {isOfClients, pluginPanels} from '../panels.js';
import {badge, bar, clientLink, panel, table} from '../parts.js';

const GROUPS = {'Client ids': 'clientId', Software: 'client', Principals: 'principal', Listeners: 'listener'};
const LARGEST_GROUPS = 4;

/** An id is the local address, the remote address, a processor and a number. */
const remoteOf = id => id.match(/:\d+-(.*:\d+)-/)?.[1] ?? id;

/** A node calls the controllers with its id in the client id. Nobody can watch such a client. */
const isOfNode = row => row.role === 'controller' && /^(raft-client-)?\d+$/.test(row.clientId);

const kill = row => commandButton('Kill', {
  title: `Close the connection of ${row.remote}`,
  about: 'Its request in flight gets no response. Most clients connect again at once.',
  words: ['connection:kill', row.connection],
  danger: true,
});

export default function connections(view) {
  const source = view.command(['connection:list'], 3000);
  const drawPanels = pluginPanels(view, isOfClients);
  let filter = '';
  const drawTable = table(view, {
    key: row => row.connection,
    none: 'No connection fits.',
    sortBy: 'bytesIn',
    descending: true,
    columns: [
      {title: 'Client', field: 'client', wrap: true},
      {title: 'Client id', field: 'clientId', wrap: true, cell: row => [isOfNode(row) ? `node ${row.clientId.split('-').at(-1)}` : clientLink(row.clientId), h('div.note', row.remote)]},
      {title: 'Principal', field: 'principal', wrap: true},
      {title: 'Listener', field: 'listener'},
      {title: 'Thread', field: 'processor', number: id => `#${id}`},
      {title: 'Last API', field: 'lastApi', wrap: true, cell: row => [row.lastApi ?? '–', row.throttledBy && h('div', badge(`throttled by ${row.throttledBy}`, 'warn'))]},
      {title: 'In', field: 'bytesIn', number: bytes},
      {title: 'Out', field: 'bytesOut', number: bytes},
      {title: 'Age', field: 'ageMs', number: duration},
      {title: 'Idle', field: 'idleMs', number: duration},
      {title: '', cell: kill},
    ],
  });
  const setFilter = text => {
    filter = text;
    view.redraw();
  };
  const pick = text => setFilter((document.getElementById('filter').value = text));
  const fits = row => {
    const cells = [row.clientId, row.client, row.connection, row.principal, row.listener, row.lastApi, row.throttledBy].join(' ').toLowerCase();
    return filter.toLowerCase().split(' ').every(word => cells.includes(word));
  };

  view.show(() => {
    const all = (source.result ?? []).map(row => ({...row, remote: remoteOf(row.connection)}));
    const rows = all.filter(fits);
    return [
      h('div.cards', source.result && Object.entries(GROUPS).map(([title, field]) => largest(title, field, rows.filter(row => !isOfNode(row)), pick))),
      rows.some(isOfNode) && h('p.note', {'data-key': 'left-out'}, 'These counts leave out the nodes’ own connections to the controller.'),
      drawPanels(),
      panel('Who is connected', {...source, notes: [`These are only the connections of node ${session.nodeId}.`, ...source.notes ?? []]}, () => drawTable(rows),
        h('span.note', {id: 'connection-count'}, source.result && [filter && `${count(rows.length)} of `, plural(all.length, 'connection'), ` of node ${session.nodeId}`]),
        h('input', {id: 'filter', type: 'search', placeholder: 'Filter', 'aria-label': 'Filter', oninput: event => setFilter(event.target.value)})),
    ];
  });
}

function largest(title, field, rows, pick) {
  const groups = [...Map.groupBy(rows, row => row[field] || '')].sort(([, a], [, b]) => b.length - a.length);
  return h('section.panel', h('h3', title),
    groups.slice(0, LARGEST_GROUPS).map(([name, members]) => h('button.share', {onclick: () => pick(name)},
      h('span', name || 'not told'), h('b', count(members.length)), bar(members.length / rows.length))),
    groups.length > LARGEST_GROUPS && h('p.note', `and ${groups.length - LARGEST_GROUPS} more`));
}
