// The rollout page: the current or last rollout, for each masternode.
import {html} from "./lib/lit-html.js";
import {ago, count, fact, mark, masternodeLink, moment, seconds, shortCommit, span, verdict} from "./common.js";

export const title = "Rollout";

/** The progress or error message of the last requested change. */
let outcome = "";

async function change(what, key, redraw) {
  outcome = "…";
  redraw();
  outcome = await failureOf(what, key);
  redraw();
}

/** Sends a change, and returns why it failed; empty if it did not. */
async function failureOf(what, key) {
  try {
    const answer = await fetch(`/rollout/${what}`, {method: "POST", headers: {"X-Console-Key": key}});
    if (answer.ok) return "";
    return answer.headers.get("Content-Type") === "application/json"
      ? (await answer.json()).error
      : `A proxy in front of the console answered with HTTP ${answer.status}. Check its log.`;
  } catch {
    return "The console does not answer. Try again.";
  }
}

function buttons(page, key, redraw) {
  if (!key) {
    return html`<p class="quiet">To pause, promote or roll back a rollout here, open the address that <code>timenet console${page.commandOptions}</code> prints.</p>`;
  }
  const paused = page.spec.rollout?.paused;
  const back = page.rollback;
  const isChanging = (page.stage && page.stage !== "aborting") || page.status.plan?.length > 0 || page.status.scaling;
  return html`<p class="buttons">
    ${paused
      ? html`<button id="resume" @click=${() => change("resume", key, redraw)}>Resume</button>`
      : html`<button id="pause" ?disabled=${!isChanging} title=${isChanging ? "" : "there is no rollout to pause"} @click=${() => change("pause", key, redraw)}>Pause</button>`}
    ${page.held ? html`<button id="promote" @click=${() =>
      confirm("Continue the rollout to every masternode?") && change("promote", key, redraw)}>Promote</button>` : ""}
    <button id="roll-back" ?disabled=${!back.possible} title=${back.text} @click=${() =>
      confirm(`Do you want to ${back.text}?`) && change("roll-back", key, redraw)}>Roll back</button>
    <span role="status">${outcome}</span></p>
    ${paused && !page.paused && !page.goesOn ? html`<p class="quiet">Rollouts are paused: the next change waits until you resume.</p>` : ""}`;
}

/** The stages that say more than the step in the status. */
const STAGES = {preflight: "Preflight", held: "Held", aborting: "Aborting"};

function step({status: {rollout}, stage, paused}) {
  if (paused && stage) return "Paused";
  return STAGES[stage] ?? (rollout.abortedAt && rollout.step === "RolledBack" ? "Aborted" : rollout.step);
}

function stepNote({status: {rollout}, stage, paused}) {
  if (rollout.completedAt) return ago(rollout.completedAt);
  if (paused && rollout.pausedAt) return `on request, ${ago(rollout.pausedAt)}`;
  if (stage === "preflight") return `checks the settings of ${rollout.preflight.pools.join(", ")}`;
  return stage === "held" ? `at the canaries; waits for ${rollout.waitingFor}` : "";
}

const isRolledBack = ({status}) => status.rollout.step === "RolledBack";

const isReturning = page => isRolledBack(page) || page.stage === "aborting" || page.stage === "rolling back";

/** The image that runs once the rollout or its rollback has ended. */
function image(page) {
  const {rollout, stable} = page.status;
  const target = isReturning(page) ? stable?.image ?? rollout.from : rollout.image;
  const other = isReturning(page) ? rollout.image : rollout.from;
  const direction = isRolledBack(page) ? "rolled back from" : isReturning(page) ? "rolling back from" : "from";
  const note = other && other !== target ? html`${direction} <span class="unbroken">${other}</span>` : "";
  return fact("Image", html`<span id="image">${target}</span>`, note);
}

function summary(page) {
  const {status} = page;
  const {rollout} = status;
  return html`<dl class="facts">
    ${image(page)}
    ${fact("State", html`<span id="step">${step(page)}</span>`, stepNote(page))}
    ${isRolledBack(page) ? "" : fact(isReturning(page) ? "Wave of the rollback" : "Wave", `${rollout.wave} of ${rollout.waves}`, rollout.completedAt ? "" : rollout.upgrading?.join(", ") ?? "")}
    ${fact("Blocks", html`<span id="height">${status.chain?.height ?? "–"}</span>`, status.chain?.advancedAt ? `last block ${ago(status.chain.advancedAt)}` : "")}
    ${fact("Missed slots", rollout.missedSlots ?? 0, "since it started")}
    ${fact("Time", span(((rollout.completedAt ? new Date(rollout.completedAt) : Date.now()) - new Date(rollout.startedAt)) / 1000), `from ${moment(rollout.startedAt)}`)}
  </dl>
  ${rollout.changes?.length ? html`<p id="changes">${isRolledBack(page) ? "Rolled back" : "Changed"}: ${rollout.changes.join(", ")}</p>` : ""}`;
}

