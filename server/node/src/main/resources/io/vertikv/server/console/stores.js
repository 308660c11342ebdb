// The stores, with their shares of the regions, and draining.
import { html } from './preact.js';
import { changePlacement, usePoll } from './api.js';
import { ask } from './dialog.js';
import { bytes, count, duration, millis, percent, short } from './format.js';
import { Badge, Card, ChangeButton, Gaps, Loaded, Meter, Table } from './parts.js';

const TONES = { serving: 'ok', preparing: 'info', removing: 'info', disconnected: 'warning', down: 'critical' };
const DISK_WARNING = 0.8;

/** What this node sees comes first, because placement's view may be old. */
function State({ store }) {
  if (!store.answers && store.state !== 'removed') return html`<${Badge} tone="critical">${store.state === 'down' ? 'down' : 'not answering'}<//>`;
  if (store.node && !store.node.ready && (store.state === 'serving' || store.state === 'unknown')) return html`<${Badge} tone="warning">not ready<//>`;
  return store.draining ? html`<${Badge} tone="info">drained<//>` : html`<${Badge} tone=${TONES[store.state]}>${store.state}<//>`;
}

const live = store => (store.answers && store.node) || {};
const lastHeard = store => (store.node ? `last heard ${duration(store.node.ageMillis)} ago` : 'not heard since this node started');
const lack = store => live(store).catchUp && `catching up: ${live(store).catchUp}`;
const title = store => store.name || store.clientAddress || store.address;

export const StoreSummary = ({ store }) => html`
  <a class="card store" href="#/stores">
    <div><strong>Store ${store.store}</strong><span class="hint mono">${title(store)}</span><${State} store=${store} /></div>
    <div class="hint">
      ${store.answers ? html`
        ${store.gateway ? html`<span>gateway</span>` : html`<span>leads <strong>${count(store.leaders)}</strong> of ${count(store.regions)}</span>`}
        <span><strong>${short(live(store).commands)}</strong> commands/s</span>
        <span><strong>${bytes(store.disk?.available)}</strong> free</span>
        ${lack(store) && html`<span>${lack(store)}</span>`}` : lastHeard(store)}
    </div>
  </a>`;

function Disk({ disk }) {
  if (!disk?.capacity) return '–';
  const used = 1 - disk.available / disk.capacity;
  return html`<${Meter} share=${used} tone=${used > DISK_WARNING ? 'warning' : ''} /><div class="hint">${bytes(disk.available)} free</div>`;
}

function drain({ store, draining }) {
  ask({
    title: draining ? `End the drain of store ${store}?` : `Drain store ${store}?`,
    text: draining
      ? 'The store may lead regions again, and gets its share unless the leaders are gathered.'
      : 'Its leaders move to other stores. It keeps its data and its clients, and stays drained until you end the drain, even after a restart.',
    verb: draining ? 'End drain' : 'Drain',
    async run() {
      await changePlacement(draining ? 'stores/undrain' : 'stores/drain', { store });
      return draining ? `Store ${store} may lead again.` : `Store ${store} is handing over its leaders.`;
    },
  });
}

function columns(session, page) {
  const labels = store => Object.entries(store.labels ?? {}).map(([name, value]) => `${name}=${value}`);
  const notes = store => [store.gateway && 'gateway', store.name, store.clientAddress && `clients ${store.clientAddress}`,
    page.stores.length > 1 && `nodes ${store.address}`, ...labels(store), store.store === page.placementLeader && 'leads placement',
    store.store === page.layout?.successor && 'successor',
    live(store).ready && lack(store)].filter(Boolean);
  const age = store => (store.answers ? store.node && `up ${duration(page.now - store.node.startedAt)}` : lastHeard(store));
  const link = (filter, store, number) => html`<a href="#/regions?${filter}=${store.store}">${count(number)}</a>`;
  return [
    { title: 'Store', class: 'wide', cell: store => html`
      <strong>Store ${store.store}</strong><div class="hint">${notes(store).join(' · ')}</div>
      ${live(store).notReady?.map(why => html`<div class="alarm">${why}</div>`)}` },
    { title: 'State', cell: store => html`<${State} store=${store} /><div class="hint">${age(store)}</div>` },
    { title: 'Version', cell: store => store.version ?? '–' },
    { title: 'Leaders', class: 'number', cell: store => link('leader', store, store.leaders) },
    { title: 'Regions', class: 'number', cell: store => link('store', store, store.regions) },
    { title: 'Size', class: 'number', cell: store => bytes(store.bytes) },
    { title: 'Commands/s', class: 'number', cell: store => short(live(store).commands) },
    { title: 'p99', class: 'number', cell: store => millis(live(store).p99Millis) },
    { title: 'Busy', class: 'number', cell: store => percent(live(store).busy) },
    { title: 'Disk', cell: store => html`<${Disk} disk=${store.disk} />` },
    { title: 'Actions', class: 'actions', cell: store => page.stores.length > 1 && store.state !== 'removed' && !store.gateway && html`
      <${ChangeButton} session=${session} label="${store.draining ? 'End drain of' : 'Drain'} store ${store.store}"
        onClick=${() => drain(store)}>${store.draining ? 'End drain' : 'Drain'}<//>` },
  ];
}

