// Copies of the data: backups, the leases that keep history for them, and replication from and to Redis.
import { html } from './preact.js';
import { usePoll } from './api.js';
import { bytes, duration, millis, moment } from './format.js';
import { Badge, Card, Empty, Gaps, Loaded, Meter, Notice, Table } from './parts.js';

const TONES = { connected: 'ok', following: 'ok', interrupted: 'warning', silent: 'warning', yielded: 'warning', failed: 'critical' };
const lag = time => (time < 60000 ? millis : duration)(time);
const named = (name, problem) => html`<span class="mono">${name}</span>${problem && html`<div class="alarm">${problem}</div>`}`;

const LEASES = [
  { title: 'Lease', class: 'wide mono', cell: lease => lease.name },
  { title: 'Keeps history since', cell: lease => moment(lease.since) },
  { title: 'Disk', cell: lease => html`
    <div class="metered"><${Meter} share=${lease.bytes / lease.bytesMax} />${bytes(lease.bytes)} of ${bytes(lease.bytesMax)}</div>` },
  { title: 'At store', class: 'number', cell: lease => lease.store },
];

const STANDBY = [
  { title: 'Primary', class: 'wide', cell: role => named(role.primary.replaceAll(',', ', '), role.problem) },
  { title: 'State', cell: role => html`<${Badge} tone=${TONES[role.state] ?? 'info'}>${role.state}<//>` },
  { title: 'Lag', class: 'number', cell: role => (role.state === 'copying'
    ? `${bytes(role.copiedBytes)} copied` : lag(role.lagMillis)) },
  { title: 'At store', class: 'number', cell: role => role.store },
];

const STANDBYS = [
  { title: 'Standby', class: 'wide mono', cell: link => link.address || link.id },
  { title: 'Id', class: 'mono', cell: link => link.id },
  { title: 'State', cell: link => html`<${Badge} tone=${TONES[link.state] ?? 'info'}>${link.state}<//>` },
  { title: 'Lag', class: 'number', cell: link => `${link.state === 'unknown' ? 'at most ' : ''}${lag(link.lagMillis)}` },
];

const MASTERS = [
  { title: 'Master', class: 'wide', cell: link => named(link.master, link.problem) },
  { title: 'State', cell: link => html`<${Badge} tone=${TONES[link.state] ?? 'info'}>${link.state}<//>` },
  { title: 'Lag', class: 'number', cell: link => bytes(link.lagBytes) },
  { title: 'Last heard', class: 'number', cell: link => `${duration(link.silentMillis)} ago` },
  { title: 'Losses', class: 'number', cell: link => link.losses },
  { title: 'At store', class: 'number', cell: link => link.store },
];

const REPLICAS = [
  { title: 'Replica', class: 'wide', cell: replica => named(replica.address, replica.problem) },
  { title: 'State', cell: replica => html`<${Badge} tone=${replica.online ? 'ok' : 'info'}>${replica.online ? 'online' : 'syncing'}<//>` },
  { title: 'Lag', class: 'number', cell: replica => millis(replica.lagMillis) },
  { title: 'At store', class: 'number', cell: replica => replica.store },
];

const JOB_TONES = { succeeded: 'ok', failed: 'critical', paused: 'warning' };

function progress(job) {
  if (!job.active) return `took ${duration(job.endedMillis - job.submittedMillis)}`;
  if (job.percent < 0) return job.activity;
  const left = job.secondsLeft < 0 ? '' : `, about ${duration(1000 * job.secondsLeft)} left`;
  return html`<div class="metered"><${Meter} share=${job.percent / 100} />${job.activity}, ${job.percent}%${left}</div>`;
}

const JOBS = [
  { title: 'Job', class: 'wide', cell: job => html`${job.kind} ${named(job.id, job.cause)}` },
  { title: 'State', cell: job => html`<${Badge} tone=${JOB_TONES[job.state] ?? 'info'}>${job.state}<//>` },
  { title: 'Submitted', cell: job => moment(job.submittedMillis) },
  { title: 'Progress', cell: progress },
];

const every = seconds => (seconds === 0 ? 'never' : `every ${duration(1000 * seconds)}`);
const nextJobs = plan => plan.next.map(next => html`<div>${next.kind} in ${duration(next.inMillis)}</div>`);

const SCHEDULE = [
  { title: 'Storage', class: 'wide', cell: plan => named(plan.target, plan.cause) },
  { title: 'Full', cell: plan => every(plan.fullSeconds) },
  { title: 'Incremental', cell: plan => every(plan.incrementalSeconds) },
  { title: 'Keeps', class: 'number', cell: plan => plan.keep },
  { title: 'Next', cell: plan => (plan.runsHere ? nextJobs(plan) : 'runs at the primary') },
];

const Section = ({ title, hint, columns, rows, children }) => html`
  <${Card} title=${title} hint=${hint}>
    ${rows.length === 0 ? html`<p class="none">${children}</p>` : html`<${Table} label=${title} columns=${columns} rows=${rows} />`}
  <//>`;

export function Backups() {
  return html`<${Loaded} poll=${usePoll('api/backups')}>${page => html`
    <${Gaps} of=${page} />
    ${page.standby && html`
      <${Section} title="Standby" hint="this cluster follows another one, and refuses writes" columns=${STANDBY} rows=${[page.standby]} />`}
    ${page.standbys?.length > 0 && html`
      <${Section} title="Standbys" hint="clusters that follow this one" columns=${STANDBYS} rows=${page.standbys} />`}
    <${Card} title="Last backup">${page.lastBackupAt
      ? html`<${Empty} icon="ok" title="${duration(page.now - page.lastBackupAt)} ago">${moment(page.lastBackupAt)}<//>`
      : html`<${Empty} icon="backups" title="No backup is on record">
          Replicas do not undo a FLUSHALL. <code>vertikv backup --help</code> shows how to make one while clients keep working.<//>`}
    <//>
    ${page.jobs?.copyProblem && html`<${Notice} tone="warning">${page.jobs.copyProblem}<//>`}
    <${Section} title="Schedule" hint="backups that the cluster takes and prunes itself" columns=${SCHEDULE}
      rows=${page.jobs?.schedule ? [page.jobs.schedule] : []}>
      There is no schedule. <code>vertikv backup schedule</code> sets one.<//>
    <${Section} title="Jobs" hint="backups and restores by the nodes" columns=${JOBS} rows=${page.jobs?.history ?? []}>
      No job has run.<//>
    <${Section} title="Leases" hint="history kept for backups, change feeds and replicas" columns=${LEASES} rows=${page.leases}>
      No lease holds back history.<//>
    <${Section} title="Following" hint="Redis servers that this cluster copies" columns=${MASTERS} rows=${page.following}>
      No server is followed.<//>
    <${Section} title="Redis replicas" hint="servers that copy this cluster" columns=${REPLICAS} rows=${page.replicas}>
      No replica is connected.<//>`}<//>`;
}
