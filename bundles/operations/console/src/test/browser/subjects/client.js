// The page of a client that a filter holds up.

import assert from 'node:assert/strict';
import {spawn} from 'node:child_process';
import {test} from 'node:test';
import {PORTS} from '../node.js';
import {SCRIPT, bobAt, goTo, look, node, page, panel, row, sees} from '../tab.js';

test('a client with markup in its id has a page that draws and names its filter, as the page Requests does', async context => {
  await node.shell('plugin:enable faults');
  await node.shell('fault:set slow delay=500ms --api Produce --topic clicks');
  const settings = [`client.id=${SCRIPT}`, 'batch.num.messages=1', 'max.in.flight=1'].flatMap(one => ['-X', one]);
  const producer = spawn('kcat', ['-P', '-b', `127.0.0.1:${PORTS.plaintext}`, '-t', 'clicks', ...settings], {stdio: ['pipe', 'ignore', 'ignore']});
  context.after(() => producer.kill('SIGKILL'));
  producer.stdin.end('1\n'.repeat(1000));
  await goTo('Connections');
  await page.getByRole('searchbox').fill('onerror');
  await panel('Who is connected').getByRole('link', {name: SCRIPT}).first().click();

  await sees(page, 'Watching on all brokers');
  await sees(page, 'A filter holds it up');
  const track = page.getByRole('figure', {name: 'Produce'}).locator('.step', {hasText: 'FaultFilter'}).locator('.track');
  assert.ok((await track.locator('span').boundingBox()).width > (await track.boundingBox()).width / 2);
  await sees(row(panel('Who was watched'), SCRIPT), 'User:ANONYMOUS');
  await sees(panel('Its requests'), 'leave out the time for which a quota throttles');
  await look('client');

  await goTo('Requests');
  await sees(page.locator('.verdict'), 'FaultFilter');
  await sees(page.locator('[data-station=filters]'), 'waits');
  await look('requests-held');
  await node.shell('fault:unset');
  await node.shell('plugin:disable faults');
});

test('a user who may not describe the cluster watches nobody', async () => {
  const tab = await bobAt('#client/shop');
  await sees(panel('Where its time goes', tab), 'Your ACLs do not allow this.');
  const status = await tab.evaluate(async () =>
    (await fetch('../api/client/explain?arg=shop', {headers: {Authorization: 'Bearer ' + sessionStorage.getItem('gregor.session')}})).status);
  assert.equal(status, 403);
  await tab.close();
});
