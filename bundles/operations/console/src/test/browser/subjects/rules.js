// The forms for a topic's contract and masks.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {SCRIPT, apply, applyAnyway, dialog, dryRun, field, kcat, look, node, page, panel, press, row, sees, visit} from '../tab.js';

const SCHEMA = JSON.stringify({type: 'object', required: ['amount']}, null, 2);

const contract = async () => JSON.parse(await node.shell('contract:show payments -o json'));

test('the form of a contract keeps its rule when another is added, and tries a pasted schema', async () => {
  await node.shell('topic:create payments');
  await node.shell("contract:set payments --rule 'value.amount > 0'");
  kcat(`{"amount":5,"card":"4111","name":"Ada"}\n{"note":"${SCRIPT}"}\n`, '-P', '-t', 'payments');
  await visit('#topics/payments/rules');
  await press(panel('Contract'), 'Change');
  assert.equal(await field('Rules').inputValue(), 'value.amount > 0');
  await field('Rules 2').pressSequentially('value.amount < 1000');
  await field('Mode').selectOption('dead-letter');
  await field('Format').selectOption('json');
  await field('Schema').fill('{"type":');
  await dryRun('the schema ');
  await field('Schema').fill(SCHEMA);
  await look('contract-form');
  await dryRun(SCRIPT);
  await look('contract-trial');
  assert.equal((await contract()).value, null);
  await apply('topic=payments changed');
  assert.deepEqual((await contract()).rules, ['value.amount > 0', 'value.amount < 1000']);
});

test('a dead letter shows with its reason, and is replayed after the rules are emptied', async () => {
  kcat(`{"amount":2000,"note":"${SCRIPT}"}\n`, '-P', '-t', 'payments', '-X', 'client.id=<i>till</i>');
  await sees(row(panel('Dead letters'), SCRIPT), 'value.amount < 1000');
  await sees(panel('Who breaks contracts'), '<i>till</i>');
  assert.equal(await row(panel('Who breaks contracts'), SCRIPT).count(), 0, 'the offender of another topic');
  await look('topic-rules');
  await press(panel('Dead letters'), 'Replay');
  await apply('no letters of');

  await press(panel('Contract'), 'Change');
  assert.equal(await field('Schema').inputValue(), SCHEMA);
  await field('Rules').fill('');
  await field('Rules 2').fill('');
  await sees(dialog(), /contract:set payments --rule=none$/);
  await applyAnyway('has kept out', 'topic=payments changed');
  await press(panel('Dead letters'), 'Replay');
  await apply('were replayed');
  assert.match(await node.shell('topic:read payments'), /2000/);
});

test('a record that is not stored says where it is and why, and its letter outlasts the mode', async () => {
  await node.shell('topic:create ledger --set cleanup.policy=compact');
  await node.shell("contract:set ledger --rule 'value.amount > 0' --mode dead-letter");
  await visit('#topics/ledger');
  await press(page, 'Write a record');
  await field('Value').fill('{"amount":-1}');
  await field('Key').fill('ada');
  await press(dialog(), 'Apply');
  await sees(dialog().locator('.warn'), /is not stored: it is a dead letter in topic=ledger.dead-letters: .*value.amount > 0/);
  await look('not-stored');
  await press(dialog(), 'Close');

  await node.shell('contract:set ledger --mode reject --yes');
  await visit('#topics/ledger/rules');
  await sees(panel('Dead letters'), 'A letter stays in this list');
  await press(panel('Dead letters'), 'Replay');
  await apply('use the field “Force” to replay anyway');
  await visit('#topics/payments/rules');
});

test('the keys get a schema and lose it again, and that of the values stays', async () => {
  const schemas = () => contract().then(({key, value}) => [key, value]);
  await press(panel('Contract'), 'Schema of keys');
  await field('Format').selectOption('protobuf');
  await field('Schema').fill('syntax = "proto3";\nmessage A {}\nmessage B { int32 id = 1; }');
  await field('Message').fill('B');
  await apply('topic=payments changed');
  assert.deepEqual(await schemas(), ['protobuf schema', 'json schema']);

  await press(panel('Contract'), 'Schema of keys');
  assert.equal(await field('Message').inputValue(), 'B');
  await field('Format').selectOption('none');
  await applyAnyway('has kept out', 'topic=payments changed');
  assert.deepEqual(await schemas(), [null, 'json schema']);
});

test('a mask gets one more field and loses its exception, and no new rule takes its name', async () => {
  const masks = panel('Masks and transforms');
  await press(masks, 'Add a rule');
  await field('Name').fill('cards');
  await field('Fields').fill('value.card');
  await field('Replace with').selectOption('last');
  await field('Characters').fill('2');
  await field('Except').fill('User:<i>billing</i>');
  await dryRun('"card":"**11"');
  await apply('topic=payments changed');

  await press(row(masks, 'except User:<i>billing</i>'), 'Change');
  await field('Fields 2').fill('value.name');
  await field('Except').fill('');
  await dryRun('"card":"**11","name":"*da"');
  await look('mask-form');
  await apply('topic=payments changed');
  await sees(row(masks, 'value.card, value.name'), /^all$/);

  await press(masks, 'Add a rule');
  await field('Name').fill('cards');
  assert.match(await field('Name').evaluate(input => input.validationMessage), /exists/);
  await press(dialog(), 'Close');
});

test('an open form does not unmask a field that somebody else has masked meanwhile', async () => {
  await press(row(panel('Masks and transforms'), 'value.card, value.name'), 'Change');
  await field('Fields 2').fill('');
  await node.shell('transform:set payments cards --mask value.card --mask value.name --mask value.note');
  await apply('somebody else has changed this');
  assert.match(await node.shell('transform:list topic=payments'), /value.note/);
});

test('a rule lists the readable fields, and the form asks before it shows one more', async () => {
  const masks = panel('Masks and transforms');
  await press(masks, 'Add a rule');
  await field('Name').fill('listed');
  await field('Action').selectOption('mask-all-except');
  await field('Readable fields').fill('value.amount');
  await apply('topic=payments changed');

  await press(row(masks, 'mask-all-except value.amount'), 'Change');
  await field('Readable fields 2').fill('value.city');
  await dialog().getByRole('button', {name: 'Apply'}).dblclick({delay: 90});
  await sees(dialog(), 'no longer masks value.city');
  await look('mask-question');
  assert.doesNotMatch(await node.shell('transform:list topic=payments'), /value.city/);
  await apply('topic=payments changed', page, 'Apply anyway');
});
