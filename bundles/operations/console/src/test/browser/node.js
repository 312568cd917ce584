// A node of the distribution in a temporary home, with an authorizer, a SASL listener and a certificate that ends soon.

import {execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import {mkdtempSync, openSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {connect} from 'node:net';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {text} from 'node:stream/consumers';
import {setTimeout as pause} from 'node:timers/promises';

export const LIMIT_MS = Number(process.env.CONSOLE_LIMIT_MS ?? 240_000);

/** Below the ephemeral range. */
const FIRST_PORT = Number(process.env.FIRST_PORT ?? 20_000 + Math.floor(Math.random() * 10_000));

const portsFrom = first => Object.fromEntries(
  ['plaintext', 'controller', 'sasl', 'tls', 'http', 'added', 'foreign'].map((name, i) => [name, first + i]));

export const PORTS = portsFrom(FIRST_PORT);
export const OTHER_PORTS = portsFrom(FIRST_PORT + 10);

export async function until(what, condition) {
  for (const endMs = Date.now() + LIMIT_MS; Date.now() < endMs; await pause(200)) {
    if (await condition()) return;
  }
  throw new Error(`waited in vain until ${what}`);
}

function keyStore(home) {
  const file = join(home, 'node.pem');
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 12 -subj /CN=broker1.example.com -keyout -';
  writeFileSync(file, execFileSync('openssl', request.split(' '), {stdio: 'pipe'}), {mode: 0o600});
  return file;
}

export async function startNode(ports, javaOptions = '') {
  const home = mkdtempSync(join(tmpdir(), 'gregor-'));
  const origin = `http://127.0.0.1:${ports.http}`;
  const settings = [
    `listeners=${['plaintext', 'sasl', 'tls', 'controller'].map(name => `${name.toUpperCase()}://127.0.0.1:${ports[name]}`)}`,
    'listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL:SASL_PLAINTEXT,TLS:SSL,CONTROLLER:PLAINTEXT',
    `gregor.http.listeners=${origin}`,
    'num.network.threads=2',
    'offsets.topic.num.partitions=2',
    'group.initial.rebalance.delay.ms=0',
    'ssl.keystore.type=PEM',
    `ssl.keystore.location=${keyStore(home)}`,
    'sasl.enabled.mechanisms=PLAIN',
    'listener.name.sasl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_bob="bob-secret";',
    'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'super.users=User:ANONYMOUS',
  ];
  const dist = process.env.GREGOR_DIST;
  const log = join(home, 'console.log');
  const output = openSync(log, 'w');
  const child = spawn(join(dist, 'bin/gregor'),
    ['start', join(dist, 'config/server.properties'), '--home', home, ...settings.flatMap(one => ['--override', one])],
    {stdio: ['ignore', output, output], env: {...process.env, GREGOR_OPTS: javaOptions}});
  const exited = once(child, 'exit');
  process.on('exit', () => child.kill('SIGKILL'));
  await until('the node is ready', () => {
    if (child.exitCode !== null) throw new Error(readFileSync(log, 'utf8'));
    return readFileSync(log, 'utf8').includes('Gregor is ready');
  });
  return {
    home,
    origin,
    pid: child.pid,
    /** Runs a command line over the shell's socket. */
    async shell(line) {
      const [output, status] = (await text(connect(join(home, 'run/gregor.sock')).end(line))).split('\0');
      if (Number(status) !== 0) throw new Error(`${line}: ${output}`);
      return output.trim();
    },
    async stop() {
      child.kill('SIGKILL');
      await exited;
      rmSync(home, {recursive: true, force: true});
    },
  };
}
