// The listeners of all brokers. The node is alone, so the rows of other brokers are made from its own.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {PORTS} from '../node.js';
import {SCRIPT, apply, dialog, field, goTo, look, newTab, node, page, panel, press, row, sees} from '../tab.js';

const OF_ALL_BROKERS = /listener\/list\?arg=--cluster/;
const ABSENT = {protocol: null, address: null, advertised: null, processors: null, connections: null, source: null};

const command = () => dialog().locator('.shell').textContent();

test('a listener of the cluster is added, changed, reloaded and removed for all brokers', async () => {
  await goTo('Listeners');
  await press(page, 'Add a listener');
  assert.equal(await panel('Listeners of all brokers').count(), 0);
  assert.equal(await field('For').inputValue(), 'this node');
  await field('For').selectOption('all brokers');
  await sees(dialog(), 'Each broker replaces {host}');
  await field('Name').fill('SHARED');
  await field('Address').fill(`{host}:{${PORTS.added - 1}+node}`);
  await field('Protocol').selectOption('SSL');
  await apply(/change \d+/);
  const shared = row(panel('Listeners'), 'from the cluster');
  await sees(shared, `127.0.0.1:${PORTS.added}`);

  await press(shared, 'Change');
  await field('Key').fill('max.connections');
  await field('Value').fill('50');
  assert.equal(await command(), 'gregor shell listener:set SHARED max.connections=50 --cluster');
  await apply(/change \d+/);

  await goTo('Changes');
  await press(row(panel('What changed'), 'shared.max.connections').first(), 'Undo');
  await field('Skip').fill('7');
  await apply('--skip=7 must be another broker');

  await goTo('Cluster');
  await press(row(panel('Certificates'), 'SHARED').first(), 'Reload');
  await apply('broker=1 listener=SHARED new connections get');

  await goTo('Listeners');
  await press(shared, 'Remove');
  await apply(/change \d+/);
  await row(panel('Listeners'), 'SHARED').waitFor({state: 'detached'});
});

test('among 30 brokers, what is missing, waits, is unknown or differs is marked with its cause', async () => {
  const own = JSON.parse(await node.shell('listener:list --cluster -o json'));
  const odd = {
    2: {...ABSENT, state: 'missing'},
    3: {...ABSENT, state: 'missing'},
    4: {state: 'waiting', processors: 0, problem: SCRIPT},
    5: {processors: 16, differs: ['processors', 'num.network.threads']},
    6: {protocol: 'SSL', differs: ['protocol']},
  };
  const silent = {...ABSENT, state: 'unknown', problem: 'no reply'};
  const ids = Array.from({length: 30}, (_, i) => i + 1);
  const result = own.flatMap(one => ids.map(id => ({...one, node: id, ...(one.listener === 'SASL' && odd[id]), ...(id === 30 && silent)})));
  await page.route(OF_ALL_BROKERS, route => route.fulfill({json: {result, notes: []}}));
  await page.evaluate(() => dispatchEvent(new Event('changed')));

  const sasl = page.getByRole('group', {name: 'SASL'});
  await sees(sasl, 'open on 26 of 30');
  assert.deepEqual(await sasl.locator('.state:visible').allTextContents(), ['missing', 'missing', 'waiting', 'differs', 'differs', 'unknown']);
  assert.deepEqual(await page.locator('.finding').allTextContents(), [
    'Broker 30: no reply',
    'Brokers 2, 3: missing, so clients of this listener cannot reach the partitions that are led there',
    `Broker 4: ${SCRIPT}`,
    'Broker 5: 16 threads, while others have 2; a value of its own for num.network.threads',
    'Broker 6: SSL, while others speak SASL_PLAINTEXT',
  ]);
  await look('brokers');
  await press(page, 'Details');
  await sees(sasl, `127.0.0.1:${PORTS.sasl}`);

  await press(page, 'Add a listener');
  await sees(dialog(), 'Broker 30 did not answer');
  await field('Skip').fill('29, 30');
  assert.match(await command(), / --cluster --skip=29 --skip=30$/);
  await field('For').selectOption('this node');
  assert.doesNotMatch(await command(), /--cluster|--skip/);
  await press(dialog(), 'Close');
  await page.unroute(OF_ALL_BROKERS);
});

test('while the brokers are slow, the page shows this node, and does not ask them again', async () => {
  const tab = await newTab();
  const held = [];
  await tab.clock.install();
  await tab.route(OF_ALL_BROKERS, route => held.push(route));
  await tab.goto(await node.shell('console:open'));
  await tab.getByRole('link', {name: 'Listeners', exact: true}).click();
  await sees(panel('Listeners', tab), 'CONTROLLER');
  await Promise.all([tab.waitForResponse(/listener\/list\?$/), tab.clock.fastForward(30_000)]);
  assert.equal(held.length, 1);
  assert.ok(await tab.getByRole('button', {name: 'Add a listener'}).isDisabled());

  await held[0].fulfill({status: 422, json: {error: 'brokers cannot be asked'}});
  await sees(panel('Listeners of all brokers', tab), 'brokers cannot be asked');
  assert.ok(await tab.getByRole('button', {name: 'Add a listener'}).isEnabled());

  await Promise.all([tab.waitForRequest(OF_ALL_BROKERS), tab.clock.fastForward(30_000)]);
  await tab.clock.fastForward(60_000);
  await sees(panel('Listeners of all brokers', tab), 'the node does not answer');
  await tab.close();
});
