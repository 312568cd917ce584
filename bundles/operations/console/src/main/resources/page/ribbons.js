// The ribbons between the stations. Their width follows the bytes, and the density of their dots the requests.

import {render, svg} from './dom.js';
import {sum} from './stations.js';

const WIDEST = 34;
const THINNEST = 1.5;

/** Distances between dots. Each divides the distance that the animation moves them. */
const GAPS = [60, 40, 30, 20, 15, 12];

/** From 100 B/s to 1 GB/s, each power of ten adds as much. */
const widthOf = bytesPerS => Math.min(WIDEST, 3 + 4.5 * Math.log10(1 + bytesPerS / 100));

/** Draws into the picture's SVG, between the boxes where the browser has put them: in columns, or on a phone in rows. */
export function drawRibbons(picture, flow) {
  const origin = picture.getBoundingClientRect();
  const boxOf = element => {
    const {left, top, width, height} = element.getBoundingClientRect();
    return new DOMRect(left - origin.left, top - origin.top, width, height);
  };
  const boxes = new Map([...picture.querySelectorAll('[data-station]')].map(one => [one.dataset.station, boxOf(one)]));
  const isUpright = boxes.get('handlers').top >= boxes.get('queue').bottom;
  const all = flow.processors;
  const bytesIn = sum(all, 'bytesInPerS');
  const inward = (key, from, to, processors) => from && to && ribbon(key, between(from, to, isUpright),
    (widthOf(bytesIn) * sum(processors, 'bytesInPerS')) / (bytesIn || 1), sum(processors, 'requestsPerS'));
  const outward = ribbon('back', back(boxes.get('response'), boxes.get('clients'), origin, isUpright),
    widthOf(sum(all, 'bytesOutPerS')), sum(all, 'requestsPerS'));
  outward.classList.add('back');
  const rows = [...picture.querySelectorAll('.boxes')].map(boxOf);
  render(picture.querySelector('svg'), outward, isUpright
    ? rows.slice(1).map((row, i) => inward('row ' + i, rows[i], row, all))
    : links(all, boxes.has('filters')).map(([from, to, processors]) => inward(`${from} to ${to}`, boxes.get(from), boxes.get(to), processors)));
}

/** The pairs of stations that requests may pass, each with the processors whose traffic does. */
const links = (all, hasFilters) => [
  ...[...Map.groupBy(all, one => one.listener)].flatMap(([name, own]) => [
    ['clients', 'listener ' + name, own],
    ['listener ' + name, 'unused ' + name, own],
    ['unused ' + name, 'queue', own],
  ]),
  ...all.flatMap(one => [
    ['listener ' + one.listener, 'processor ' + one.id, [one]],
    ['processor ' + one.id, 'queue', [one]],
  ]),
  ...(hasFilters ? [['queue', 'filters', all], ['filters', 'handlers', all]] : [['queue', 'handlers', all]]),
  ['handlers', 'response', all],
];

function ribbon(key, path, width, requestsPerS) {
  const gap = GAPS[Math.min(GAPS.length - 1, Math.floor(Math.log10(1 + requestsPerS)))];
  return svg('g.ribbon', {'data-key': key},
    svg('path.band', {d: path, style: {strokeWidth: Math.max(THINNEST, width)}}),
    requestsPerS > 0 && svg('path.dots', {d: path, 'stroke-dasharray': `0 ${gap}`}));
}

const middleX = box => box.left + box.width / 2;
const middleY = box => box.top + box.height / 2;

function between(from, to, isUpright) {
  if (isUpright) {
    const y = (from.bottom + to.top) / 2;
    return `M${middleX(from)},${from.bottom} C${middleX(from)},${y} ${middleX(to)},${y} ${middleX(to)},${to.top}`;
  }
  const x = (from.right + to.left) / 2;
  return `M${from.right},${middleY(from)} C${x},${middleY(from)} ${x},${middleY(to)} ${to.left},${middleY(to)}`;
}

/** The way back runs along the edge of the picture. */
function back(from, to, picture, isUpright) {
  const bend = 24;
  if (isUpright) {
    const x = picture.width - WIDEST / 2;
    return `M${from.right},${middleY(from)} H${x - bend} q${bend},0 ${bend},${-bend}`
      + ` V${middleY(to) + bend} q0,${-bend} ${-bend},${-bend} H${to.right}`;
  }
  const y = picture.height - WIDEST / 2;
  return `M${middleX(from)},${from.bottom} V${y - bend} q0,${bend} ${-bend},${bend}`
    + ` H${middleX(to) + bend} q${-bend},0 ${-bend},${-bend} V${to.bottom}`;
}
