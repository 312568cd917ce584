// The status of the cluster. The header asks for it, and every page reads that one answer.

import {may, readIfAllowed, session} from './api.js';

const WORDS = ['cluster:status'];
const EVERY_MS = 5000;

export const TONES = {healthy: 'good', warning: 'warn', critical: 'bad', notice: 'accent'};

/** Like the source of a command in a View. It belongs to one session, because each user may see other topics. */
export let health = {};

/** The node's own state, which needs no login. Its error means that all other data on the page may be old. */
export const probe = {};

/** Keeps the status up to date for the current session, and forgets that of an earlier one. */
export function watchHealth(header) {
  if (health.session === session) return;
  health.isEnded = true;
  health = {session, words: WORDS, denied: !session || !may(WORDS[0])};
  if (session) header.poll(health, EVERY_MS, () => readIfAllowed(WORDS));
}

/** The conditions of these checks. */
export const conditionsOf = (...checks) => health.result?.conditions.filter(one => checks.includes(one.check)) ?? [];
