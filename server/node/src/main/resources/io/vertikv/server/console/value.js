// One key's value, a page at a time.
import { html, useEffect, useState } from './preact.js';
import { checked, pairs, quoted, replies, word } from './api.js';
import { ask } from './dialog.js';
import { bytes, duration, plural } from './format.js';
import { Card, Empty, Notice, Table } from './parts.js';
import { loadSeries, Series } from './series.js';

const PAGE_ROWS = 100;
const PAGE_BYTES = 64 * 1024;
// Half of what the replies to one request may take.
const JSON_BYTES_MAX = 512 * 1024;
const QUANTILES = [0, 0.01, 0.1, 0.25, 0.5, 0.75, 0.9, 0.99, 0.999, 1];

const scanned = (cursor, rows) => ({ rows, next: cursor === '0' ? null : cursor });
const ranged = (at, step, length, rows) => ({ rows, next: at + step < length ? at + step : null });

/** A filter or sketch cannot list its items, so its figures are shown. */
const figures = (label, info) => ({ label, titles: ['Property', 'Value'],
  load: async (db, key) => ({ rows: pairs(checked((await replies(db, [`${info} ${key}`]))[0]).map(word)) }) });

/** The node indents the text, because parsing it here would round long numbers. The position is a path. */
async function loadJson(db, key, at) {
  const place = `${key} ${quoted(at || '.')}`;
  try {
    const [size] = (await replies(db, [`JSON.DEBUG MEMORY ${place}`])).map(checked);
    const length = [size].flat().reduce((sum, each) => sum + Number(each.integer), 0);
    if (length > JSON_BYTES_MAX) return { length, note: 'This is too long to show at once. Enter the path of a part.' };
    const layout = length > PAGE_BYTES ? '' : 'INDENT "  " NEWLINE "\\n" SPACE " "';
    const [text] = (await replies(db, [`JSON.GET ${key} ${layout} ${quoted(at || '.')}`])).map(checked);
    if (text === null) return { type: 'none' };
    return { length, rows: [[text.replace(/\\([\\n])/g, (_, escaped) => (escaped === 'n' ? '\n' : escaped))]] };
  } catch (failure) {
    // Unlike an error of the whole card, this keeps the field in which the path can be changed.
    return { note: failure.message };
  }
}

/** The list has no cursor, so each page loads all of it. */
async function loadTopItems(db, key, at) {
  const all = pairs(checked((await replies(db, [`TOPK.LIST ${key} WITHCOUNT`]))[0]).map(word));
  return ranged(at, PAGE_ROWS, all.length, all.slice(at, at + PAGE_ROWS).map(pair => pair.reverse()));
}

async function loadQuantiles(db, key) {
  const [info, values] = (await replies(db, [`TDIGEST.INFO ${key}`, `TDIGEST.QUANTILE ${key} ${QUANTILES.join(' ')}`])).map(checked);
  const length = Number(Object.fromEntries(pairs(info.map(word))).Observations);
  return { length, rows: QUANTILES.map((quantile, index) => [quantile, word(values[index])]) };
}

/**
 * For each type: the command for its length, the command for the page at a position, and how to read that page's reply.
 * A type without pages has a function that loads it, and may have a view of its own.
 */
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
  vectorset: { label: 'vector set', length: 'VCARD', unit: 'element', titles: ['Element'],
    page: (key, at) => `VRANGE ${key} ${at ? quoted(`(${at}`) : '-'} + ${PAGE_ROWS}`,
    read: names => ({ rows: names.map(name => [name]), next: names.length === PAGE_ROWS ? names.at(-1) : null }) },
  'ReJSON-RL': { label: 'JSON', hasPaths: true, load: loadJson },
  'MBbloom--': figures('Bloom filter', 'BF.INFO'),
  MBbloomCF: figures('cuckoo filter', 'CF.INFO'),
  'CMSk-TYPE': figures('count-min sketch', 'CMS.INFO'),
  'TopK-TYPE': { label: 'Top-K', titles: ['Count', 'Item'], load: loadTopItems },
  'TDIS-TYPE': { label: 't-digest', unit: 'observation', titles: ['Quantile', 'Value'], load: loadQuantiles },
  'TSDB-TYPE': { label: 'time series', unit: 'sample', load: loadSeries, View: Series },
  // The best ones; a dictionary has no cursor.
  trietype0: { label: 'suggestions', length: 'FT.SUGLEN', unit: 'suggestion', titles: ['Suggestion', 'Rank'],
    page: key => `FT.SUGGET ${key} "" MAX ${PAGE_ROWS} WITHSCORES`, read: flat => ({ rows: pairs(flat), next: null }) },
};

