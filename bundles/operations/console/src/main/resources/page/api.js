// Calls the node. The key of the session is in sessionStorage, which belongs to one origin and one tab.

const KEY = 'gregor.session';

/** The longest command that only reads waits 20 s for its turn, and then reads for 30 s. A rollout may take much longer. */
const LIMITS_MS = {GET: 60_000, POST: 1_800_000, DELETE: 10_000};

/** The user, the node's id and roles, and the allowed commands; undefined before a login. */
export let session;

/** Returns the JSON of a response and its length, or throws the node's reason, with the whole response as its cause. */
export async function request(method, path, body, limitMs = LIMITS_MS[method]) {
  const key = sessionStorage.getItem(KEY);
  const unanswered = () => Promise.reject(new Error('the node does not answer', {cause: {isUnanswered: true}}));
  const response = await fetch('../api/' + path, {
    method,
    headers: {...(key && {Authorization: 'Bearer ' + key}), ...(body && {'Content-Type': 'application/json'})},
    body: body && JSON.stringify(body),
    signal: AbortSignal.timeout(limitMs),
  }).catch(unanswered);
  const text = await response.text().catch(unanswered);
  const json = response.headers.get('Content-Type') === 'application/json' ? JSON.parse(text) : {error: text};
  if (response.status === 401 && session) forget('Your session has ended. Log in again.');
  if (!response.ok) throw new Error(json.error, {cause: json});
  return {...json, length: text.length};
}

function forget(reason) {
  sessionStorage.removeItem(KEY);
  session = undefined;
  dispatchEvent(new CustomEvent('loggedout', {detail: reason}));
}

/** Takes {token} or {user, password}. */
export async function logIn(proof) {
  session = await request('POST', 'session', proof);
  sessionStorage.setItem(KEY, session.key);
}

/** Continues the session of this tab, if it has one. */
export async function resume() {
  if (sessionStorage.getItem(KEY)) session = await request('GET', 'session').catch(() => undefined);
}

/** Returns the session with the commands and panels of this moment, which change with the plugins. */
export const refresh = async () => Object.assign(session ?? {}, await request('GET', 'session'));

export const logOut = () => request('DELETE', 'session').catch(() => {}).then(() => forget());

export const may = command => session.commands.includes(command);

const pathOf = command => command.replace(':', '/');

/** The words of a command. A value that begins with a dash goes behind `--`, so that the shell does not read it as an option. */
export const wordsFor = (command, values, ...options) =>
  (values.some(value => /^\p{Pd}/u.test(value)) ? [command, ...options, '--', ...values] : [command, ...values, ...options]);

/** Runs a command that inspects. */
export const read = ([command, ...words]) =>
  request('GET', `${pathOf(command)}?${new URLSearchParams(words.map(word => ['arg', word]))}`);

/** Like `read`, for a source that is asked again and again, and whose user may gain or lose the right meanwhile. */
export const readIfAllowed = async words => (may(words[0]) ? {denied: false, ...await read(words)} : {denied: true, result: undefined});

/** Runs a command that changes something. */
export const change = ([command, ...words]) => request('POST', pathOf(command), {arguments: words});
