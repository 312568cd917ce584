// The page says only what is true: of an outcome, of what is cut off or filtered, and of a node that is frozen.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {apply, bobAt, dialog, faults, field, goTo, kcat, look, node, page, panel, press, row, sees, visit} from '../tab.js';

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
  await field('Key').fill('- item');
  await apply('offset=0 written');
  await sees(row(panel('Newest records'), '--help'), '- item');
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
