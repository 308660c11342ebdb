// A chart of the cluster's history, whose legend shows the values under the pointer, or the newest.
import { html, useEffect, useRef, useState } from './preact.js';
import uPlot from './uplot.js';
import { clock } from './format.js';
import { Card } from './parts.js';
import { colour, useTheme } from './theme.js';

const HEIGHT = 164;

function fade(name) {
  return plot => {
    const gradient = plot.ctx.createLinearGradient(0, plot.bbox.top, 0, plot.bbox.top + plot.bbox.height);
    gradient.addColorStop(0, `${colour(name)}50`);
    gradient.addColorStop(1, `${colour(name)}05`);
    return gradient;
  };
}

function options(element, series, format, onPoint) {
  const axis = { stroke: colour('muted'), font: `11px ${getComputedStyle(element).fontFamily}`, ticks: { show: false } };
  const times = (plot, ticks, index, space, step) => ticks.map(at => clock(at).slice(0, step < 60000 ? 8 : 5));
  return {
    width: element.clientWidth,
    height: HEIGHT,
    ms: 1,
    padding: [10, 4, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false }, sync: { key: 'history' } },
    scales: { y: { range: (plot, least, most) => [0, most > 0 ? most * 1.1 : 1] } },
    axes: [
      { ...axis, size: 24, space: 90, grid: { show: false }, values: times },
      { ...axis, size: 58, space: 34, grid: { stroke: colour('line'), width: 1 }, values: (plot, ticks) => ticks.map(format) },
    ],
    series: [{}, ...series.map(each => ({ stroke: colour(each.colour), fill: fade(each.colour), width: 1.75, points: { show: false } }))],
    hooks: { setCursor: [plot => onPoint(plot.cursor.idx)] },
  };
}

/** Each series has a label, the field of the history that it shows, and a colour. */
export function Chart({ title, hint, history, series, format }) {
  const element = useRef();
  const plot = useRef();
  const [point, setPoint] = useState(null);
  const theme = useTheme();
  useEffect(() => {
    const made = new uPlot(options(element.current, series, format, setPoint), [[], ...series.map(() => [])], element.current);
    const resizing = new ResizeObserver(([entry]) => made.setSize({ width: entry.contentRect.width, height: HEIGHT }));
    resizing.observe(element.current);
    plot.current = made;
    return () => {
      resizing.disconnect();
      made.destroy();
    };
  }, [theme]);
  useEffect(() => plot.current.setData([history.time, ...series.map(each => history[each.field])]), [history, theme]);
  const legend = series.map(each => html`
    <span class="legend"><i style=${{ background: `var(--${each.colour})` }} />${each.label}
      <strong>${format(history[each.field].at(point ?? -1))}</strong></span>`);
  return html`
    <${Card} title=${title} hint=${point == null ? hint : clock(history.time[point])} tools=${legend}>
      <div class="chart">
        <div ref=${element} role="img" aria-label="${title} over time" />
        ${history.time.length < 2 && html`<p class="over">Collecting the first points…</p>`}
      </div>
    <//>`;
}
