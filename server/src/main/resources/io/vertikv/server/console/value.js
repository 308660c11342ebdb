// One key's value, a page at a time.
import { html, useEffect, useState } from './preact.js';
import { quoted, replies } from './api.js';
import { ask } from './dialog.js';
import { bytes, duration, plural } from './format.js';
import { Card, Empty, Notice, Table } from './parts.js';

const PAGE_ROWS = 100;
const PAGE_BYTES = 64 * 1024;

const pairs = flat => flat.filter((_, index) => index % 2 === 0).map((first, index) => [first, flat[2 * index + 1]]);
const scanned = (cursor, rows) => ({ rows, next: cursor === '0' ? null : cursor });
const ranged = (at, step, length, rows) => ({ rows, next: at + step < length ? at + step : null });

/** For each type: the command for its length, the command for the page at a position, and how to read that page's reply. */
const TYPES = {
  string: { length: 'STRLEN', page: (key, at) => `GETRANGE ${key} ${at} ${at + PAGE_BYTES - 1}`,
    read: (text, at, length) => ranged(at, PAGE_BYTES, length, [[text]]) },
  hash: { length: 'HLEN', unit: 'field', titles: ['Field', 'Value'], page: (key, at) => `HSCAN ${key} ${at} COUNT ${PAGE_ROWS}`,
    read: ([cursor, flat]) => scanned(cursor, pairs(flat)) },
  set: { length: 'SCARD', unit: 'member', titles: ['Member'], page: (key, at) => `SSCAN ${key} ${at} COUNT ${PAGE_ROWS}`,
    read: ([cursor, members]) => scanned(cursor, members.map(member => [member])) },
  list: { length: 'LLEN', unit: 'element', titles: ['Index', 'Element'], page: (key, at) => `LRANGE ${key} ${at} ${at + PAGE_ROWS - 1}`,
    read: (elements, at, length) => ranged(at, PAGE_ROWS, length, elements.map((element, index) => [at + index, element])) },
  zset: { length: 'ZCARD', unit: 'member', titles: ['Score', 'Member'],
    page: (key, at) => `ZRANGE ${key} ${at} ${at + PAGE_ROWS - 1} WITHSCORES`,
    read: (flat, at, length) => ranged(at, PAGE_ROWS, length, pairs(flat).map(pair => pair.reverse())) },
  stream: { length: 'XLEN', unit: 'record', titles: ['Id', 'Fields'], page: (key, at) => `XRANGE ${key} ${at ? `(${at}` : '-'} + COUNT ${PAGE_ROWS}`,
    read: entries => ({ rows: entries.map(([id, flat]) => [id, pairs(flat).map(pair => pair.join(': ')).join('\n')]),
      next: entries.length === PAGE_ROWS ? entries.at(-1)[0] : null }) },
};

function checked(reply) {
  if (reply?.error) throw new Error(reply.error);
  return reply;
}

async function load(db, key, at) {
  const [kind, ttl] = await replies(db, [`TYPE ${key}`, `PTTL ${key}`]);
  const type = checked(kind).status;
  if (!TYPES[type]) return { type };
  const [size, page] = (await replies(db, [`${TYPES[type].length} ${key}`, TYPES[type].page(key, at)])).map(checked);
  const length = Number(size.integer);
  return { type, length, ttlMillis: Number(ttl.integer), ...TYPES[type].read(page, at, length) };
}

function remove(db, name, onDeleted) {
  ask({
    title: 'Delete this key?',
    text: html`<pre>${name}</pre><p>It is deleted from database ${db} on all nodes. This cannot be undone.</p>`,
    verb: 'Delete',
    danger: true,
    async run() {
      (await replies(db, [`DEL ${quoted(name)}`])).forEach(checked);
      onDeleted();
      return 'The key is deleted.';
    },
  });
}

function Content({ value }) {
  const { titles } = TYPES[value.type];
  if (!titles) return html`<pre class="value">${value.rows[0][0]}</pre>`;
  const columns = titles.map((title, index) => ({ title, class: index === titles.length - 1 ? 'wide mono' : 'name mono', cell: row => row[index] }));
  return html`<${Table} label="Value" columns=${columns} rows=${value.rows} />`;
}

function facts({ type, length, ttlMillis }) {
  const expiry = ttlMillis >= 0 ? `expires in ${duration(ttlMillis)}` : ttlMillis === -1 && 'does not expire';
  return [type, TYPES[type].unit ? plural(length, TYPES[type].unit) : bytes(length), expiry].filter(Boolean).join(' · ');
}

export function Value({ db, name, onDeleted }) {
  // The positions of the pages that were visited, because a cursor cannot go back.
  const [trail, setTrail] = useState([0]);
  const [{ value, error }, setState] = useState({});
  useEffect(() => {
    let current = true;
    load(db, quoted(name), trail.at(-1)).then(found => ({ value: found }), failure => ({ error: failure }))
      .then(state => current && setState(state));
    return () => { current = false; };
  }, [trail]);
  const exists = value && TYPES[value.type];
  const tools = html`
    ${trail.length > 1 && html`<button class="small" onClick=${() => setTrail(trail.slice(0, -1))}>Previous</button>`}
    ${value?.next != null && html`<button class="small" onClick=${() => value.next === trail.at(-1) || setTrail([...trail, value.next])}>Next</button>`}
    <button class="small" onClick=${() => setTrail([...trail])}>Reload</button>
    ${exists && html`<button class="small alarm" onClick=${() => remove(db, name, onDeleted)}>Delete</button>`}`;
  return html`
    <${Card} title=${html`<span class="mono key-name">${name}</span>`} hint=${exists && facts(value)} tools=${tools}>
      ${error && html`<${Notice} tone="critical">${error.message}<//>`}
      ${value && (exists ? html`<${Content} value=${value} />` : html`<${Empty} icon="keys" title="There is no such key" />`)}
    <//>`;
}
