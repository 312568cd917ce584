// One dot for each connection, in the lane of its network thread. When threads come or go, the dots move.

import {render, svg} from './dom.js';
import {sum} from './stations.js';

const MOST_DOTS = 1000;
const STEP = 10;
const LABEL_WIDTH = 170;
const LANE_GAP = 12;

export const connectionsPerDot = processors => Math.max(1, Math.ceil(sum(processors, 'connections') / MOST_DOTS));

const ofUsedListeners = processors =>
  [...Map.groupBy(processors, one => one.listener).values()].filter(own => sum(own, 'connections') > 0).flat();

/** Returns a function that draws into an SVG element. It remembers which dots each thread has. */
export function lanes() {
  let dotsOf = new Map();
  let nextDot = 0;
  let spare = []; // outlasts a reading, since no thread counts a connection while it moves

  /** The node reports only numbers, so the dots that a thread has lost are those that another of its listener gains. */
  function deal(processors) {
    const perDot = connectionsPerDot(processors);
    const wanted = new Map(processors.map(one => [one.id, Math.ceil(one.connections / perDot)]));
    spare = spare.concat([...dotsOf].flatMap(([id, dots]) => dots.splice(wanted.get(id) ?? 0)));
    dotsOf = new Map(processors.map(({id, listener}) => {
      const dots = dotsOf.get(id) ?? [];
      while (dots.length < wanted.get(id)) {
        const free = spare.findIndex(dot => dot.listener === listener);
        dots.push(free < 0 ? {number: nextDot++, listener} : spare.splice(free, 1)[0]);
      }
      return [id, dots];
    }));
  }

  return (element, processors) => {
    deal(processors);
    const width = element.getBoundingClientRect().width;
    const perRow = Math.max(1, Math.floor((width - LABEL_WIDTH) / STEP));
    const labels = [];
    const circles = [];
    let top = 0;
    for (const one of ofUsedListeners(processors)) {
      const dots = dotsOf.get(one.id);
      const y = top + STEP;
      labels.push(
        svg('text', {y: y + 4}, `${one.listener.slice(0, 12)} #${one.id}`),
        svg('text.count', {x: LABEL_WIDTH - 14, y: y + 4}, one.connections));
      dots.forEach((dot, i) => {
        const transform = `translate(${LABEL_WIDTH + (i % perRow) * STEP}px, ${y + Math.floor(i / perRow) * STEP}px)`;
        circles[dot.number] = svg('circle', {'data-key': 'dot' + dot.number, r: 3.5, style: {transform}});
      });
      top += Math.max(1, Math.ceil(dots.length / perRow)) * STEP + LANE_GAP;
    }
    element.style.height = `${top}px`;
    render(element, svg('g', labels), svg('g', Object.values(circles)));
  };
}
