// A time series in the key browser: a chart of its samples, and its settings.
import { html, useState } from './preact.js';
import { checked, pairs, replies, word } from './api.js';
import { count, moment } from './format.js';
import { Table } from './parts.js';
import { axisStyle, Legend, lonePoints, usePlot } from './plot.js';
import { colour } from './theme.js';

const POINTS_MAX = 500;
/** The node reads all samples of a chart, so a longer series is shown in parts. */
const PAGE_SAMPLES = 1_000_000n;
const SAMPLE_LINES = [{ label: 'value', colour: 'accent' }];
const BUCKET_LINES = [{ label: 'min', colour: 'second' }, { label: 'avg', colour: 'accent' }, { label: 'max', colour: 'third' }];

const compact = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 5 });
/** Timestamps need not be times. Those from 1973 to 5138 are taken for times. */
const isTime = timestamp => timestamp >= 1e11 && timestamp < 1e14;
const stamp = timestamp => (isTime(timestamp) ? moment(timestamp) : count(timestamp));
const finite = reply => (Number.isFinite(Number(word(reply))) ? Number(word(reply)) : null);
const text = reply => (Array.isArray(reply) ? reply.map(each => [each].flat().map(word).join(' ')).join('\n') || 'none' : word(reply));

/** A position is 0 for the newest page, or has the last timestamp and perhaps the first. Timestamps have 63 bits. */
function shownRange(info, at) {
  const [first, last, samples] = [info.firstTimestamp, info.lastTimestamp, info.totalSamples].map(each => BigInt(word(each)));
  const to = at.to ?? last;
  const span = samples > PAGE_SAMPLES ? (last - first) * PAGE_SAMPLES / samples : last - first;
  const from = at.from ?? to - span;
  return { from: from > first ? from : first, to, hasOlder: from > first };
}

export async function loadSeries(db, key, at) {
  const one = async command => checked((await replies(db, [command]))[0]);
  const properties = pairs(await one(`TS.INFO ${key}`)).map(([name, value]) => [word(name), value]);
  const info = Object.fromEntries(properties);
  const { from, to, hasOlder } = shownRange(info, at);
  const range = `TS.RANGE ${key} ${from} ${to}`;
  const samples = await one(`${range} COUNT ${POINTS_MAX + 1}`);
  const bucket = (to - from) / BigInt(POINTS_MAX) + 1n;
  const lines = samples.length > POINTS_MAX ? BUCKET_LINES : SAMPLE_LINES;
  const points = lines === SAMPLE_LINES ? samples : await one(`${range} ALIGN start AGGREGATION ${lines.map(line => line.label)} ${bucket}`);
  return {
    length: Number(word(info.totalSamples)),
    rows: properties.map(([name, value]) => [name, text(value)]),
    chart: { lines, columns: [0, ...lines].map((_, index) => points.map(point => finite(point[index]))), hasTimes: isTime(Number(from)) && isTime(Number(to)) },
    next: hasOlder ? { to: from - 1n } : null,
  };
}

function options(element, { lines, hasTimes }, onPoint, onPosition) {
  const axis = axisStyle(element);
  function enlarge(plot) {
    const { left, width } = plot.select;
    if (width > 0) onPosition({ from: BigInt(Math.floor(plot.posToVal(left, 'x'))), to: BigInt(Math.ceil(plot.posToVal(left + width, 'x'))) });
    plot.setSelect({ width: 0, height: 0 }, false);
  }
  return {
    cursor: { y: false, drag: { x: true, y: false, setScale: false, dist: 4 } },
    scales: { x: { time: hasTimes } },
    axes: [
      { ...axis, size: 36, space: 90, grid: { show: false } },
      { ...axis, size: 64, space: 34, grid: { stroke: colour('line'), width: 1 }, values: (plot, ticks) => ticks.map(compact.format) },
    ],
    series: [{}, ...lines.map(line => ({ stroke: colour(line.colour), width: 1.5,
      points: { show: false, filter: lonePoints, size: 5, fill: colour(line.colour) } }))],
    hooks: { setCursor: [plot => onPoint(plot.cursor.idx)], setSelect: [enlarge] },
  };
}

function SampleChart({ chart, onPosition }) {
  const [point, setPoint] = useState(null);
  const element = usePlot(parent => options(parent, chart, setPoint, onPosition), chart, () => chart.columns);
  const [timestamps, ...values] = chart.columns;
  const shown = point ?? -1;
  return html`
    ${timestamps.length > 0 && html`<p class="legends"><span class="hint">${stamp(timestamps.at(shown))}</span>
      ${chart.lines.map((line, index) => html`<${Legend} line=${line} value=${values[index].at(shown) ?? '–'} />`)}</p>`}
    <div class="chart ${timestamps.length > 0 ? '' : 'waiting'}">
      <div ref=${element} role="img" aria-label="Samples over time" />
      ${timestamps.length === 0 && html`<p class="over">There are no samples in this range.</p>`}
    </div>`;
}

const COLUMNS = [{ title: 'Property', class: 'name mono', cell: row => row[0] }, { title: 'Value', class: 'wide mono', cell: row => row[1] }];

/** A plot keeps its lines and its kind of axis, so it is replaced when they change. */
export const Series = ({ value: { chart, rows }, onPosition }) => html`
  <${SampleChart} key=${`${chart.lines.length} ${chart.hasTimes}`} chart=${chart} onPosition=${onPosition} />
  <${Table} label="Value" columns=${COLUMNS} rows=${rows} />`;
