// Each page in Chromium, against one node with 500 connections. The tests run in order, and share one tab.

import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {copyFileSync, readdirSync, writeFileSync} from 'node:fs';
import {createServer} from 'node:http';
import {join} from 'node:path';
import {after, afterEach, before, test} from 'node:test';
import {launch} from './browser.js';
import {Clients} from './clients.js';
import {LIMIT_MS, PORTS, startNode, until} from './node.js';

const SCRIPT = '<script>alert(1)</script><img src=x onerror=alert(2)>';
const WIDE = {width: 1280, height: 800};
const PHONE = {width: 375, height: 740};

const clients = new Clients();
const faults = [];
let node, browser, page;

before(async () => {
  [node, browser] = await Promise.all([startNode(PORTS, '-XX:TieredStopAtLevel=1'), launch()]);
  page = await newTab();
  await clients.open(PORTS.plaintext, 500);
  clients.keepBusy();
});

afterEach(() => assert.deepEqual(faults.splice(0), []));

after(async () => {
  clients.close();
  await Promise.all([browser?.close(), node?.stop()]);
});

async function newTab() {
  const tab = await browser.newPage({viewport: WIDE, reducedMotion: 'reduce'});
  tab.setDefaultTimeout(LIMIT_MS);
  tab.on('pageerror', error => faults.push(error.stack));
  tab.on('dialog', dialog => faults.push('a script ran') && dialog.dismiss());
  tab.on('console', message => message.type() === 'error' && !message.text().includes('status of 4') && faults.push(message.text()));
  tab.on('request', request => request.url().startsWith('http://127.0.0.1:') || faults.push(`fetched ${request.url()}`));
  return tab;
}

const panel = (title, tab = page) => tab.getByRole('region', {name: title, exact: true});
const sees = (scope, text) => scope.getByText(text).first().waitFor();
const press = (scope, name) => scope.getByRole('button', {name, exact: true}).click();
const dialog = () => page.getByRole('dialog');
const goTo = name => page.getByRole('link', {name, exact: true}).click();

async function apply(message) {
  await press(dialog(), 'Apply');
  await sees(dialog(), message);
  await press(dialog(), 'Close');
}

/** Checks that the page fits a phone, and saves it in light, dark and narrow if screenshots are wanted. */
async function look(name, tab = page) {
  const folder = process.env.CONSOLE_SCREENSHOTS;
  const save = kind => folder && tab.screenshot({path: join(folder, `${name}-${kind}.png`), fullPage: true, clip: {x: 0, y: 0, width: 1280, height: 1500}});
  await tab.waitForFunction(() => !document.body.textContent.includes('Asking the node'));
  await save('light');
  await tab.emulateMedia({colorScheme: 'dark'});
  await save('dark');
  await tab.emulateMedia({colorScheme: 'light'});
  await tab.setViewportSize(PHONE);
  await tab.evaluate(() => new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(drawn))));
  await save('phone');
  const width = await tab.evaluate(() => document.documentElement.scrollWidth);
  await tab.setViewportSize(WIDE);
  assert.equal(width, PHONE.width, `the width of ${name} on a phone`);
}

function kcat(input, ...words) {
  execFileSync('kcat', ['-q', '-b', `127.0.0.1:${PORTS.plaintext}`, ...words], {input, timeout: LIMIT_MS});
}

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

test('a stranger sees only that the node is well', async () => {
  await page.goto(`${node.origin}/console`);
  await sees(page, 'The node is ready');
  assert.equal(await page.getByRole('link').count(), 0);
  await look('login');
});

test('the address of console:open lets one tab in, once', async () => {
  const address = await node.shell('console:open');
  await page.goto(address);
  await sees(page, 'The way of a request');
  assert.doesNotMatch(page.url(), /token/);
  await page.reload();
  await sees(page, 'The way of a request');
  assert.deepEqual(await page.context().cookies(), []);

  const second = await newTab();
  await second.goto(address);
  await sees(second, 'this token is used up');
  await second.close();
});

