// The start page: the network's health, recent blocks and masternodes.
import {html} from "./lib/lit-html.js";
import {repeat} from "./lib/directives/repeat.js";
import {MANY, blockLink, count, fact, hashLink, heightFact, href, mark, masternodeLink, missedFact, prose, shortCommit, switchedOff, verdict} from "./common.js";

export const title = "Overview";

function facts(page) {
  const {status, spare, lacking, approving, paymentsStopped, masternodes, overdueSlots, pendingRollout} = page;
  const chain = status.chain || {};
  const counts = status.masternodes || {};
  const shared = counts.live > 0 && (chain.members > counts.desired || chain.masternodes?.some(one => !one.here));
  return html`<dl class="facts">
    ${heightFact("Height", page)}
    ${fact("Masternodes", html`<span id="live">${shared ? chain.live : counts.live ?? 0} of ${shared ? chain.members : counts.desired ?? masternodes.length}</span>`,
      `a block needs ${chain.quorum ?? "–"}, so ${lacking > 0 ? `${lacking} more must be live` : `${spare || "none"} may fail`}${shared ? `; ${counts.live ?? 0} of ${counts.desired ?? masternodes.length} of this network are live` : ""}`)}
    ${fact("Connections", html`<a id="connections" href=${href("/connections")}>${status.connections?.summary ?? "–"}</a>`, "one for each pair")}
    ${paymentsStopped ? fact("Payments", "Stopped", `finality needs the approval of ${chain.quorum ?? "–"} masternodes`) : fact("Payments", `${approving} of ${masternodes.length}`, shared ? "of this network's masternodes approve them" : "masternodes approve them")}
    ${missedFact(chain.missedSlots, overdueSlots, "since the first block")}
    ${fact("Version", html`<span id="version">${status.version ?? "–"}</span>`, pendingRollout ? `${pendingRollout.image} is pending` : status.image)}
  </dl>`;
}

function state(one, restarting) {
  if (one.ready) return mark(true, "ready");
  if (one.off) return switchedOff(one.off);
  if (restarting.includes(one.name)) return html`<span class="mark expected">restarting</span>`;
  return html`${mark(false, "", one.answers ? "not ready" : "unreachable")} <span class="quiet">${prose(one.reason)}</span>`;
}

const rows = (masternodes, restarting) => repeat(masternodes, one => one.name, one => html`
  <tr>
    <th scope="row">${masternodeLink(one.name)}</th>
    <td>${state(one, restarting)}</td>
    <td class="minor">${one.tier === "None" ? "full node" : one.tier}</td>
    <td>${one.version}</td>
    <td class="minor"><span class="hash short" title=${one.commit}>${shortCommit(one.commit)}</span></td>
    <td class="number">${one.answers ? one.height : ""}</td>
    <td class="minor">${one.headHash ? hashLink("blocks", one.headHash) : ""}</td>
    <td class="number minor">${one.answers ? one.peers : ""}</td>
  </tr>`);

const table = (masternodes, restarting) => html`
  <div class="wide"><table>
    <thead><tr><th scope="col">Name</th><th scope="col">State</th><th scope="col" class="minor">Tier</th><th scope="col">Version</th><th scope="col" class="minor">Commit</th>
      <th scope="col" class="number">Height</th><th scope="col" class="minor">Latest block</th><th scope="col" class="number minor">Peers</th></tr></thead>
    <tbody>${rows(masternodes, restarting)}</tbody>
  </table></div>`;

/** A large network lists the masternodes that are not ready, and collapses the full table. */
function list({masternodes, restarting}) {
  if (masternodes.length <= MANY) return table(masternodes, restarting);
  const unready = masternodes.filter(one => !one.ready);
  return html`
    ${unready.length === 0 ? html`<p>All of them are ready.</p>` : table(unready, restarting)}
    <details><summary>All ${masternodes.length}</summary>${table(masternodes, restarting)}</details>`;
}

const standbyRows = (chain, waitsFor) => repeat(chain.seats.waiting, one => one.nodeId, one => html`
  <tr>
    <th scope="row">${one.here ? masternodeLink(one.name) : one.name}</th>
    <td>${one.here ? "this network" : "another owner"}</td>
    <td>${waitsFor[one.nodeId]}</td>
    <td><span class="hash">${one.nodeId}</span></td>
  </tr>`);

/** Registered masternodes without a vote, of all owners. */
const standbys = (chain, waitsFor) => !chain?.seats?.waiting ? "" : html`
  <section id="standbys">
    <h2>${count(chain.seats.standbys, "standby")}</h2>
    <div class="wide"><table>
      <thead><tr><th scope="col">Name</th><th scope="col">Owner</th><th scope="col">Waits for</th><th scope="col">Node ID</th></tr></thead>
      <tbody>${standbyRows(chain, waitsFor)}</tbody>
    </table></div>
    ${chain.seats.held > 0 && chain.seats.waiting.some(one => !one.endorsed) ? html`<p>To give a vote to a standby whose owner you
      trust, run <code>timenet endorse NODE_ID</code> or add its node ID to <code>spec.endorse</code>.</p>` : ""}
  </section>`;

export const view = page => html`
  ${verdict(page.verdict)}
  ${facts(page)}
  <section>
    <h2>Latest blocks</h2>
    <ol class="blocks">${repeat(page.blocks.slice(0, 10), block => block.hash, block => html`<li>${blockLink(block.height)} <span class="hash">${block.hash.slice(0, 8)}</span></li>`)}</ol>
  </section>
  <section>
    <h2>${count(page.masternodes.length, "masternode")}</h2>
    ${list(page)}
  </section>
  ${standbys(page.status.chain, page.standbysWaitFor)}`;
