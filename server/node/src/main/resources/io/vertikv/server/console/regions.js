// The regions. The node filters, sorts and pages them, so the browser holds one page however many there are.
import { html, useEffect, useState } from './preact.js';
import { changePlacement, get, query, usePoll } from './api.js';
import { ask } from './dialog.js';
import { bytes, count } from './format.js';
import { Badge, Card, ChangeButton, Choice, Empty, Gaps, Loaded, Meter, Notice, Table } from './parts.js';

const PAGE_ROWS = 50;
const TONES = { good: 'ok', pending: 'info', degraded: 'warning', leaderless: 'critical' };

function split({ region }) {
  ask({
    title: `Split region ${region}?`,
    text: 'Its leader cuts it into two halves. No data moves, but the halves stay apart until vertikv ctl merge, and a command on keys of both halves '
      + 'becomes a transaction, which is slower.',
    verb: 'Split',
    async run() {
      await changePlacement('regions/split', { id: region });
      return `The split of region ${region} is ordered. The Placement page shows its outcome.`;
    },
  });
}

const followers = region => region.peers.filter(peer => peer.store !== region.leaderStore && peer.role === 'voter');

function transfer(region) {
  ask({
    title: `Transfer the leader of region ${region.region}?`,
    text: html`
      <p>Commands for this region wait for a moment. Placement may move the leader again, unless balance-leaders is paused.</p>
      <label>New leader<select name="store">${followers(region).map(peer => html`
        <option value=${peer.store}>Store ${peer.store}${peer.health === 'good' ? '' : ` (${peer.health})`}</option>`)}</select></label>`,
    verb: 'Transfer',
    async run({ store }) {
      await changePlacement('regions/transfer', { id: region.region, store });
      return `The leader of region ${region.region} is moving to store ${store}.`;
    },
  });
}

function Explanation({ region }) {
  const [found, setFound] = useState({});
  useEffect(() => {
    get(`../placement/regions?id=${region}`).then(setFound, error => setFound({ error }));
  }, []);
  if (found.error) return html`<${Notice} tone="warning">${found.error.message}<//>`;
  return html`<p>What placement is doing with this region, and what its checks find:</p><pre>${found.explain?.join('\n') ?? 'Loading…'}</pre>`;
}

const Peers = ({ region }) => region.peers.map(peer => {
  const role = peer.store === region.leaderStore ? 'leader' : peer.role;
  const text = `store ${peer.store}: ${role}, ${peer.health}`;
  return html`<span class="peer ${role} ${peer.health}" role="img" title=${text} aria-label=${text}>${peer.store}</span>`;
});

