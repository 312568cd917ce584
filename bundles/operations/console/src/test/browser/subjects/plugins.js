// Deployed plugins, and the panels of one.

import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {copyFileSync, readdirSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {test} from 'node:test';
import {SCRIPT, apply, bobAt, clients, dialog, goTo, look, node, page, panel, press, row, sees} from '../tab.js';

function exampleJar(name) {
  return join(process.env.GREGOR_DIST, 'examples', `example-${name}.jar`);
}

function deployChecks() {
  const bundles = join(process.env.GREGOR_DIST, 'bundles');
  const jars = readdirSync(bundles, {recursive: true}).filter(file => /\/(api|engine)-.*jar$/.test(file)).map(file => join(bundles, file));
  const [classes, jar] = [join(node.home, 'checks'), join(node.home, 'checks.jar')];
  execFileSync('javac', ['-proc:none', '-cp', jars.join(':'), '-d', classes, 'plugin/Checks.java'], {stdio: 'pipe'});
  execFileSync('jar', ['--create', '--file', jar, '--manifest', 'plugin/MANIFEST.MF', 'plugin/checks.xml', '-C', classes, '.']);
  copyFileSync(jar, join(node.home, 'deploy/checks.jar'));
}

test('plugins are shown live, refused and on trial', async () => {
  await goTo('Plugins');
  copyFileSync(exampleJar('echo'), join(node.home, 'deploy/echo-0.1.0.jar'));
  copyFileSync(exampleJar('audit'), join(node.home, 'deploy/audit-0.1.0.jar'));
  writeFileSync(join(node.home, 'deploy/<img src=x onerror=alert(3)>.jar'), 'not a jar');
  await row(panel('Plugins'), 'io.gregor.example-echo').waitFor();
  await sees(page.locator('.version.broken'), '<img src=x onerror=alert(3)>.jar');

  const next = join(node.home, 'echo-0.2.0.jar');
  copyFileSync(exampleJar('echo'), next);
  writeFileSync(join(node.home, 'manifest'), 'Bundle-Version: 0.2.0\n');
  execFileSync('jar', ['--update', '--file', next, '--manifest', join(node.home, 'manifest')], {stdio: 'pipe'});
  await press(page, 'Try a jar');
  await dialog().getByLabel('File on the node').fill(next);
  await dialog().getByLabel('Share').fill('30%');
  await dialog().getByLabel('Latency limit').fill('1000x');
  await apply('on trial: ');
  await sees(page.locator('.version.trial'), '30 %');
  await sees(page.locator('.version.live'), '70 %');
  clients.echo();
  await sees(page.locator('.version.trial'), 'the previous version would need');
  await look('plugins');

  await press(page, 'Keep');
  await apply('kept: ');
  await sees(row(panel('Plugins'), 'io.gregor.example-echo'), '0.2.0');
  await goTo('Filters');
  await sees(panel('Request filters'), 'AuditFilter');
  await look('filters');
});

test('brokers that differ alike share a row, and a silent one is named once', async () => {
  const ofAllBrokers = /plugin\/list\?arg=--cluster/;
  const same = {name: 'Checked', record: '2.0.0', rollout: 'r', serves: '2.0.0', state: 'same', reason: null};
  const byHand = {serves: '1.0.0', state: 'by-hand', reason: SCRIPT};
  const result = [{}, byHand, byHand, {serves: null, state: 'unknown'}].map((odd, i) => ({...same, node: i + 1, ...odd}));
  await page.route(ofAllBrokers, route => route.fulfill({json: {result, notes: ['broker=4 cannot be asked: no reply']}}));
  await goTo('Plugins');
  await goTo('Deployed');
  const differences = panel('Where brokers differ');
  await sees(row(differences, '2, 3'), SCRIPT);
  await sees(differences, 'broker=4 cannot be asked');
  assert.equal(await differences.locator('tbody tr').count(), 1);
  await page.unroute(ofAllBrokers);
});

test('the panels of a plugin appear, draw its numbers, keep its markup as text, and go with it', async () => {
  const markup = '<img src=x onerror=alert(5)>';
  const checks = panel(`Checks ${markup}`);
  deployChecks();
  await goTo(`Checks ${markup}`);
  await sees(checks, `note ${markup}`);
  await sees(checks.locator('.legend.line1'), /^[1-9].*\/s$/);
  await sees(panel('Plan').locator('dt'), markup);
  await sees(panel('Plan'), '8 MB');
  const widths = await panel('Plan').locator('.bar span').evaluateAll(bars => bars.map(bar => bar.style.width));
  assert.deepEqual(widths, ['100%', '62.5%', '25%', '62.5%']);

  await press(checks, 'Set');
  await sees(dialog(), `help ${markup}`);
  await dialog().getByLabel('CLIENT').fill(SCRIPT);
  await dialog().getByLabel('--mode').fill('reject');
  await press(dialog(), 'Dry run');
  await sees(dialog().getByRole('table'), SCRIPT);
  await look('panel-form');
  assert.doesNotMatch(await node.shell('check:list'), /script/);
  await apply(`is set: ${SCRIPT}`);
  await sees(row(checks, SCRIPT), 'reject');
  await look('panels');

  const bob = await bobAt('#plugins/panels/check');
  await sees(panel('Plan', bob), 'User:bob');
  assert.doesNotMatch(await bob.locator('main').textContent(), /Checks|orders/);
  await bob.close();

  await node.shell('plugin:remove com.example.checks');
  await checks.waitFor({state: 'detached'});
});
