// The changes of settings that more than one page offers.

import {commandButton} from './command.js';

const threads = value => [{name: 'n', label: 'Threads', value}];

export const networkThreads = (label, value) => commandButton(label, {
  title: 'Set the network threads',
  about: 'For each listener; at most half or twice as many as now. Connections move to the new threads, and none is closed.',
  fields: threads(value),
  words: ({n}) => ['processors:set', n],
});

export const handlerThreads = (label, value) => commandButton(label, {
  title: 'Set the handler threads',
  about: 'At most half or twice as many as now. Requests in flight are finished.',
  fields: threads(value),
  words: ({n}) => ['handlers:threads', n],
});
