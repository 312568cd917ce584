// The panels of the other plugins that come with Gregor.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {apply, goTo, kcat, look, node, page, panel, press, row, sees} from '../tab.js';

test('guard rails show who costs what, and whom they would hit', async () => {
  await node.shell('plugin:disable contracts --force');
  await node.shell('plugin:enable guardrails');
  await goTo('Plugins');
  await goTo('Guard rails');
  await press(panel('Guard rails'), 'Observe');
  await apply('changed on all nodes');
  kcat('1\n', '-P', '-t', 'clicks', '-X', 'acks=1', '-X', 'client.id=<i>careless</i>');
  await sees(row(panel('Whom the guard rails hit'), '<i>careless</i>'), 'acks=1');
  await look('guardrails');
  await goTo('Connections');
  const link = panel('Who costs what').getByRole('link', {name: '<i>careless</i>'});
  assert.equal(await link.getAttribute('href'), '#client/%3Ci%3Ecareless%3C%2Fi%3E');
  await look('costs');
  await node.shell('plugin:disable guardrails');
});

test('a fault shows with its hits, and a button ends it', async () => {
  await node.shell('plugin:enable faults');
  await goTo('Plugins');
  await goTo('Faults');
  await node.shell('fault:set slow delay=100ms --api Produce --topic clicks --times 7');
  kcat('1\n', '-P', '-t', 'clicks');
  await sees(row(panel('Faults'), 'delay=100ms'), 'topic=clicks');
  await look('faults');
  await press(panel('Faults'), 'Unset');
  await apply('changed on all nodes');
  await node.shell('plugin:disable faults');
});

test('balance draws the brokers, and its button gives an order', async () => {
  await node.shell('plugin:enable balance');
  await goTo('Plugins');
  await page.locator('[href="#plugins/panels/balance"]').click();
  await sees(panel('Balance'), 'as even as it can be');
  await press(panel('Balance'), 'Balance');
  await apply('ordered');
  await sees(panel('Moves'), 'balance done');
  await look('balance');
  await node.shell('plugin:disable balance');
});