test('the picture moves, and is widest where the traffic is', async () => {
  await page.locator('[data-station=clients]').getByText('500', {exact: true}).waitFor();
  await sees(page.locator('.verdict h2'), /requests up|slowly|quiet/);
  const ribbon = name => page.locator(`[data-key="clients to listener ${name}"]`);
  const width = name => ribbon(name).locator('.band').evaluate(band => parseFloat(band.style.strokeWidth));
  assert.ok(await width('PLAINTEXT') > 3 * await width('TLS'));
  assert.equal(await ribbon('TLS').locator('.dots').count(), 0);

  await page.emulateMedia({reducedMotion: 'no-preference'});
  assert.equal(await ribbon('PLAINTEXT').locator('.dots').evaluate(dots => dots.getAnimations()[0].playState), 'running');
  await page.emulateMedia({reducedMotion: 'reduce'});

  await goTo('controller');
  await page.locator('[data-station="listener CONTROLLER"]').waitFor();
});

test('500 connections move to new threads, none drops, and the change is undone', async () => {
  const isSpreadOver = async threads => {
    const counts = (await page.locator('.lanes .count').allTextContents()).map(Number);
    return counts.length === threads && counts.every(count => count > 0) && counts.reduce((a, b) => a + b) === 500;
  };
  await page.keyboard.press('3');
  await until('two threads are drawn', () => isSpreadOver(2));
  const dotKeys = () => page.locator('.lanes circle').evaluateAll(dots => dots.map(dot => dot.dataset.key));
  const earlier = new Set(await dotKeys());

  await press(page, 'Network threads');
  await dialog().getByLabel('Threads').fill('4');
  await sees(dialog(), 'gregor shell processors:set 4');
  await page.keyboard.press('Enter');
  await sees(dialog(), 'nothing was changed');
  assert.ok(await isSpreadOver(2));
  await press(dialog(), 'Apply');
  await until('four threads are drawn', () => isSpreadOver(4));
  await page.locator('.mark').first().waitFor();
  assert.ok((await dotKeys()).filter(key => key && earlier.has(key)).length > 400, 'dots move');
  await sees(page.locator('#tally'), '500 open, 0 closed');
  await look('change');
  await press(dialog(), 'Close');

  await sees(panel('What changed'), 'console · node');
  await press(panel('What changed'), 'Undo');
  await apply('change 2 applied');
  await until('two threads are drawn again', () => isSpreadOver(2));
  assert.equal(clients.dropped, 0);
});

test('a listener is added, a refusal is shown, and a value with a script stays text', async () => {
  await press(page, 'Add a listener');
  await dialog().getByLabel('Name').fill('EXTERNAL');
  await dialog().getByLabel('Address').fill(`127.0.0.1:${PORTS.http}`);
  await press(dialog(), 'Dry run');
  await sees(dialog(), 'refused, nothing was changed');
  await dialog().getByLabel('Address').fill(`127.0.0.1:${PORTS.added}`);
  await apply(/change \d+ applied/);
  await clients.open(PORTS.added, 40);
  await sees(panel('Listeners'), 'EXTERNAL');

  await press(page, 'Set a value');
  const key = 'shop.<script>alert(4)</script>'; // the value of a plugin's key is hidden once it is stored
  await dialog().getByLabel('Key').fill(key);
  await dialog().getByLabel('Value').fill(SCRIPT);
  await sees(dialog(), `config:set '${key}=${SCRIPT}'`);
  await apply(/change \d+ is stored, but has no effect/);
  await sees(panel('What changed'), key);
  assert.equal(await page.locator('main script, main img').count(), 0);
  await look('changes');
});

