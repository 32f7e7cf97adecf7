// The steps of a rollout as a timeline: the preflight, each wave, and the final gate.
import {html} from "./lib/lit-html.js";
import {count, masternodeLink, moment, prose} from "./common.js";

/** A wave shows this many masternodes, and the rest on request. */
const NAMES = 8;

export const isRollingBack = page => page.stage === "aborting" || page.stage === "rolling back";

const isAtFinalGate = page => page.status.rollout.step.startsWith("FinalGate");

/** Causes come before their effects, so during a restart only the first gate that waits says anything new. */
function gates(page) {
  const first = page.gates.find(gate => gate.waitsFor);
  const expected = (page.waveIsRecent || page.awaitsFirstBlock) && page.verdict.troubles.every(one => one.type === "RolloutComplete");
  const waits = gate => !gate.holds && gate.waitsFor && !(expected && page.restarting.length > 0 && gate !== first);
  const [holds, waiting, open] = [["holds", "passed"], ["waits", "waiting"], ["open", "not checked yet"]];
  return html`
    <ol class="gates ${expected ? "expected" : ""}" aria-label="Gates">${page.gates.map(gate => {
      const [style, state] = gate.holds ? holds : waits(gate) ? waiting : open;
      return html`<li class=${style} title=${state}><b>${gate.name}</b><span class="unseen"> ${state}</span></li>`;
    })}</ol>
    ${page.gates.filter(waits).map(gate => html`<p><b>${gate.name}:</b> ${prose(gate.waitsFor)}</p>`)}`;
}

function hold({status, commandOptions}) {
  return status.conditions.some(one => one.reason === "AwaitingPromotion")
    ? html`<p>The canaries have passed. Press Promote to continue, or run <code>timenet promote${commandOptions}</code>.</p>`
    : html`<p>The canaries soak until ${moment(status.rollout.hold.soakUntil)}, and the gates keep checking them.</p>`;
}

const blocked = page => ["blocked", html`<p>${prose(page.verdict.blocked)}</p>`];

/** The label and the details of the step that the rollout is at. */
function current(page) {
  if (page.verdict.blocked) return blocked(page);
  if (page.paused) return ["paused", html`<p>Its gates are measured again after <code>timenet resume</code>.</p>`];
  if (page.held) return ["held", html`${gates(page)}${hold(page)}`];
  if (page.awaitsFirstBlock) return ["waits for a block", gates(page)];
  const {waitingFor} = page.status.rollout;
  const isAtGate = !waitingFor || page.gates.some(gate => waitingFor.startsWith(`${gate.name}: `) && gate.waitsFor);
  return ["in progress", html`${gates(page)}${isAtGate ? "" : html`<p><b>Waiting for:</b> ${prose(waitingFor)}</p>`}`];
}

function step(state, title, subject, [label, details] = [state, ""]) {
  return html`<li class="${state.replace(" ", "-")} ${label === "blocked" ? "blocked" : ""}" aria-current=${state === "current" ? "step" : "false"}>
    <h3>${title}</h3><div class="subject">${subject}</div><span class="state">${label}</span>
    ${details ? html`<div class="details">${details}</div>` : ""}</li>`;
}

const links = names => names.map(name => html`${masternodeLink(name)} `);

function members({masternodes}) {
  if (masternodes.length <= NAMES) {
    return html`${links(masternodes)}`;
  }
  return html`<details><summary>${count(masternodes.length, "masternode")}</summary>${links(masternodes)}</details>`;
}

/** A rollout that is blocked between two waves has no current one, and is shown at the next. */
export const blockedWave = page =>
  page.verdict.blocked && !page.wavesArePending ? page.waves.find(one => one.state !== "passed") : undefined;

function wave(one, page) {
  const state = one === blockedWave(page) ? "current" : one.state;
  return step(state, `Wave ${one.wave}`, members(one), state === "current" ? current(page) : undefined);
}

function preflight(page) {
  const checks = page.status.rollout.preflight;
  const subject = html`<span class="quiet">the image and its settings</span>`;
  if (page.stage === "preflight" || checks?.step === "Running") {
    return step("current", "Preflight", subject, [page.paused ? "paused" : "in progress", checks.message ? html`<p>${checks.message}</p>` : ""]);
  }
  if (!checks || isRollingBack(page)) return "";
  return checks.step === "Passed" ? step("passed", "Preflight", subject) : step("skipped", "Preflight", html`<span class="quiet">${checks.message}</span>`);
}

function finalGate(page) {
  const subject = html`<span class="quiet">the whole network</span>`;
  return isAtFinalGate(page) ? step("current", "Final gate", subject, current(page)) : step("to come", "Final gate", subject);
}

/** Renders the change that waits for a pause to end or for its window, if there is one. */
export function pending(page) {
  const {pendingRollout: next, wavesArePending} = page;
  if (!next && !wavesArePending) return "";
  return html`<section id="pending">
    <h2>Pending${next ? html`: <span id="pending-image">${next.image}</span>` : " change"}</h2>
    ${next?.changes.length ? html`<p class="quiet">Changed fields: ${next.changes.join(", ")}</p>` : ""}
    ${wavesArePending ? html`<ol class="waves">${page.waves.map(one => wave(one, page))}</ol>` : ""}
  </section>`;
}

/** Renders the steps of the rollout that is in progress, if there is one. */
export function waves(page) {
  return !page.stage || page.wavesArePending ? "" : html`
    <h2>${isRollingBack(page) ? "Waves of the rollback" : "Waves"}</h2>
    <ol class="waves">${preflight(page)}${page.waves.map(one => wave(one, page))}${finalGate(page)}</ol>`;
}
