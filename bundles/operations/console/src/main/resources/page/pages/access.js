// Who may do what, and how much: the uses beside the ACLs, the users, and the quotas.

import {wordsFor} from '../api.js';
import {commandButton} from '../command.js';
import {h} from '../dom.js';
import {force, forced, option} from '../fields.js';
import {byteRate, count, rate, time} from '../format.js';
import {badge, empty, filtered, panel, table} from '../parts.js';
import {outcome} from '../results.js';

const PAGE_ROWS = 15;
const FORCE = force('Even if it locks out the nodes, or closes or opens a resource to everyone.');
const DEFAULT = '<default>';

const QUOTAS = {
  producer_byte_rate: byteRate,
  consumer_byte_rate: byteRate,
  request_percentage: value => `${value} %`,
  controller_mutation_rate: rate,
  connection_creation_rate: rate,
};

const aclOptions = ({pattern, permission, host}) =>
  [...(pattern === 'PREFIXED' ? ['--prefixed'] : []), ...(permission === 'DENY' ? ['--deny'] : []), ...option('--host', host)];

const addAcls = () => commandButton('Add ACLs', {
  about: 'One for each operation, resource and host. A dry run lists them.',
  fields: [
    {name: 'principal', label: 'Principal', example: 'User:alice'},
    {name: 'permission', label: 'Permission', choices: ['ALLOW', 'DENY']},
    {name: 'operations', label: 'Operations', example: 'producer, consumer, READ, DESCRIBE, ALL, …', isList: true},
    {name: 'resources', label: 'Resources', example: 'topic:orders, group:billing or cluster', isList: true},
    {name: 'pattern', label: 'Names are', choices: ['LITERAL', 'PREFIXED']},
    {name: 'host', label: 'Hosts', example: 'all', isList: true, optional: true},
    FORCE,
  ],
  words: values => wordsFor('acl:add', [values.principal, values.operations.join(','), ...values.resources], ...aclOptions(values), ...forced(values)),
});

const resourceOf = ({resource, name}) => (resource === 'CLUSTER' && name === 'kafka-cluster' ? 'cluster' : `${resource.toLowerCase()}:${name}`);

const removeAcl = row => commandButton('Remove', {
  title: `Remove an ACL of ${row.principal}`,
  fields: [FORCE],
  words: values => wordsFor('acl:remove', [row.principal, row.operation, resourceOf(row)], ...aclOptions(row), ...forced(values)),
  danger: true,
});

const observe = () => commandButton('Observe', {
  about: 'The nodes note who uses what, and keep ACLs. They still allow everything.',
  words: ['acl:observe'],
});

const isUncovered = row => ['no', 'excluded', 'lost', 'denied'].includes(row.covered);

// One click must neither undo what an ACL excludes on purpose, nor allow all the resources that a * stands for.
// A denial may come from a host that an ACL excludes, so its button allows only the host that the row names.
const allowUse = row => isUncovered(row) && row.covered !== 'excluded' && !row.name.endsWith('*') && !row.host.includes(' ') && commandButton('Allow', {
  title: `Allow a use of ${row.principal}`,
  words: wordsFor('acl:add', [row.principal, row.operation, resourceOf(row)], ...(row.covered === 'denied' ? ['--host', row.host] : [])),
});

const addUser = () => commandButton('Add a user', {
  about: 'The node chooses a password for SCRAM, and shows it only once.',
  fields: [{name: 'user', label: 'Name', example: 'alice'}],
  words: ({user}) => wordsFor('user:add', [user]),
  draw: ({message, password, warnings}) => outcome({message, warnings, ...(password && {password})}),
});

const removeUser = row => commandButton('Remove', {title: `Remove the user ${row.user}`, words: wordsFor('user:remove', [row.user]), danger: true});

const entityOf = row => row.entity.match(/^(?:user=(?<user>.*?))?(?:(?:^| )client-id=(?<client>.*))?$|^ip=(?<ip>.*)/s)?.groups ?? {};

const entityOptions = entity => ['user', 'client', 'ip'].flatMap(type =>
  entity[type] === DEFAULT ? [`--${type}-defaults`] : option('--' + type, entity[type]));

const isOfAddress = values => values.key === 'connection_creation_rate';