test('connections are counted, sorted, filtered and killed', async () => {
  await goTo('Connections');
  await sees(page.locator('#connection-count'), /^54\d connections/);
  await look('connections');
  await press(page, 'Client');
  await press(page, 'Client');
  assert.equal(await page.locator('tbody td').first().textContent(), 'librdkafka 2.12.1');

  const victim = clients.sockets[3];
  await page.keyboard.press('/');
  await page.keyboard.type(`kafkajs ${PORTS.plaintext}-127.0.0.1:${victim.localPort}-`);
  await sees(page.locator('#connection-count'), /^1 of/);
  await press(page, 'Kill');
  await apply(' closed');
  await until('the client notices', () => victim.destroyed);
  assert.equal(clients.dropped, 1);
});

test('plugins are shown live, refused and on trial', async () => {
  await goTo('Plugins');
  copyFileSync(exampleJar('echo'), join(node.home, 'deploy/echo-0.1.0.jar'));
  copyFileSync(exampleJar('audit'), join(node.home, 'deploy/audit-0.1.0.jar'));
  writeFileSync(join(node.home, 'deploy/<img src=x onerror=alert(3)>.jar'), 'not a jar');
  await page.locator('[data-key="io.gregor.example-echo"] .version.live').waitFor();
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
  await sees(page.locator('.version.live'), '0.2.0');
});

test('the panels of a plugin appear, draw its numbers, keep its markup as text, and go with it', async () => {
  const markup = '<img src=x onerror=alert(5)>';
  const checks = panel(`Checks ${markup}`);
  deployChecks();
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
  await sees(checks.getByRole('row').filter({hasText: SCRIPT}), 'reject');
  await look('panels');
  assert.equal(await page.locator(':is(main, dialog) :is(script, img, [onclick])').count(), 0);

  const bob = await newTab();
  await bob.goto(`${node.origin}/console/#plugins`);
  await bob.getByLabel('User').fill('bob');
  await bob.getByLabel('Password').fill('bob-secret');
  await bob.keyboard.press('Enter');
  await sees(panel('Plan', bob), 'User:bob');
  assert.doesNotMatch(await bob.locator('main').textContent(), /Checks|orders/);
  await bob.close();

  await node.shell('plugin:remove com.example.checks');
  await checks.waitFor({state: 'detached'});
});

test('the cluster shows its node, a group with lag and a script as its name, and a certificate that ends', async () => {
  kcat('1\n2\n', '-P', '-t', 'orders');
  for (const group of ['billing', SCRIPT]) kcat('', '-G', group, '-X', 'auto.offset.reset=earliest', '-e', 'orders');
  kcat('3\n4\n5\n', '-P', '-t', 'orders');

  await goTo('Cluster');
  await sees(panel('Nodes'), 'Node 1');
  await sees(panel('Replicas behind'), 'No replica has fallen behind.');
  await sees(panel('Groups').getByRole('row').filter({hasText: SCRIPT}), /^3$/);
  await sees(panel('Topics'), 'orders');
  await sees(panel('Certificates'), 'in 11 d');
  await sees(panel('Disks'), 'online');
  await look('cluster');
  assert.equal(await page.locator('main script, main img').count(), 0);
});

test('a contract is enabled, names the client that breaks it, and rejects until that is undone', async () => {
  await goTo('Plugins');
  await press(panel('In the box').getByRole('row').filter({hasText: 'contracts'}), 'Enable');
  await apply('rolled out');
  await press(panel('Contracts'), 'Set');
  await dialog().getByLabel('TOPIC', {exact: true}).fill('orders');
  await dialog().getByLabel('--rule').fill('value.amount > 0');
  await apply('mode=observe');
  kcat('{"amount":12.5,"card":"4111"}\n'.repeat(5), '-P', '-t', 'orders', '-X', 'client.id=shop');
  kcat('{"amount":-1}\n', '-P', '-t', 'orders', '-X', `client.id=${SCRIPT}`);
  await sees(panel('Who breaks contracts').getByRole('row').filter({hasText: SCRIPT}), 'field=value.amount rule=value.amount > 0');
  await look('contracts');

  await node.shell('contract:set orders --mode reject');
  assert.throws(() => kcat('{"amount":-2}\n', '-P', '-t', 'orders'), {status: 1});
  await goTo('Changes');
  await press(panel('What changed').getByRole('row').filter({hasText: 'observe → reject'}), 'Undo');
  await apply('topic=orders changed');
  kcat('{"amount":-3}\n', '-P', '-t', 'orders');
});

