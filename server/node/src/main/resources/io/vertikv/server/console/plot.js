// What all charts share.
import { html, useEffect, useRef } from './preact.js';
import uPlot from './uplot.js';
import { colour, useTheme } from './theme.js';

const HEIGHT = 168;

export const axisStyle = element => ({ stroke: colour('muted'), font: `11px ${getComputedStyle(element).fontFamily}`, ticks: { show: false } });

/** A value between two gaps has no line, so it is drawn as a dot. */
export function lonePoints(plot, series) {
  const all = plot.data[series];
  return [...all.keys()].filter(at => all[at] != null && all[at - 1] == null && all[at + 1] == null);
}

export const Legend = ({ line, value }) => html`
  <span class="legend"><i style=${{ background: `var(--${line.colour})` }} />${line.label} <strong>${value}</strong></span>`;

/** Returns the reference for the element that holds the plot. The columns are asked for whenever the source changes. */
export function usePlot(options, source, columns) {
  const element = useRef();
  const plot = useRef();
  const theme = useTheme();
  useEffect(() => {
    const common = { width: element.current.clientWidth, height: HEIGHT, ms: 1, padding: [10, 4, 0, 0], legend: { show: false } };
    const made = new uPlot({ ...common, ...options(element.current) }, columns().map(() => []), element.current);
    const resizing = new ResizeObserver(([entry]) => made.setSize({ width: entry.contentRect.width, height: HEIGHT }));
    resizing.observe(element.current);
    plot.current = made;
    return () => {
      resizing.disconnect();
      made.destroy();
    };
  }, [theme]);
  useEffect(() => plot.current.setData(columns()), [source, theme]);
  return element;
}
