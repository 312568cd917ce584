// The page says only what is true: of an outcome, of what is cut off or filtered, and of a node that is frozen.

import assert from 'node:assert/strict';
import {spawn} from 'node:child_process';
import {test} from 'node:test';
import {PORTS} from '../node.js';
import {apply, bobAt, dialog, faults, field, goTo, kcat, look, newTab, node, page, panel, press, row, sees, visit} from '../tab.js';

test('names and values that begin with a dash stay values', async () => {
  await visit('#topics');
  await press(page, 'Create a topic');
  await field('Name').fill(' ');
  assert.equal(await field('Name').evaluate(input => input.checkValidity()), false);
  await field('Name').fill('--force');
  await apply('topic=--force');
  await goTo('--force');
  await press(page, 'Write a record');
  await field('Value').fill('--help');
  await field('Key').fill('- item ');
  await apply('offset=0 written');
  await sees(row(panel('Newest records'), '--help'), '- item');
  assert.match(await node.shell('topic:read -o json -- --force'), /"key":"- item "/);
  await press(panel('Search'), 'Search');
  await sees(panel('Search'), '1 records searched');

  kcat('', '-G', '-group', '-X', 'auto.offset.reset=earliest', '-e', '--', '--force');
  await visit('#groups/-group');
  await sees(panel('Lag'), '--force');
});

test('a record that is cut off says so, and gives its size', async () => {
  const headers = Array.from({length: 40}, (_, i) => ['-H', `h${i}=${'y'.repeat(i ? 1 : 300)}`]).flat();
  kcat('x'.repeat(24_000) + '\n', '-P', '-t', '--force', ...headers);
  await visit('#topics/--force');
  for (const mark of ['cut off, of 24 kB', 'cut off, of 300 B', '8 more headers']) await sees(panel('Newest records'), mark);
  await look('topic-cut');
});

test('a change whose response is lost has an unknown outcome, and cannot be applied twice', async () => {
  await page.route('**/api/topic/write', route => route.fetch().then(() => route.abort()), {times: 1});
  await press(page, 'Write a record');
  await field('Value').fill('only once');
  await press(dialog(), 'Apply');
  await sees(dialog(), 'The outcome is unknown');
  assert.ok(await dialog().getByRole('button', {name: 'Apply'}).isDisabled());
  await look('outcome-unknown');
  await press(dialog(), 'Close');
  await sees(panel('Newest records'), 'only once');
  faults.splice(0, faults.length, ...faults.filter(fault => !fault.includes('net::ERR_FAILED')));
});

test('a change without a response says after half a minute that its outcome is unknown', async () => {
  const tab = await newTab();
  await tab.clock.install();
  await tab.route('**/api/topic/create', () => {});
  await tab.goto(await node.shell('console:open'));
  await tab.getByRole('link', {name: 'Topics', exact: true}).click();
  await press(tab, 'Create a topic');
  await field('Name', tab).fill('late');
  await press(dialog(tab), 'Apply');
  await sees(dialog(tab), 'Running');
  await tab.clock.fastForward(30_000);
  await sees(dialog(tab), 'the outcome is unknown');
  await tab.close();
});

test('a filter finds a row as the table shows it, and does not deny the other rows', async () => {
  await node.shell('acl:add User:dora READ topic:ledger');
  await visit('#access');
  await page.getByLabel('Filter').fill('topic:ledger');
  await sees(panel('ACLs'), 'User:dora');
  await page.getByLabel('Filter').fill('topic:nothing');
  await sees(panel('ACLs'), 'No row fits the filter.');
});

test('a user begins on a page that he may see, and a new right applies without a reload', async () => {
  const tab = await bobAt('');
  await panel('Topics', tab).waitFor();
  await visit('#listeners', tab);
  await sees(panel('Listeners', tab), 'Your ACLs do not allow this.');
  await node.shell('acl:add User:bob DESCRIBE cluster');
  await sees(panel('Listeners', tab), 'PLAINTEXT');
  await tab.close();
  await node.shell('acl:remove User:bob DESCRIBE cluster --yes');
});