test('a topic shows new records, masked, with their markup as text, and takes a setting', async () => {
  await node.shell('plugin:enable transforms');
  await node.shell('transform:set orders cards --mask card');
  await goTo('Topics');
  await sees(panel('Topics'), 'transforms-read');
  await look('topics');
  await goTo('orders');
  await sees(panel('Newest records'), '"card":"***"');
  kcat(JSON.stringify({amount: 1, note: SCRIPT}) + '\n', '-P', '-t', 'orders', '-k', SCRIPT, '-H', `<b>=${SCRIPT}`);
  await sees(panel('Newest records'), `"note":"${SCRIPT}"`);
  await press(panel('Settings'), 'Set a value');
  await dialog().getByLabel('Key').fill('retention.ms');
  await dialog().getByLabel('Value').fill('86400000');
  await apply('topic=orders changed');
  await sees(panel('Settings'), '86400000');
  await look('topic');
  assert.equal(await page.locator('main script, main img').count(), 0);
  assert.equal(await page.getByText('4111').count(), 0);
});

test('a search finds a record by markup and by a field, turns pages, and does not find a masked value', async () => {
  await node.shell('topic:create searched');
  await node.shell('transform:set searched cards --mask card');
  const values = Array.from({length: 45}, (_, id) => JSON.stringify({id, card: '4111', note: id === 30 ? SCRIPT : 'plain'}));
  kcat(values.join('\n') + '\n', '-P', '-t', 'searched');
  await goTo('Topics');
  await goTo('searched');
  const search = panel('Search');
  const find = async (text, condition) => {
    await search.getByLabel('Text').fill(text);
    await search.getByLabel('Condition').fill(condition);
    await press(search, 'Search');
  };
  const firstOffset = search.locator('[data-title=Offset]').first();

  await find('', '');
  await press(search, 'Next');
  await sees(firstOffset, /^20$/);
  await press(search, 'Previous');
  await sees(firstOffset, /^0$/);
  await find('4111', '');
  await sees(search, 'No record fits.');
  await sees(search, 'filters=transforms-read');
  await find(SCRIPT, 'value.id > 10');
  await sees(firstOffset, /^30$/);
  await sees(search, '100 % · 45 records searched');
  await look('search');
  assert.equal(await page.locator('main script, main img').count(), 0);
});

test('a group with markup as its name shows its lag, and is reset after a dry run', async () => {
  await goTo('Groups');
  await look('groups');
  await goTo(SCRIPT);
  await sees(panel('Members'), 'It has no member.');
  await press(panel('Lag'), 'Reset offsets');
  await dialog().getByLabel('To', {exact: true}).fill('latest');
  await press(dialog(), 'Dry run');
  await sees(dialog(), '2 → 13');
  await sees(panel('Lag').locator('[data-title=Lag]'), /^11$/);
  await look('group');
  await apply('are reset');
  await sees(panel('Lag').locator('[data-title=Lag]'), /^0$/);
  assert.equal(await page.locator('main script, main img').count(), 0);
});

test('guard rails show who costs what, and whom they would hit', async () => {
  await node.shell('plugin:disable contracts --force');
  await node.shell('plugin:enable guardrails');
  await goTo('Plugins');
  await press(panel('Guard rails'), 'Observe');
  await apply('changed on all nodes');
  kcat('1\n', '-P', '-t', 'clicks', '-X', 'acks=1', '-X', 'client.id=<i>careless</i>');
  await sees(panel('Whom the guard rails hit').getByRole('row').filter({hasText: '<i>careless</i>'}), 'acks=1');
  await sees(panel('Who costs what'), '<i>careless</i>');
  await look('guardrails');
  await node.shell('plugin:disable guardrails');
});

