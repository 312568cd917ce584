// What the brokers say about their listeners.

import {session} from '../api.js';

export const distinct = values => [...new Set(values)];

export const idsOf = rows => distinct(rows.map(row => row.node)).sort((a, b) => a - b);

/** Begins a sentence about the brokers of these rows. */
export const named = rows => `${idsOf(rows).length > 1 ? 'Brokers' : 'Broker'} ${idsOf(rows).join(', ')}`;

export class Brokers {
  /** Asks all brokers again and again. A dedicated controller cannot call them, and so knows of none. */
  constructor(view, everyMs) {
    this.canBeAsked = session.roles.includes('broker');
    this.source = this.canBeAsked ? view.command(['listener:list', '--cluster'], everyMs) : {result: []};
  }

  get #rows() {
    return this.source.result ?? [];
  }

  /** Until the first reply, a form cannot know whether it is for this node or for all brokers. */
  get arePending() {
    return !(this.source.result || this.source.error || this.source.denied);
  }

  get areSeveral() {
    return idsOf(this.#rows).length > 1;
  }

  /** The rows of the brokers that have not replied. */
  get silent() {
    return this.#rows.filter(row => row.state === 'unknown');
  }

  advertisedHere(listener) {
    return this.#rows.find(row => row.listener === listener && row.node === session.nodeId)?.advertised;
  }

  isOfCluster(listener) {
    return this.#rows.some(row => row.listener === listener && row.source === 'cluster');
  }
}
