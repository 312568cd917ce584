// The changes of settings that more than one page offers.

import {session, wordsFor} from './api.js';
import {commandButton} from './command.js';
import {inSteps, stepwise} from './fields.js';

/** The fields for a number of threads. One change goes to half or to double at most. */
export const threadFields = now => [
  {name: 'n', label: 'Threads', value: now, help: now && `From ${Math.max(1, Math.floor(now / 2))} to ${2 * now} in one change.`},
  stepwise,
];

export const networkThreads = (label, value, listener) => commandButton(label, {
  title: `Set the network threads of ${listener ?? 'each listener that has no number of its own'} on node ${session.nodeId}`,
  about: 'Connections move to the new threads, and none is closed.',
  fields: threadFields(value),
  words: values => wordsFor('processors:set', [values.n, ...(listener ? [listener] : [])], ...inSteps(values)),
});

export const handlerThreads = (label, value) => commandButton(label, {
  title: 'Set the handler threads',
  about: 'Requests in flight are finished.',
  fields: threadFields(value),
  words: values => wordsFor('handlers:threads', [values.n], ...inSteps(values)),
});