export const TYPE_NAMES = Object.keys(TYPES);
export const typeLabel = type => TYPES[type]?.label ?? type;

async function load(db, key, at) {
  const [kind, ttl] = await replies(db, [`TYPE ${key}`, `PTTL ${key}`]);
  const type = checked(kind).status;
  const head = { type, ttlMillis: Number(ttl.integer) };
  if (!TYPES[type]) return { ...head, note: 'Use the command line to read a value of this type.' };
  if (TYPES[type].load) return { ...head, ...await TYPES[type].load(db, key, at) };
  const [size, page] = (await replies(db, [`${TYPES[type].length} ${key}`, TYPES[type].page(key, at)])).map(checked);
  const length = Number(size.integer);
  return { ...head, length, ...TYPES[type].read(page, at, length) };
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

function PathField({ onPath }) {
  function submit(event) {
    event.preventDefault();
    onPath(event.target.elements.path.value.trim());
  }
  return html`
    <form class="search path" onSubmit=${submit}>
      <input class="mono grow" name="path" aria-label="JSON path" placeholder="A path, like $.items[0:100]" />
      <button type="submit">Show</button>
    </form>`;
}

function Content({ value, onPosition }) {
  if (value.note) return html`<${Notice} tone="info">${value.note}<//>`;
  const { titles, View } = TYPES[value.type];
  if (View) return html`<${View} value=${value} onPosition=${onPosition} />`;
  if (!titles) return html`<pre class="value">${value.rows[0][0]}</pre>`;
  const columns = titles.map((title, index) => ({ title, class: index === titles.length - 1 ? 'wide mono' : 'name mono', cell: row => row[index] }));
  return html`<${Table} label="Value" columns=${columns} rows=${value.rows} />`;
}

function facts({ type, length, ttlMillis }) {
  const expiry = ttlMillis >= 0 ? `expires in ${duration(ttlMillis)}` : ttlMillis === -1 && 'does not expire';
  const size = length !== undefined && (TYPES[type].unit ? plural(length, TYPES[type].unit) : bytes(length));
  return [typeLabel(type), size, expiry].filter(Boolean).join(' · ');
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
  const exists = value && value.type !== 'none';
  const tools = html`
    ${trail.length > 1 && html`<button class="small" onClick=${() => setTrail(trail.slice(0, -1))}>Previous</button>`}
    ${value?.next != null && html`<button class="small" onClick=${() => value.next === trail.at(-1) || setTrail([...trail, value.next])}>Next</button>`}
    <button class="small" onClick=${() => setTrail([...trail])}>Reload</button>
    ${exists && html`<button class="small alarm" onClick=${() => remove(db, name, onDeleted)}>Delete</button>`}`;
  return html`
    <${Card} title=${html`<span class="mono key-name">${name}</span>`} hint=${exists && facts(value)} tools=${tools}>
      ${error && html`<${Notice} tone="critical">${error.message}<//>`}
      ${TYPES[value?.type]?.hasPaths && html`<${PathField} onPath=${path => setTrail([path || 0])} />`}
      ${value && (exists ? html`<${Content} value=${value} onPosition=${at => setTrail(visited => [...visited, at])} />` : html`<${Empty} icon="keys" title="There is no such key" />`)}
    <//>`;
}
