// The stations of a request, as boxes in columns.

import {h} from './dom.js';
import {byteRate, count, ms, percent, plural, rate} from './format.js';
import {badge, bar} from './parts.js';

/** As in tune:show. */
const BUSY_RATIO = 0.7;

/** The stations to colour for each bottleneck of tune:show. */
const HELD_UP = {handlers: ['queue', 'handlers'], disk: ['handlers'], network: ['network'], clients: ['clients', 'response']};

export const sum = (rows, field) => rows.reduce((total, row) => total + row[field], 0);

/** `used` collects the listeners that have had a client. The threads of any other share one box. */
export function stations(flow, bottleneck, used) {
  const now = flow.points.at(-1) ?? {};
  // A listener that moves is there twice, until its old address has drained.
  const listeners = [...new Map(flow.listeners.map(one => [one.name, one])).values()];
  const minute = flow.lastMinute;
  const hot = name => HELD_UP[bottleneck]?.includes(name) && 'hot';
  const column = (title, ...boxes) => h('div.column', h('h3', title), h('div.boxes', boxes));
  const box = (name, ...content) => h('div.station', {'data-station': name, class: hot(name)}, content);
  const figure = (label, value) => h('div.figure', h('span', label), h('b', value));
  const big = (value, label) => h('div.big', h('b', value), ' ', h('span', label));
  const busy = ratio => bar(ratio, ratio > BUSY_RATIO && 'bad');

  const listener = one => {
    const own = flow.processors.filter(processor => processor.listener === one.name);
    return h('div.station', {'data-station': 'listener ' + one.name, title: `${one.protocol} ${one.host ?? ''}:${one.port}`},
      h('b.name', one.name),
      one.state !== 'open' && badge(one.state),
      figure(`:${one.port}`, rate(sum(own, 'requestsPerS'))),
      figure('connections', count(sum(own, 'connections'))));
  };
  const processor = one => h('div.station.thread', {
    'data-station': 'processor ' + one.id,
    'data-key': 'processor ' + one.id,
    class: hot('network'),
    title: `${one.listener}: ${plural(one.connections, 'connection')}, ${rate(one.requestsPerS)}, ${plural(one.queued, 'response')} to send`,
  }, figure(`#${one.id}`, percent(one.busyRatio)), busy(one.busyRatio));

  const threads = ({name}) => {
    const own = flow.processors.filter(one => one.listener === name);
    if (sum(own, 'connections') + sum(own, 'requestsPerS') > 0) used.add(name);
    return used.has(name)
      ? own.map(processor)
      : h('div.station.unused', {'data-station': 'unused ' + name, title: name}, `${own.length} unused`);
  };

  return [
    column('Clients', box('clients',
      big(rate(now.requestsPerS), 'requests'),
      figure('connections', count(now.connections)),
      figure('sending', byteRate(now.bytesInPerS)))),
    column('Listeners', listeners.map(listener)),
    column('Network threads', listeners.map(threads)),
    column('Queue', box('queue',
      big(count(minute.queueSize), 'waiting'),
      busy(minute.queueSize / minute.queueCapacity),
      figure('places', count(minute.queueCapacity)),
      figure('mean', ms(now.queueMs)),
      figure('p99', ms(minute.queueTimeP99Ms)))),
    column('Handlers', box('handlers',
      big(percent(now.handlerBusyRatio), 'busy'),
      busy(now.handlerBusyRatio),
      figure('threads', count(flow.handlerThreads)),
      figure('mean', ms(now.localMs)),
      figure('p99', ms(minute.localTimeP99Ms)))),
    column('Response', box('response',
      big(byteRate(now.bytesOutPerS), ''),
      h('div', {title: 'Requests that wait for records, followers, group members or the controller. They hold no thread.'},
        figure('delayed', count(Math.round(now.waiting ?? 0))),
        figure('delay p99', ms(minute.remoteTimeP99Ms))),
      figure('queue p99', ms(minute.responseQueueTimeP99Ms)),
      figure('send p99', ms(minute.responseSendTimeP99Ms)))),
  ];
}