/** Causes come before their effects, so during a restart only the first gate that waits says anything new. */
function gates(page) {
  if (page.paused) return html`<p class="quiet">The gates are measured again when the rollout resumes.</p>`;
  const first = page.gates.find(gate => gate.waitsFor);
  const expected = page.waveIsRecent && page.verdict.troubles.length === 0;
  const item = gate => {
    if (gate.holds) return ["holds", "passed"];
    if (expected && page.restarting.length > 0 && gate !== first) return ["open", "after the restart"];
    return gate.waitsFor ? ["waits", gate.waitsFor] : ["open", "not measured yet"];
  };
  return html`
    <h2>Gates of the wave</h2>
    <ol class="gates ${expected ? "expected" : ""}" aria-label="Gates of the wave">${page.gates.map(gate => {
      const [style, text] = item(gate);
      return html`<li class=${style}><b>${gate.name}</b> ${text}</li>`;
    })}</ol>`;
}

const STATES = {
  "to come": {label: "pending", style: "idle"},
  "in work": {label: "rolling", style: "busy"},
  "done": {label: "done", style: "good"},
  "as before": {label: "unchanged", style: "idle"},
};

function label(one, page) {
  if (isRolledBack(page)) return one.state === "done" ? "not rolled back" : one.failure ? "failed, rolled back" : "stable revision";
  if (one.failure) return "failed";
  if (one.state === "in work" && (page.paused || page.held)) return page.paused ? "paused" : "held";
  return STATES[one.state].label;
}

const masternode = (one, page) => html`
  <li class="node ${STATES[one.state].style} ${one.failure ? "failed" : ""}">
    <b>${masternodeLink(one.name)}</b> <span class="state">${label(one, page)}</span>
    <span class="quiet">${one.off} ${one.version} ${shortCommit(one.commit)} ${one.height ? `at ${one.height}` : ""}</span>
    ${one.failure ? html`<p>${one.failure}</p>` : one.waitingFor ? html`<p>${one.waitingFor}</p>` : ""}</li>`;

const waves = plan => html`
  <h2>Remaining waves</h2>
  <ol class="waves">${plan.map(wave => html`<li>${wave.masternodes.join(", ")}</li>`)}</ol>`;

const history = records => html`
  <h2>History</h2>
  <div class="wide"><table id="history">
    <thead><tr><th scope="col">Image</th><th scope="col">Outcome</th><th scope="col" class="minor">Started</th><th scope="col">Duration</th>
      <th scope="col" class="number minor">Waves</th><th scope="col" class="number minor">Missed slots</th></tr></thead>
    <tbody>${records.map(one => html`<tr>
      <th scope="row">${one.image}</th>
      <td>${mark(one.outcome === "Complete", one.outcome, one.outcome)}${one.reason ? html` <span class="quiet">${one.reason}</span>` : ""}</td>
      <td class="minor">${one.startedAt ? moment(one.startedAt) : ""}</td><td>${one.duration ? span(seconds(one.duration)) : ""}</td>
      <td class="number minor">${one.waves}</td><td class="number minor">${one.missedSlots}</td></tr>`)}</tbody>
  </table></div>`;

function event(line) {
  const space = line.indexOf(" ");
  return html`<li><time datetime=${line.slice(0, space)}>${moment(line.slice(0, space))}</time> ${line.slice(space + 1)}</li>`;
}

export function view(page, redraw, key) {
  const {status} = page;
  return html`
    ${verdict(page.verdict)}
    ${buttons(page, key, redraw)}
    ${!status.rollout ? html`<p>There has been no rollout yet.</p>` : html`
      ${summary(page)}
      ${page.goesOn && page.stage !== "preflight" ? gates(page) : ""}
      <h2>${count(page.masternodes.length, "masternode")}</h2>
      <ul class="nodes">${page.masternodes.map(one => masternode(one, page))}</ul>`}
    ${status.plan?.length ? waves(status.plan) : ""}
    ${status.history?.length ? history(status.history) : ""}
    <h2>Events</h2>
    <ol class="events">${page.events.map(event)}</ol>`;
}
