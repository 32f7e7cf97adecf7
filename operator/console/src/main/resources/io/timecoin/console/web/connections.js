// Every pair of masternodes, as a matrix.
import {html} from "./lib/lit-html.js";
import {count, span, verdict} from "./common.js";

export const title = "Connections";

/** The hovered or focused pair, which is described below the matrix. */
let chosen = null;

const id = pair => `${pair.one} ${pair.other}`;

const age = pair => span((Date.now() - new Date(pair.since)) / 1000);

const trip = ({rttMillis}) => rttMillis === undefined ? "no ping yet" : `${rttMillis < 10 ? rttMillis : Math.round(rttMillis)} ms`;

function describe(pair) {
  if (pair.restarting) return `${pair.one} and ${pair.other} connect again after the restart.`;
  if (!pair.connected) return `${pair.one} and ${pair.other} have no connection: ${pair.why}.`;
  return `${pair.one} and ${pair.other}: connected for ${age(pair)}, ${pair.dialledBy} dialled, round trip ${trip(pair)}, ${pair.encrypted ? "encrypted" : "not encrypted"}.`;
}

const kind = pair => pair.restarting ? "restarting" : !pair.connected ? "missing" : pair.encrypted ? "there" : "open";
const sign = pair => pair.restarting ? "…" : !pair.connected ? "×" : pair.dialledBy === pair.one ? "←" : "↑";

/** One line for each reason: a masternode that is down would fill the page otherwise. */
function reasons(missing) {
  const groups = Map.groupBy(missing, pair => pair.why);
  const lines = [...groups].map(([why, pairs]) => pairs.length === 1 ? describe(pairs[0]) : `${why}: ${pairs.length} connections are missing.`);
  const shown = lines.slice(0, 10);
  return html`<ul id="missing" class="missing">${shown.map(line => html`<li>${line}</li>`)}
    ${lines.length > shown.length ? html`<li>and ${lines.length - shown.length} more</li>` : ""}</ul>`;
}

function choose(event, pairs, redraw) {
  const cell = event.target.closest("td[data-pair]");
  if (cell) {
    chosen = pairs[Number(cell.dataset.pair)];
    redraw();
  }
}

/** Moves the focus through the triangular matrix with the arrow keys. */
function move(event) {
  const cell = event.target.closest("td[data-pair]");
  const step = {ArrowLeft: [0, -1], ArrowRight: [0, 1], ArrowUp: [-1, 0], ArrowDown: [1, 0]}[event.key];
  if (!cell || !step) return;
  const row = cell.parentElement.parentElement.rows[cell.parentElement.rowIndex + step[0]];
  const next = row?.cells[cell.cellIndex + step[1]];
  if (next?.dataset.pair) {
    event.preventDefault();
    next.focus();
  }
}

/** A small network has room to show the details in each cell. */
const details = pair => !pair.connected ? "" : html`
  <span>${pair.rttMillis === undefined ? "" : "ping "}${trip(pair)}</span> <span class="age">up ${age(pair)}</span>`;

function matrix({masternodes, pairs}, redraw) {
  let index = 0;
  const small = masternodes.length > 24;
  const large = masternodes.length <= 10;
  const focused = chosen ? id(chosen) : id(pairs[0]);
  return html`<div class="wide"><table class="matrix ${small ? "small" : large ? "large" : ""}" aria-label="Connections of each pair of masternodes"
      @pointerover=${event => choose(event, pairs, redraw)} @focusin=${event => choose(event, pairs, redraw)} @keydown=${move}>
    <tbody>${masternodes.map((name, row) => html`<tr>
      <th scope="row">${name}</th>
      ${masternodes.slice(0, row).map(() => {
        const pair = pairs[index];
        return html`<td data-pair=${index++} class=${kind(pair)} tabindex=${id(pair) === focused ? 0 : -1} aria-label=${describe(pair)}>${small && pair.connected ? "" : sign(pair)}${large ? details(pair) : ""}</td>`;
      })}
      <td class="self">${small ? "" : html`<span aria-hidden="true">${name}</span>`}</td>
    </tr>`)}</tbody>
  </table></div>`;
}

export function view(page, {redraw}) {
  const established = page.pairs.filter(pair => pair.connected);
  const missing = page.pairs.filter(pair => !pair.connected && !pair.restarting);
  const now = chosen && page.pairs.find(pair => id(pair) === id(chosen));
  return html`
    ${verdict(page.verdict)}
    <section>
      <h2><span id="established">${established.length}</span> of ${count(page.pairs.length, "connection")}</h2>
      ${missing.length === 0 ? "" : reasons(missing)}
      ${page.pairs.length === 0 ? html`<p>A single masternode has no connections.</p>` : matrix(page, redraw)}
      <p id="pair" class="pair">${now ? describe(now) : "Select a pair to see its direction, age and round-trip time."}</p>
      <p class="legend quiet"><span class="swatch there"></span> encrypted <span class="swatch open"></span> not encrypted <span class="swatch missing"></span> missing
        ${page.restarting.length === 0 ? "" : html`<span class="swatch restarting"></span> restarting in a rollout`}
        ${page.masternodes.length > 24 ? "" : "· The arrow points to the node that was dialled."}</p>
    </section>`;
}
