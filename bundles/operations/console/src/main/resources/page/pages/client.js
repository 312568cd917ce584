// Why a client is slow: the cause, and its time by stage.

import {may, read, wordsFor} from '../api.js';
import {h} from '../dom.js';
import {commandLine, count, ms, percent, plural, rate, time} from '../format.js';
import {clientLink, crumbs, empty, panel, table} from '../parts.js';

const WATCH_S = 10;
const KINDS = ['principal', 'address', 'group'];

const HEADLINES = {
  'acl': 'An ACL is missing',
  'errors': 'Its requests fail',
  'rebalances': 'Its group is rebalancing',
  'quota': 'It is throttled',
  'filter': 'A filter holds it up',
  'follower': 'It waits for a follower',
  'handler-threads': 'It waits for a handler thread',
  'handler': 'A handler takes long',
  'disk': 'It waits for the disk',
  'processors': 'It waits for a network thread',
  'pauses': 'A broker stands still at times',
  'cpu': 'A broker lacks CPU',
  'open-transaction': 'It waits for a transaction',
  'coordinator': 'It waits for its coordinator',
  'controller': 'It waits for the controller',
  'not-reading': 'It does not read its responses',
  'tiny-batches': 'Its batches are tiny',
  'stuck-offset': 'It is stuck at one offset',
  'hot-partition': 'One partition has most of the records',
  'commit-per-record': 'It commits after each record',
  'transaction-per-record': 'It has a transaction for each record',
  'tiny-fetches': 'Its fetches are tiny',
  'reconnects': 'It connects again and again',
  'none': 'The brokers are not the cause',
  'unknown': 'The brokers cannot tell',
};

export default function client(view, name, kind) {
  const words = wordsFor('client:explain', [name ?? ''], '--by', KINDS.includes(kind) ? kind : 'client-id');
  const source = {words, denied: !may(words[0])};
  let watchedS;

  // A watch costs the brokers something, so it is not repeated unasked.
  async function watch() {
    watchedS = 0;
    const clock = setInterval(() => {
      watchedS++;
      view.redraw();
    }, 1000);
    view.redraw();
    Object.assign(source, {error: undefined}, await read(words).catch(error => ({error: error.message})));
    clearInterval(clock);
    watchedS = undefined;
    if (!source.error) source.atMs = Date.now();
    view.redraw();
  }

  const drawApis = table(view, {
    key: row => row.api,
    none: 'It has sent no request.',
    columns: [
      {title: 'API', field: 'api'},
      {title: 'Requests', field: 'requests', number: count},
      {title: 'Rate', field: 'perS', number: rate},
      {title: 'Unfinished', field: 'unfinished', number: count},
      {title: 'Median', field: 'medianMs', number: ms},
      {title: 'p99', field: 'p99Ms', number: ms},
      {title: 'Failed', field: 'failed', number: count},
      {title: 'Errors', field: 'errors', wrap: true},
    ],
  });
  const drawSenders = table(view, {
    key: row => commandLine(Object.values(row)),
    none: 'Nobody has sent a request under this name.',
    columns: [
      {title: 'Client id', field: 'clientId', wrap: true, cell: row => clientLink(row.clientId)},
      {title: 'Principal', field: 'principal', wrap: true, cell: row => clientLink(row.principal, 'principal')},
      {title: 'Address', field: 'address', cell: row => clientLink(row.address, 'address')},
    ],
  });
  const progress = () => (watchedS === undefined
    ? h('button', {onclick: watch}, 'Watch again')
    : h('span.note', {role: 'status'}, `Watching on all brokers: ${Math.min(watchedS, WATCH_S)} of ${WATCH_S} s`));

  view.show(() => {
    const {result} = source;
    return [
      crumbs(kind === 'group' ? 'groups' : 'connections', name),
      source.atMs && h('p.note', `This page shows the ${WATCH_S} seconds before ${time(source.atMs)}, and does not renew itself.`),
      result?.causes.map(verdict),
      panel('Where its time goes', source, stages, !source.denied && progress()),
      result && panel('Its requests', {result, notes: ['The times of this table leave out the time for which a quota throttles the client.']}, () => drawApis(result.apis)),
      result && panel('Who was watched', {result}, () => drawSenders(result.clients),
        h('span.note', `${plural(result.connections, 'connection')}, ${plural(result.brokers.length, 'broker')}`)),
    ];
  });
  if (!source.denied) watch();
}

/** Commands stand between backticks. */
const sentence = text => (text + '.').split('`').map((part, i) => (i % 2 ? h('code', part) : part));

const verdict = ({cause, because, advice}) => h('section.verdict', {class: {none: 'good', unknown: ''}[cause] ?? 'bad'},
  h('div', h('div.head', h('h2', HEADLINES[cause] ?? cause)), h('p', h('b', 'Cause: '), because + '.'), h('p', h('b', 'Advice: '), sentence(advice))));

const stages = result => [
  result.missing.map(line => h('p.problem', `Missing is ${line}`)),
  result.fenced.map(broker => h('p.note', `Broker ${broker} is fenced, and was not asked.`)),
  result.stages.length ? [...Map.groupBy(result.stages, row => row.api)].map(waterfall) : empty('It has sent no request.'),
];

/** Draws the stages of an average request one after the other. A long poll is no delay, so it gets no bar. */
function waterfall([api, rows]) {
  const totalMs = rows.reduce((sum, row) => sum + (row.share === null ? 0 : row.meanMs), 0);
  let before = 0;
  const step = ({stage, detail, meanMs, share}) => {
    const style = {marginLeft: `${100 * before}%`, width: `${100 * share}%`};
    before += share;
    return h('div.step',
      h('span', {title: detail}, stage, detail && h('span.note', ' ', detail.split('.').at(-1))),
      h('b', ms(meanMs)),
      share === null ? h('span.note', 'no delay: it waits for records') : h('span.track', {title: percent(share)}, h('span', {style})));
  };
  return h('figure.waterfall', {'aria-label': api}, h('figcaption', h('b', api), h('span.note', ` ${ms(totalMs)} on average`)), rows.map(step));
}