function columns(session, regions) {
  const largest = Math.max(1, ...regions.map(region => region.bytes ?? 0));
  return [
    { title: 'Region', sort: 'id', cell: region => html`<strong>${region.region}</strong>` },
    { title: 'Slots', sort: 'slot', class: 'mono', cell: region => region.slots || region.keySpaces.join(', ') || '–' },
    { title: 'Health', cell: region => html`<${Badge} tone=${TONES[region.health]}>${region.health}<//>` },
    { title: 'Leader', sort: 'leader', cell: region => (region.leaderStore ? `store ${region.leaderStore}` : 'none') },
    { title: 'Replicas on stores', cell: region => html`<${Peers} region=${region} />` },
    { title: 'Size', sort: 'bytes', cell: region => html`
      <div class="metered"><${Meter} share=${region.bytes / largest} />${bytes(region.bytes)}</div>` },
    { title: 'Load/s', sort: 'load', class: 'number', cell: region => bytes(region.load) },
    { title: 'Actions', class: 'actions', cell: region => html`
      <button class="small" aria-label="Explain region ${region.region}"
        onClick=${() => ask({ title: `Region ${region.region}`, text: html`<${Explanation} region=${region.region} />` })}>Explain</button>
      <${ChangeButton} session=${session} label="Split region ${region.region}" onClick=${() => split(region)}>Split<//>
      ${followers(region).length > 0 && html`
        <${ChangeButton} session=${session} label="Transfer region ${region.region}" onClick=${() => transfer(region)}>Transfer<//>`}` },
  ];
}

const SEARCHES = [['key', 'Key'], ['id', 'Region'], ['slot', 'Slot'], ['store', 'Replica on store'], ['leader', 'Led by store']];

function Search({ initial, onSearch }) {
  const [by, setBy] = useState(initial.by);
  const [text, setText] = useState(initial.text);
  function submit(event) {
    event.preventDefault();
    onSearch({ by, text });
  }
  return html`
    <form class="search" onSubmit=${submit}>
      <select aria-label="Find by" value=${by} onChange=${event => setBy(event.target.value)}>
        ${SEARCHES.map(([value, label]) => html`<option value=${value}>${label}</option>`)}</select>
      <input aria-label="What to find" data-main-field placeholder=${by === 'key' ? 'Its name' : 'Its number'} value=${text}
        pattern=${by === 'key' ? '.*' : '[0-9]*'} onInput=${event => setText(event.target.value)} />
      <button type="submit">Find</button>
    </form>`;
}

function Pager({ page: { offset, matching, regions }, onOffset }) {
  const last = Math.max(0, Math.ceil(matching / PAGE_ROWS) - 1) * PAGE_ROWS;
  const steps = [['First', 0], ['Previous', Math.max(0, offset - PAGE_ROWS)], ['Next', Math.min(last, offset + PAGE_ROWS)], ['Last', last]];
  return html`
    <span class="hint" role="status">${count(Math.min(offset + 1, matching))}–${count(offset + regions.length)} of ${count(matching)}</span>
    ${(last > 0 || offset > 0) && steps.map(([label, to]) => html`
      <button class="small" aria-disabled=${String(to === offset)} onClick=${() => onOffset(to)}>${label}</button>`)}`;
}

export function Regions({ session, parameters }) {
  const by = SEARCHES.map(([name]) => name).find(name => parameters[name]) ?? 'key';
  const [view, setView] = useState({ search: { by, text: parameters[by] ?? '' }, health: '', sort: { by: 'slot' }, offset: 0, from: '' });
  const change = part => setView({ ...view, offset: 0, from: '', ...part });
  const sortBy = name => change({ sort: { by: name, descending: name === view.sort.by ? !view.sort.descending : /bytes|load/.test(name) } });
  const poll = usePoll(`api/regions?${query({ [view.search.by]: view.search.text, health: view.health, sort: view.sort.by,
    order: view.sort.descending ? 'desc' : 'asc', from: view.from, offset: view.offset, limit: PAGE_ROWS })}`);
  const option = (value, label, number) => [value, html`${label} <span class="hint">${count(number)}</span>`];
  const healths = [option('', 'all', poll.data?.total), ...Object.keys(TONES).map(name => option(name, name, poll.data?.counts[name]))];
  return html`
    ${poll.data && html`<${Gaps} of=${poll.data} />`}
    <div class="toolbar">
      <${Choice} label="Health" options=${healths} value=${view.health} onChange=${health => change({ health })} />
      <${Search} initial=${view.search} onSearch=${search => change({ search })} />
    </div>
    <${Loaded} poll=${poll}>${page => html`
      ${(page.cut || view.from) && html`
        <${Notice} tone="info">The table holds and sorts only a part of the regions. Narrow it by a search.${' '}
          ${view.from && html`<button class="small" onClick=${() => change({})}>First part</button>`}${' '}
          ${page.next && html`<button class="small" onClick=${() => change({ from: page.next })}>Next part</button>`}<//>`}
      <${Card} title="Regions" hint=${page.complete ? 'sizes are estimates; a filled replica leads' : 'some have not been reported yet'}
        tools=${html`<${Pager} page=${page} onOffset=${offset => change({ offset, from: view.from })} />`}>
        ${page.regions.length === 0
          ? html`<${Empty} icon="regions" title="No region matches" />`
          : html`<${Table} label="Regions" columns=${columns(session, page.regions)} rows=${page.regions}
              rowKey=${region => region.region} sort=${view.sort} onSort=${sortBy} />`}
      <//>`}<//>`;
}
