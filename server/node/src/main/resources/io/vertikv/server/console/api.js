// Requests to the node. All paths are relative, so that the console works below any path of a proxy.
import { useEffect, useState } from './preact.js';

const POLL_MILLIS = 2000;
const READ_MILLIS_MAX = 10000;
const CHANGE_MILLIS_MAX = 60000;

// Only in memory: other pages of a proxy's origin could read the browser's storage.
let authorization = null;

export function setCredentials(user, password) {
  const bytes = new TextEncoder().encode(`${user}:${password}`);
  authorization = `Basic ${btoa(String.fromCharCode(...bytes))}`;
}

export function forgetCredentials() {
  authorization = null;
}

/** The status is 0 if the node has not answered. */
class Refusal extends Error {
  constructor(status, body) {
    super(sentence(typeof body === 'string' ? body.trim() : body.error ?? body.question));
    this.status = status;
    this.question = body.question;
  }
}

export function sentence(text) {
  return text.charAt(0).toUpperCase() + text.slice(1) + (/[.!?]$/.test(text) ? '' : '.');
}

async function request(method, path, body) {
  const headers = { 'X-VertiKV-Console': '1' };
  if (authorization) headers.Authorization = authorization;
  if (body) headers['Content-Type'] = 'application/json';
  const signal = AbortSignal.timeout(method === 'GET' ? READ_MILLIS_MAX : CHANGE_MILLIS_MAX);
  let response, answer;
  try {
    response = await fetch(path, { method, headers, signal, body: body && JSON.stringify(body) });
    answer = await (response.headers.get('content-type') === 'application/json' ? response.json() : response.text());
  } catch {
    throw new Refusal(0, `The node does not answer.${method === 'GET' ? '' : ' The request may or may not have taken effect.'}`);
  }
  if (response.ok) return answer;
  // A proxy's error page is HTML, which says no more than its status.
  const isPage = response.headers.get('content-type')?.startsWith('text/html') || answer === '';
  throw new Refusal(response.status, isPage ? `The proxy has answered with status ${response.status}` : answer);
}

export const get = path => request('GET', path);

export function query(parameters) {
  return new URLSearchParams(Object.entries(parameters).filter(([, value]) => value !== '' && value != null)).toString();
}

/** Changes something in placement, and makes the open page show the result. */
export async function changePlacement(page, parameters) {
  const answer = await request('POST', `../placement/${page}?${query(parameters)}`);
  dispatchEvent(new Event('refresh'));
  return answer;
}

/** Runs lines of commands as the user; see CommandPage. */
export const runCommands = (db, commands, confirmed = false) => request('POST', 'api/command', { db, commands, confirmed });

/** The replies, if all have arrived. They may be errors. */
export async function replies(db, commands) {
  const answer = await runCommands(db, commands);
  if (answer.stopped) throw new Error(`${answer.replies[0]?.error ?? ''} ${answer.stopped}`.trim());
  return answer.replies;
}

export function checked(reply) {
  if (reply?.error) throw new Error(reply.error);
  return reply;
}

/** The text of a reply that is no array. */
export const word = reply => reply?.status ?? reply?.integer ?? reply ?? 'none';

export const pairs = flat => flat.filter((_, index) => index % 2 === 0).map((first, index) => [first, flat[2 * index + 1]]);

/** Makes one argument of escaped text. A backslash that begins no escape stands for itself. */
export function quoted(text) {
  return `"${text.replace(/\\(?:x[0-9a-fA-F]{2}|[\\nrt])|["\\]/g, found => (found.length > 1 ? found : `\\${found}`))}"`;
}

/** Asks for a page again and again while the tab is visible. After an error the last data stays, with the time of its arrival. */
export function usePoll(path) {
  const [state, setState] = useState({});
  useEffect(() => {
    let timer, running = false, ended = false;
    async function poll() {
      if (running || document.hidden) return;
      clearTimeout(timer);
      running = true;
      try {
        const data = await get(path);
        if (!ended) setState({ data, path, at: Date.now() });
      } catch (error) {
        // The password has changed, or the user is gone.
        if (error.status === 401) location.reload();
        if (!ended) setState(last => (last.path === path ? { ...last, error } : { error }));
      }
      running = false;
      if (!ended) timer = setTimeout(poll, POLL_MILLIS);
    }
    if (path) poll();
    const listening = new AbortController();
    if (path) for (const event of ['refresh', 'visibilitychange']) addEventListener(event, poll, { signal: listening.signal });
    return () => {
      ended = true;
      clearTimeout(timer);
      listening.abort();
    };
  }, [path]);
  return state;
}
