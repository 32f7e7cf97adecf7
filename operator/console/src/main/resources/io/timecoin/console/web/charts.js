// Charts of the network's last 24 hours.
import {html} from "./lib/lit-html.js";
import {href, verdict} from "./common.js";

export const title = "Charts";

const MEGABYTE = 1024 * 1024;

/** The minimum time span of a chart, so that the first samples get a sensible axis. */
const LEAST_SECONDS = 600;

/** Converts a counter to a rate per minute; null where it falls, as the height does in a rewind. */
const growth = (page, values) => values.map((value, i) =>
  i === 0 || value < values[i - 1] ? null : (value - values[i - 1]) * 60 / (page.at[i] - page.at[i - 1]));

const CHARTS = [
  {id: "interval", title: "Time between blocks, seconds", values: page =>
    growth(page, page.height).map(blocks => blocks ? 60 / blocks : null)},
  {id: "missed", title: "Missed slots per minute", values: page => growth(page, page.missedSlots)},
  {id: "final", title: "Final payments per minute", values: page => growth(page, page.madeFinal)},
  {id: "finality", title: "Time to finality, ms", values: page => {
    const sent = growth(page, page.sent);
    return growth(page, page.waitedSeconds).map((waited, i) => waited && sent[i] ? 1000 * waited / sent[i] : null);
  }},
  {id: "pending", title: "Payments in the mempool", values: page => page.pending},
  {id: "memory", title: "Memory of the largest masternode, MB", values: page => page.memoryBytes.map(bytes => bytes / MEGABYTE)},
  {id: "disk", title: "Disk of all masternodes, MB", values: page => page.diskBytes.map(bytes => bytes / MEGABYTE)},
];

const plots = new Map();
let library;

/** Loads uPlot with the first chart, because the other pages do not need it. */
const uPlot = () => library ??= new Promise((resolve, reject) => {
  const style = Object.assign(document.createElement("link"), {rel: "stylesheet", href: href("/files/lib/uPlot.css")});
  const script = Object.assign(document.createElement("script"), {src: href("/files/lib/uPlot.js"), onerror: reject});
  script.onload = () => resolve(window.uPlot);
  document.head.append(style, script);
});

const number = value => value === null || value === undefined ? "–" : value.toLocaleString(undefined, {maximumFractionDigits: 1});

const hour = seconds => new Date(seconds * 1000).toLocaleTimeString(undefined, {hour: "2-digit", minute: "2-digit"});

/** The indexes of the values between two gaps, through which no line runs. */
const lone = ({data: [, values]}) =>
  values.flatMap((value, i) => value !== null && (values[i - 1] ?? values[i + 1] ?? null) === null ? [i] : []);

/** A canvas knows only pixels, so its sizes follow the size of the text. */
function options({clientWidth: width, clientHeight: height}) {
  const style = getComputedStyle(document.body);
  const rem = parseFloat(style.fontSize);
  const axis = {font: `${0.75 * rem}px ${style.fontFamily}`, stroke: style.color, grid: {stroke: style.getPropertyValue("--line"), width: 1}, ticks: {show: false}};
  return {
    width, height, legend: {show: false}, cursor: {drag: {x: false, y: false}},
    scales: {x: {range: (_, first, last) => [Math.min(first, last - LEAST_SECONDS), last]}, y: {range: (_, low, high) => [Math.min(0, low ?? 0), Math.max(1, (high ?? 1) * 1.1)]}},
    axes: [{...axis, size: 2 * rem, space: 5 * rem, values: (_, ticks) => ticks.map(hour)}, {...axis, size: 3.25 * rem, space: 2 * rem}],
    series: [{}, {stroke: style.getPropertyValue("--accent"), width: 2, fill: style.getPropertyValue("--wash"), points: {show: false, filter: lone, size: 7, fill: style.getPropertyValue("--accent")}}],
  };
}

/** Draws the charts into the containers that the view has rendered. */
export async function drawn(page) {
  const Plot = await uPlot();
  for (const chart of CHARTS) {
    const place = document.getElementById(chart.id);
    if (!place) return;
    const data = [page.at, chart.values(page)];
    const plot = plots.get(chart.id);
    if (plot?.root.parentElement === place && plot.width === place.clientWidth) {
      plot.setData(data);
    } else {
      plot?.destroy();
      plots.set(chart.id, new Plot(options(place), data, place));
    }
  }
}

export const view = page => html`
  ${verdict(page.verdict)}
  <p class="quiet">One sample a minute, for up to a day since the console started.
    ${page.at.length < 2 ? "The first data appears in a minute." : ""}</p>
  <div class="charts">${CHARTS.map(chart => html`
    <figure>
      <figcaption>${chart.title}: <b>${number(chart.values(page).at(-1))}</b></figcaption>
      <div id=${chart.id} class="chart"></div>
    </figure>`)}</div>`;
