// A chart of the cluster's history, whose legend shows the values under the pointer, or the newest.
import { html, useState } from './preact.js';
import { clock } from './format.js';
import { Card } from './parts.js';
import { axisStyle, Legend, lonePoints, usePlot } from './plot.js';
import { colour } from './theme.js';

const HALF_LABEL_WIDTH = 22;

function fade(name) {
  return plot => {
    const gradient = plot.ctx.createLinearGradient(0, plot.bbox.top, 0, plot.bbox.top + plot.bbox.height);
    gradient.addColorStop(0, `${colour(name)}50`);
    gradient.addColorStop(1, `${colour(name)}05`);
    return gradient;
  };
}

function values(history, { field, hidesZero }, logarithmic) {
  if (logarithmic) return history[field].map(value => value || null);
  return hidesZero && history[field].every(value => !value) ? history[field].map(() => null) : history[field];
}

const LINEAR = { range: (plot, least, most) => [0, most > 0 ? most * 1.1 : 1] };
/** Whole powers of ten. One spike would flatten the rest of a linear scale. */
const LOGARITHMIC = { distr: 3, range: (plot, least, most) => [10 ** Math.floor(Math.log10(least || 0.1)), 10 ** Math.floor(Math.log10(most || 1) + 1)] };

function powersOfTen(plot, axis, least, most) {
  return Array.from({ length: Math.round(Math.log10(most / least)) + 1 }, (_, index) => least * 10 ** index);
}

function options(element, { series, format, logarithmic }, onPoint) {
  const axis = axisStyle(element);
  const fits = (plot, at) => plot.valToPos(plot.scales.x.max, 'x') - plot.valToPos(at, 'x') >= HALF_LABEL_WIDTH;
  const times = (plot, ticks, index, space, step) => ticks.map(at => (fits(plot, at) ? clock(at).slice(0, step < 60000 ? 8 : 5) : ''));
  return {
    cursor: { y: false, drag: { x: false, y: false }, sync: { key: 'history' } },
    scales: { y: logarithmic ? LOGARITHMIC : LINEAR },
    axes: [
      { ...axis, size: 24, space: 90, grid: { show: false }, values: times },
      { ...axis, size: 58, space: 34, grid: { stroke: colour('line'), width: 1 }, values: (plot, ticks) => ticks.map(format),
        ...(logarithmic && { splits: powersOfTen, filter: (plot, ticks) => ticks }) },
    ],
    series: [{}, ...series.map(each => ({ stroke: colour(each.colour), fill: fade(each.colour), width: 1.75,
      points: { show: false, filter: lonePoints, size: 5, fill: colour(each.colour) } }))],
    hooks: { setCursor: [plot => onPoint(plot.cursor.idx)] },
  };
}

/** Each series has a label, the field of the history that it shows, and a colour. With hidesZero, a line that is all zero is left out. */
export function Chart({ title, hint, history, series, format, logarithmic }) {
  const [point, setPoint] = useState(null);
  const element = usePlot(parent => options(parent, { series, format, logarithmic }, setPoint), history,
    () => [history.time, ...series.map(each => values(history, each, logarithmic))]);
  const idle = series.every(each => history[each.field].every(value => !value));
  const note = history.time.length < 2 ? 'Collecting the first points…' : idle && 'No command ran in this time.';
  const legend = series.map(each => html`<${Legend} line=${each} value=${format(history[each.field].at(point ?? -1))} />`);
  return html`
    <${Card} title=${title} hint=${point == null ? hint : clock(history.time[point])} tools=${legend}>
      <div class="chart ${note ? 'waiting' : ''}">
        <div ref=${element} role="img" aria-label="${title} over time" />
        ${note && html`<p class="over">${note}</p>`}
      </div>
    <//>`;
}
