// A page while it is shown: it asks the node again and again, and redraws.

import {may, readIfAllowed, request} from './api.js';
import {render} from './dom.js';

/** A large table costs the node more, so it is asked for less often: one more second for this many characters. */
const CHARACTERS_PER_S = 20_000;
const FLOW_MS = 2000;
const HISTORY_MS = 600_000;

export class View {
  #open = new AbortController();
  #container;
  #draw;
  #afterDraw;

  constructor(container) {
    this.#container = container;
    addEventListener('resize', () => this.redraw(), {signal: this.#open.signal});
  }

  /** Sets the function that returns the content, and one that runs when the content has its layout. */
  show(draw, afterDraw) {
    this.#draw = draw;
    this.#afterDraw = afterDraw;
    this.redraw();
  }

  redraw() {
    if (!this.isOpen || !this.#draw) return;
    render(this.#container, this.#draw());
    this.#afterDraw?.();
  }

  get isOpen() {
    return !this.#open.signal.aborted;
  }

  close() {
    this.#open.abort();
  }

  /** Keeps {words, result, notes, error} of a command up to date. */
  command(words, everyMs) {
    const source = {words, denied: !may(words[0])};
    this.poll(source, everyMs, () => readIfAllowed(words));
    return source;
  }

  /** Keeps the flow of a role up to date. After the first time it asks only for new points. */
  flow(role) {
    const source = {denied: !may('queue:show')};
    this.poll(source, FLOW_MS, async () => {
      if (!may('queue:show')) return {denied: true, result: undefined};
      const known = source.result?.points ?? [];
      const flow = await request('GET', `flow?role=${role}&afterMs=${known.at(-1)?.toMs ?? 0}`);
      flow.points = [...known, ...flow.points].filter(point => point.toMs > flow.nowMs - HISTORY_MS);
      return {denied: false, result: flow, length: 0};
    });
    return source;
  }

  /** Loads into a source at once, after each pause and after a change, but never while the tab is hidden. Ends with `isEnded`. */
  async poll(source, everyMs, load) {
    while (this.isOpen && !source.isEnded) {
      const waiting = new AbortController();
      const signal = AbortSignal.any([waiting.signal, this.#open.signal]);
      const woken = new Promise(wake => {
        addEventListener('changed', wake, {signal});
        document.addEventListener('visibilitychange', wake, {signal});
      });
      if (!document.hidden) {
        Object.assign(source, {error: undefined}, await load().catch(error => ({error: error.message})));
        this.redraw();
      }
      const pauseMs = everyMs + (1000 * (source.length ?? 0)) / CHARACTERS_PER_S;
      await Promise.race([woken, new Promise(wake => setTimeout(wake, pauseMs))]);
      waiting.abort();
    }
  }
}