test('the curves have the history of the node, with a mark for each change', async () => {
  await goTo('Requests');
  await page.locator('.mark[title*="num.network.threads"]').first().waitFor();
  await sees(page.locator('.verdict h2'), /requests up|slowly|quiet/);
  await look('requests');
});

test('a fault shows with its hits, and a button ends it', async () => {
  await node.shell('plugin:enable faults');
  await goTo('Plugins');
  await node.shell('fault:set slow delay=100ms --api Produce --topic clicks --times 7');
  kcat('1\n', '-P', '-t', 'clicks');
  await sees(panel('Faults').getByRole('row').filter({hasText: 'delay=100ms'}), 'topic=clicks');
  await look('faults');
  await press(panel('Faults'), 'Unset');
  await apply('changed on all nodes');
  await node.shell('plugin:disable faults');
});

test('balance draws the brokers, and its button gives an order', async () => {
  await node.shell('plugin:enable balance');
  await sees(panel('Balance'), 'as even as it can be');
  await press(panel('Balance'), 'Balance');
  await apply('ordered');
  await sees(panel('Moves'), 'balance done');
  await look('balance');
  await node.shell('plugin:disable balance');
  await goTo('Requests');
});

test('a user without ACLs logs in, sees no node and gets no button', async () => {
  const tab = await newTab();
  await tab.goto(`${node.origin}/console/#cluster`);
  await tab.getByLabel('User').fill('bob');
  await tab.getByLabel('Password').fill('wrong');
  await tab.keyboard.press('Enter');
  await sees(tab, 'wrong user name or password');
  await tab.getByLabel('Password').fill('bob-secret');
  await tab.keyboard.press('Enter');

  await sees(panel('Nodes', tab), 'Your ACLs do not allow this.');
  await sees(panel('Topics', tab), 'There is no topic.');
  await tab.getByRole('link', {name: 'Changes'}).click();
  await sees(panel('What changed', tab), 'Your ACLs do not allow this.');
  assert.equal(await tab.locator('main button').count(), 0);
  await press(tab, 'Log out');
  await sees(tab, 'The node is ready');
  await tab.close();
});

test('a page on another port can neither read, nor use a token, nor frame the console', async () => {
  const foreign = createServer((request, response) => response.setHeader('Content-Type', 'text/html').end('<p>foreign'));
  await new Promise(listening => foreign.listen(PORTS.foreign, '127.0.0.1', listening).unref());
  const token = (await node.shell('console:open')).split('token=')[1];
  const tab = await browser.newPage();
  await tab.goto(`http://127.0.0.1:${PORTS.foreign}/`);

  const read = await tab.evaluate(async ([origin, body]) => {
    await fetch(`${origin}/api/session`, {method: 'POST', mode: 'no-cors', body}).catch(() => {});
    const frame = Object.assign(document.createElement('iframe'), {src: `${origin}/console/`});
    await new Promise(loaded => (document.body.appendChild(frame).onload = loaded));
    return fetch(`${origin}/api/status`).then(() => 'read', () => 'refused');
  }, [node.origin, JSON.stringify({token})]);

  assert.equal(read, 'refused');
  assert.equal(await tab.frames()[1].locator('#page').count(), 0);
  await tab.goto(`${node.origin}/console/#token=${token}`);
  await sees(tab, 'The way of a request');
  await tab.close();
});

test('a node that stops answering is said to', async () => {
  await node.stop();
  await sees(page, 'the node does not answer');
  await page.close();
  faults.splice(0, faults.length, ...faults.filter(fault => !fault.includes('net::ERR')));
});
