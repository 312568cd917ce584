// The last ten minutes as curves, with the changes of the journal as marks.

import {h, svg} from './dom.js';
import * as format from './format.js';
import {empty} from './parts.js';

const WIDTH = 600;
const HEIGHT = 100;
const SHORTEST_MS = 60_000;
const LONGEST_MS = 600_000;

/** A point that spans more than this is a mean over a time without readings, and is drawn flat. */
const PAUSE_MS = 8000;

/** How much of a curve's width the label of a mark needs. */
const MARK_SHARE = 0.08;

export const CURVES = {
  requests: {title: 'Requests', show: format.rate, least: 1, lines: {requestsPerS: ''}},
  bytes: {title: 'Traffic', show: format.byteRate, least: 1000, lines: {bytesInPerS: 'in', bytesOutPerS: 'out'}},
  busy: {title: 'Busy', show: format.percent, least: 0.1, most: 1, lines: {networkBusyRatio: 'network', handlerBusyRatio: 'handlers'}},
  time: {title: 'Mean time', show: format.ms, least: 0.1, lines: {queueMs: 'queue', localMs: 'handler'}},
  connections: {title: 'Connections', show: format.count, least: 5, lines: {connections: 'open', closed: 'closed'}},
};

/** Adds a point to a history that the page keeps itself, and drops those that are too old to be drawn. */
export function addPoint(history, point) {
  history.points = [...history.points.filter(one => one.toMs > point.toMs - LONGEST_MS), point];
}

/** Returns a function that draws these curves. The pointer picks one moment in all of them. */
export function curves(view, kinds) {
  let pointed;
  const point = share => {
    pointed = share;
    view.redraw();
  };
  return ({points, nowMs}, changes = []) => {
    if (!points.length) return empty('The first point is being measured…');
    const toMs = points.at(-1).toMs;
    const spanMs = Math.min(LONGEST_MS, Math.max(SHORTEST_MS, toMs - points[0].fromMs));
    const shareOf = timeMs => Math.min(1, Math.max(0, 1 - (toMs - timeMs) / spanMs));
    const picked = (pointed !== undefined && points.find(one => shareOf(one.toMs) >= pointed)) || points.at(-1);
    const marks = changes.filter(one => one.timeMs > toMs - spanMs && one.timeMs <= nowMs && one.result.startsWith('applied'));
    return h('div.curves', kinds.map(kind => {
      const fields = Object.keys(kind.lines);
      const top = Math.min(kind.most ?? Infinity, roundUp(Math.max(kind.least, ...points.flatMap(one => fields.map(field => one[field])))));
      return h('figure',
        h('figcaption', h('h3', kind.title),
          fields.map((field, i) => h(`span.legend.line${i}`, kind.lines[field], ' ', h('b', kind.show(picked[field]))))),
        h('div.plot', {onpointermove: event => point(shareIn(event)), onpointerleave: () => point(undefined)},
          svg('svg', {viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': 'true'},
            fields.map((field, i) => line(points, one => one[field] / top, shareOf, i))),
          h('span.top', kind.show(top)),
          bunches(marks, spanMs * MARK_SHARE).map(bunch => mark(bunch, shareOf(bunch[0].timeMs))),
          pointed !== undefined && h('span.pointer', {style: {left: `${pointed * 100}%`}})),
        h('div.axis', h('span', format.clock(toMs - spanMs)), h('span', format.clock(picked.toMs))));
    }));
  };
}

function shareIn(event) {
  const box = event.currentTarget.getBoundingClientRect();
  return (event.clientX - box.left) / box.width;
}

function roundUp(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * [1, 2, 3, 4, 6, 8, 10, 20].find(step => step * power >= value * 1.05);
}

function line(points, shareOfTop, shareOf, number) {
  const x = timeMs => (shareOf(timeMs) * WIDTH).toFixed(1);
  const corners = points.flatMap((one, i) => {
    const y = ((1 - shareOfTop(one)) * HEIGHT).toFixed(1);
    const isFlat = i === 0 || one.toMs - one.fromMs > PAUSE_MS;
    return (isFlat ? [one.fromMs, one.toMs] : [one.toMs]).map(timeMs => `${x(timeMs)},${y}`);
  });
  return svg(`g.line${number}`,
    svg('polygon', {points: [`${x(points[0].fromMs)},${HEIGHT}`, ...corners, `${WIDTH},${HEIGHT}`].join(' ')}),
    svg('polyline', {points: corners.join(' ')}));
}

/** Changes that lie too close for a label each share the mark of the first. */
function bunches(changes, gapMs) {
  const all = [];
  for (const change of changes.toReversed()) {
    if (all.length && change.timeMs - all.at(-1)[0].timeMs < gapMs) all.at(-1).push(change);
    else all.push([change]);
  }
  return all;
}

function mark(bunch, share) {
  const title = bunch.flatMap(change => [
    `change ${change.id} by ${change.who || 'the node'} at ${format.clock(change.timeMs)}`,
    ...change.changes.map(one => `${one.key}: ${one.before ?? 'unset'} → ${one.after ?? 'unset'}`),
  ]).join('\n');
  return h('span.mark', {'data-key': bunch[0].id, title, style: {left: `${share * 100}%`}}, h('b', bunch[0].id, bunch.length > 1 && '+'));
}