const ofEngine = show => store => show(live(store).engine);
const withHint = (value, hint) => html`${value}<div class="hint">${hint}</div>`;

const ENGINE_COLUMNS = [
  { title: 'Store', class: 'wide', cell: store => html`<strong>Store ${store.store}</strong>` },
  { title: 'Compaction debt', class: 'number', cell: ofEngine(engine => bytes(engine.debtBytes)) },
  { title: 'Writers slowed', class: 'number', cell: ofEngine(engine => percent(engine.slowedShare)) },
  { title: 'Cache misses/s', class: 'number', cell: ofEngine(engine => withHint(short(engine.misses), `${short(engine.hits)} hits`)) },
  { title: 'Of indexes and filters', class: 'number', cell: ofEngine(engine => short(engine.indexMisses)) },
  { title: 'Waiting reads', class: 'number', cell: ofEngine(engine => count(engine.waitingReads)) },
  { title: 'Blob files', class: 'number', cell: ofEngine(engine => withHint(bytes(engine.blobBytes), `${bytes(engine.garbageBytes)} garbage`)) },
  { title: 'Files', class: 'number', cell: ofEngine(engine => withHint(count(engine.files), `${count(engine.filesMax)} may be open`)) },
];

/** A node of an older release does not report on its engine. */
function Engines({ stores }) {
  const rows = stores.filter(store => live(store).engine && !store.gateway);
  return rows.length > 0 && html`
    <${Card} title="Engines" hint="rates over the last minute">
      <${Table} label="Engines" columns=${ENGINE_COLUMNS} rows=${rows} rowKey=${store => store.store} /><//>`;
}

function IndexState({ index }) {
  if (index.failure) return html`<${Badge} tone="critical">failed<//><div class="alarm">${index.failure}</div>`;
  if (index.built < 1) return html`<div class="metered"><${Meter} share=${index.built} />building, ${Math.floor(100 * index.built)}%</div>`;
  return index.lags ? html`<${Badge} tone="warning">delays writers<//>` : html`<${Badge} tone="ok">ready<//>`;
}

const INDEX_COLUMNS = [
  { title: 'Index', class: 'wide mono', cell: index => index.name },
  { title: 'Database', class: 'number', cell: index => index.db },
  { title: 'At store', class: 'number', cell: index => index.store },
  { title: 'State', cell: index => html`<${IndexState} index=${index} />` },
  { title: 'Waiting keys', class: 'number', cell: index => count(index.backlog) },
];

function Indexes({ stores }) {
  const rows = stores.flatMap(store => (live(store).indexes ?? []).map(index => ({ ...index, store: store.store })))
    .sort((a, b) => !a.failure - !b.failure || a.built - b.built || a.name.localeCompare(b.name));
  return rows.length > 0 && html`
    <${Card} title="Search indexes" hint="up to 32 of each store, the failed and the least built first">
      <${Table} label="Search indexes" columns=${INDEX_COLUMNS} rows=${rows} rowKey=${index => `${index.store} ${index.db} ${index.name}`} /><//>`;
}

export function Stores({ session }) {
  return html`<${Loaded} poll=${usePoll('api/stores')}>${page => html`
    <${Gaps} of=${page} />
    ${page.layout && page.stores.length > 1 && html`<p class="hint">${page.layout.text}</p>`}
    <${Card}><${Table} label="Stores" columns=${columns(session, page)} rows=${page.stores} rowKey=${store => store.store} /><//>
    <${Engines} stores=${page.stores} />
    <${Indexes} stores=${page.stores} />`}<//>`;
}
