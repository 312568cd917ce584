// The forms that change a listener, on this node or on all brokers.
//
// No field begins with an address. The page knows only what each broker has made of {host} and {node}, which is wrong for the others.

import {threadFields} from '../actions.js';
import {session, wordsFor} from '../api.js';
import {commandButton} from '../command.js';
import {inSteps, option, skip, skipped} from '../fields.js';
import {named} from './brokers.js';

const ALL = 'all brokers';
const HERE = 'this node';
const PLACEHOLDERS = 'Each broker replaces {host} with the host that it advertises to the other brokers, and {node} with its id. '
  + 'A sum such as {9100+node} gives each its own port.';

const skipOf = ({silent}) => skip(silent.length > 0 && `${named(silent)} did not answer. Each broker must answer or be skipped.`);

const onAll = values => ['--cluster', ...skipped(values)];

export function addListener(brokers) {
  const isForAll = ({scope}) => scope === ALL;
  return commandButton('Add a listener', {
    about: 'It is bound and advertised, and accepts connections. Other listeners are not touched.',
    disabled: brokers.arePending,
    fields: [
      {name: 'listener', label: 'Name', example: 'EXTERNAL'},
      {name: 'scope', label: 'For', option: 'cluster', choices: [ALL, HERE], value: brokers.areSeveral ? ALL : HERE, when: () => brokers.canBeAsked},
      {name: 'address', label: 'Address', hints: typed => (isForAll(typed) ? {example: '{host}:9094', help: PLACEHOLDERS} : {example: '127.0.0.1:9094'})},
      {name: 'protocol', label: 'Protocol', choices: ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL']},
      {name: 'advertised', label: 'Advertised', example: 'if clients use another address', optional: true},
      {name: 'settings', label: 'Settings', example: 'max.connections=1000', optional: true, isList: true},
      {...skipOf(brokers), when: isForAll},
    ],
    words: values => wordsFor('listener:add', [values.listener, values.address], '--protocol', values.protocol,
      ...option('--advertised', values.advertised), ...option('--set', values.settings), ...(isForAll(values) ? onAll(values) : [])),
  });
}

/** The buttons of one listener. Unless `isForAll` is given, they act on all brokers only if the listener belongs to the cluster. */
export function formsOf(brokers, listener, isForAll = brokers.isOfCluster(listener)) {
  const button = (label, {title, command, fields = [], pairs = () => [], ...form}) => commandButton(label, {
    ...form,
    title: `${title} on ${isForAll ? ALL : `node ${session.nodeId}`}`,
    disabled: brokers.arePending,
    fields: isForAll ? [...fields, skipOf(brokers)] : fields,
    words: values => wordsFor(command, [listener, ...pairs(values)], ...inSteps(values), ...(isForAll ? onAll(values) : [])),
  });
  const hasOnlySettings = isForAll && !brokers.isOfCluster(listener);
  return {
    resize: threads => button('Resize', {
      title: `Set the network threads of ${listener}`,
      about: 'A broker that has a number of its own for this listener keeps it.',
      fields: threadFields(threads),
      command: 'listener:set',
      pairs: ({n}) => [`num.network.threads=${n}`],
    }),
    change: () => button('Change', {
      title: `Change the listener ${listener}`,
      about: hasOnlySettings && 'Each broker has its own address and protocol for it, so only its settings can change here.',
      fields: [
        {name: 'key', label: 'Key', example: `${hasOnlySettings ? '' : 'port, address, protocol, '}max.connections, …`},
        {name: 'value', label: 'Value', hints: ({key}) => isForAll && /^(address|advertised|host|port|.*\.location)$/.test(key.trim()) && {help: PLACEHOLDERS}},
      ],
      command: 'listener:set',
      pairs: ({key, value}) => [`${key}=${value}`],
    }),
    reload: label => button(label, {
      title: `Reread the stores of ${listener}`,
      command: 'certificate:reload',
      dryRun: false,
    }),
    remove: () => button('Remove', {
      title: `Remove the listener ${listener}`,
      about: 'Each of its connections is closed after its last response. The dry run names the clients that still use it.',
      command: 'listener:remove',
      danger: true,
    }),
  };
}