const setQuota = () => commandButton('Set a quota', {
  about: `Each broker applies it by itself. The name ${DEFAULT} stands for each one without a quota of its own.`,
  fields: [
    {name: 'key', label: 'Quota', choices: Object.keys(QUOTAS)},
    {name: 'value', label: 'Limit', example: 'a number without a unit'},
    {name: 'user', label: 'User', example: 'alice', optional: true, when: values => !isOfAddress(values)},
    {name: 'client', label: 'Client id', example: 'checkout', optional: true, when: values => !isOfAddress(values)},
    {name: 'ip', label: 'Address', example: '10.0.0.1', when: isOfAddress},
  ],
  words: values => ['quota:set', `${values.key}=${values.value}`, ...entityOptions(values)],
});

const changeQuota = row => commandButton('Change', {
  title: `Change ${row.key} of ${row.entity}`,
  fields: [{name: 'value', label: 'Limit', value: row.value}],
  words: ({value}) => ['quota:set', `${row.key}=${value}`, ...entityOptions(entityOf(row))],
});

const removeQuota = row => commandButton('Remove', {
  title: `Remove ${row.key} of ${row.entity}`,
  words: ['quota:unset', row.key, ...entityOptions(entityOf(row))],
  danger: true,
});

const textOf = row => Object.values(row).join(' ');

export default function access(view) {
  const acls = view.command(['acl:list'], 10_000);
  const uses = view.command(['acl:uses'], 10_000);
  const users = view.command(['user:list'], 10_000);
  const quotas = view.command(['quota:list'], 5000);
  const {input, fitting} = filtered(view, row => `${textOf(row)} ${row.resource ? resourceOf(row) : ''}`);
  const drawUses = table(view, {
    key: row => `${row.covered} ${row.principal} ${row.operation} ${resourceOf(row)}`,
    none: 'No use has been noted yet.',
    pageRows: PAGE_ROWS,
    columns: [
      {title: 'Covered', field: 'covered', cell: row => badge(row.covered, isUncovered(row) ? 'warn' : undefined)},
      {title: 'Principal', field: 'principal', wrap: true},
      {title: 'Operation', field: 'operation'},
      {title: 'Resource', field: 'name', wrap: true, cell: resourceOf},
      {title: 'Host', field: 'host'},
      {title: 'Last used', field: 'lastUsedMs', cell: row => time(row.lastUsedMs)},
      {title: '', cell: allowUse},
    ],
  });
  const drawUsers = table(view, {
    key: row => row.user,
    none: 'There is no SCRAM user.',
    pageRows: PAGE_ROWS,
    columns: [
      {title: 'User', field: 'user', wrap: true},
      {title: 'Mechanisms', field: 'mechanisms', cell: row => row.mechanisms.join(', ')},
      {title: 'Connections', field: 'connections', number: count},
      {title: '', cell: removeUser},
    ],
  });
  const drawAcls = table(view, {
    key: row => textOf({...row, lastUsedMs: ''}),
    none: 'There is no ACL to show.',
    sortBy: 'principal',
    pageRows: PAGE_ROWS,
    columns: [
      {title: 'Principal', field: 'principal', wrap: true},
      {title: 'Permission', field: 'permission', cell: row => badge(row.permission)},
      {title: 'Operation', field: 'operation'},
      {title: 'Resource', field: 'name', wrap: true, cell: row => [resourceOf(row), ' ', row.pattern === 'PREFIXED' && badge('prefix')]},
      {title: 'Host', field: 'host'},
      {title: 'Last used', field: 'lastUsedMs', cell: row => time(row.lastUsedMs)},
      {title: '', cell: removeAcl},
    ],
  });
  const drawQuotas = table(view, {
    key: row => `${row.entity} ${row.key}`,
    none: 'There is no quota to show.',
    pageRows: PAGE_ROWS,
    columns: [
      {title: 'For', field: 'entity', wrap: true},
      {title: 'Quota', field: 'key'},
      {title: 'Limit', field: 'value', number: count, cell: row => (QUOTAS[row.key] ?? count)(row.value)},
      {title: 'Connections throttled here', field: 'throttledConnections', number: value => (value ? badge(count(value), 'warn') : '–')},
      {title: '', cell: row => h('div.tools', changeQuota(row), removeQuota(row))},
    ],
  });
  view.show(() => [
    h('div.tools', input()),
    acls.error?.startsWith('no authorizer')
      ? panel('ACLs', {result: acls.error}, empty, observe())
      : [panel('Uses', uses, rows => drawUses(fitting(rows))), panel('ACLs', acls, rows => drawAcls(fitting(rows)), addAcls())],
    panel('Users', users, rows => drawUsers(fitting(rows)), addUser()),
    panel('Quotas', quotas, rows => drawQuotas(fitting(rows)), setQuota()),
  ]);
}
