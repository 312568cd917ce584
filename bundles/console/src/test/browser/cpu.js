// Prints the CPU of a node with 500 idle connections: without a viewer, with each page open, and without again. Linux.

import {readdirSync, readFileSync} from 'node:fs';
import {setTimeout as pause} from 'node:timers/promises';
import {launch} from './browser.js';
import {Clients} from './clients.js';
import {PORTS, startNode} from './node.js';

const MEASURED_MS = 60_000;
const SETTLING_MS = 20_000;
const TICK_MS = 10;

const node = await startNode();
const clients = new Clients();
await clients.open(PORTS.plaintext, 500);

function cpuMs(stat) {
  const fields = readFileSync(stat, 'utf8').split(') ').at(-1).split(' ');
  return (Number(fields[11]) + Number(fields[12])) * TICK_MS;
}

/** The JIT works off its backlog for minutes after a start, so its share is shown apart. */
function compilerMs() {
  const tasks = `/proc/${node.pid}/task`;
  const ms = task => (/^C[12] Compiler/.test(readFileSync(`${tasks}/${task}/comm`, 'utf8')) ? cpuMs(`${tasks}/${task}/stat`) : 0);
  return readdirSync(tasks).reduce((sum, task) => sum + ms(task), 0);
}

async function measure(name) {
  const read = () => [cpuMs(`/proc/${node.pid}/stat`), compilerMs()];
  await pause(SETTLING_MS);
  const before = read();
  await pause(MEASURED_MS);
  const [all, compiler] = read().map((ms, i) => ((100 * (ms - before[i])) / MEASURED_MS).toFixed(2));
  console.log(`${name.padEnd(12)} ${all} % of a core, of which the JIT ${compiler} %`);
}

await pause(2 * SETTLING_MS);
await measure('no viewer');
const browser = await launch();
const page = await browser.newPage({reducedMotion: 'reduce'});
await page.goto(await node.shell('console:open'));
for (const name of ['Requests', 'Connections', 'Changes', 'Plugins', 'Cluster']) {
  await page.getByRole('link', {name, exact: true}).click();
  await measure(name);
}
await browser.close();
await measure('no viewer');
clients.close();
await node.stop();