test('a group that has never committed has no lag', async context => {
  const settings = ['enable.auto.commit=false', 'enable.auto.offset.store=false'].flatMap(one => ['-X', one]);
  const member = spawn('kcat', ['-b', `127.0.0.1:${PORTS.plaintext}`, '-G', 'fresh', ...settings, 'orders'], {stdio: 'ignore'});
  context.after(() => member.kill('SIGKILL'));
  await visit('#groups/fresh');
  await sees(panel('Lag').locator('[data-title=Lag]'), /^–$/);
  assert.equal(await panel('Lag').locator('.legend').count(), 0);
});

test('a form begins with what it changes, and a refusal names the field that is its way out', async () => {
  await node.shell('processors:set 4 PLAINTEXT');
  await visit('#listeners');
  await sees(page.getByRole('button', {name: 'Network threads'}).and(page.getByTitle('processors:set 2')), 'Network');
  await press(page, 'Network threads');
  await sees(dialog(), 'From 1 to 4 in one change.');
  await field('Threads').fill('5');
  await press(dialog(), 'Dry run');
  await sees(dialog(), '(the field “In steps” takes them)');
  await look('way-out');
  await field('In steps').selectOption('yes');
  await apply(/change \d+ applied/);
});

test('the removal of a listener is called that, and counts say whose they are', async () => {
  await node.shell(`listener:add BRIEF {host}:${PORTS.added} --advertised localhost:${PORTS.added} --protocol PLAINTEXT --cluster`);
  await visit('#topics');
  await visit('#listeners');
  await sees(row(panel('Listeners'), 'BRIEF'), `advertised as localhost:${PORTS.added}`);
  await press(row(panel('Listeners'), 'BRIEF'), 'Remove');
  await apply('unanswered=0 (on this node)');

  await visit('#changes');
  await sees(panel('What changed'), 'removed listener BRIEF');
  await page.getByLabel('Filter').fill('node.listener.external');
  assert.deepEqual(await row(panel('What changed'), 'removed listener EXTERNAL').locator('dt').filter({hasText: /^listeners$/}).count(), 0);
  await sees(panel('What changed'), 'removed listener EXTERNAL');

  await visit('#connections');
  await sees(panel('Who is connected'), 'only the connections of node 1');
  assert.equal(await page.locator('.share').getByText('1', {exact: true}).and(page.locator('span')).count(), 0, 'the node among the client ids');
});

test('a plugin is removed where it was enabled, and the journal names the console', async () => {
  const enable = async scope => {
    await press(row(panel('In the box'), 'faults'), 'Enable');
    await field('On').selectOption(scope);
    await press(dialog(), 'Apply');
    await sees(dialog(), /rolled out: |is enabled/);
    assert.doesNotMatch(await dialog().innerText(), /\\n/);
    await press(dialog(), 'Close');
  };
  const remove = () => row(panel('Plugins'), 'io.gregor.faults').getByRole('button', {name: 'Remove'});
  await visit('#plugins');
  await enable('this node');
  await remove().click();
  await apply('removed');
  assert.match(await node.shell('change:list --top 1 -o json'), /"source":"console".*removed plugin io.gregor.faults/);

  await enable('all brokers');
  await remove().and(page.getByTitle('--cluster')).click();
  await apply('rolled out');
  await row(panel('In the box'), 'faults').getByRole('button', {name: 'Enable'}).waitFor();
  assert.doesNotMatch(await node.shell('plugin:list --cluster'), /changed/);
});

test('while no listener takes passwords, the login says so', async () => {
  await node.shell('listener:remove SASL --yes');
  const tab = await newTab();
  await visit('', tab);
  await sees(tab, 'You cannot log in with a password here.');
  assert.equal(await tab.getByLabel('Password').count(), 0);
  await look('no-passwords', tab);
  await tab.close();
  await node.shell('change:undo');
});

test('a frozen node has no verdict', async () => {
  await visit('#status');
  await sees(panel('Status'), 'The cluster');
  process.kill(node.pid, 'SIGSTOP');
  try {
    await sees(page.locator('header.bad'), 'no answer');
    await sees(panel('Status'), 'the node does not answer');
    await look('frozen');
  } finally {
    process.kill(node.pid, 'SIGCONT');
  }
  await sees(panel('Status'), 'The cluster');
});
