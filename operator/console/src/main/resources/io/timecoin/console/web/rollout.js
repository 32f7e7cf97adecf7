// The rollout page: the current or last rollout, its waves, and the part of each masternode.
import {html} from "./lib/lit-html.js";
import {MANY, ago, count, fact, mark, masternodeLink, moment, seconds, shortCommit, span, verdict} from "./common.js";
import {isRollingBack, waves} from "./waves.js";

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

const resumeCommand = page => html`<code>timenet resume${page.commandOptions}</code>`;

/** A pause that holds no rollout is not in the banner. */
const idlePause = page => page.spec.rollout?.paused && !page.paused
  ? html`<p class="notice">Rollouts are paused: the next change waits for ${resumeCommand(page)}.</p>` : "";

function buttons(page, key, redraw) {
  if (!key) {
    return html`<p class="quiet">To pause, resume, promote or roll back a rollout here, open the address that <code>timenet console${page.commandOptions}</code> prints.</p>`;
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
    ${page.paused ? html`<span class="quiet">In a terminal: ${resumeCommand(page)}</span>` : ""}
    <span role="status">${outcome}</span></p>`;
}

/** The names of the stages of a rollout in progress. One that has ended shows the step of its status. */
const STAGES = {preflight: "Preflight", upgrading: "Upgrading", held: "Held", aborting: "Aborting", "rolling back": "Rolling back"};

function step({status: {rollout}, stage, paused}) {
  if (paused && stage) return "Paused";
  return STAGES[stage] ?? (rollout.abortedAt && rollout.step === "RolledBack" ? "Aborted" : rollout.step);
}

function stepNote({status: {rollout}, stage, paused}) {
  if (rollout.step === "Paused") return html`after a failure, until <code>timenet rollback</code> or another spec`;
  if (rollout.completedAt) return ago(rollout.completedAt);
  if (paused && rollout.pausedAt) return `on request, ${ago(rollout.pausedAt)}`;
  if (stage === "preflight") return `checks the settings of ${rollout.preflight.pools.join(", ")}`;
  return stage === "held" ? "at the canaries" : "";
}

const isRolledBack = ({status}) => status.rollout.step === "RolledBack";

const isReturning = page => isRolledBack(page) || isRollingBack(page);

/** The image that runs once the rollout or its rollback has ended. */
function image(page) {
  const {rollout, stable} = page.status;
  const target = isReturning(page) ? stable?.image ?? rollout.from : rollout.image;
  const other = isReturning(page) ? rollout.image : rollout.from;
  const direction = isRolledBack(page) ? "rolled back from" : isReturning(page) ? "rolling back from" : "from";
  const note = other && other !== target ? html`${direction} <span class="unbroken">${other}</span>` : "";
  return fact("Image", html`<span id="image">${target}</span>`, note);
}

/** Omits today's date. */
const clockTime = time => new Date(time).toDateString() === new Date().toDateString() ? new Date(time).toLocaleTimeString() : moment(time);

function summary(page) {
  const {status} = page;
  const {rollout} = status;
  const end = rollout.completedAt ? new Date(rollout.completedAt) : Date.now();
  return html`<dl class="facts">
    ${image(page)}
    ${fact("State", html`<span id="step">${step(page)}</span>`, stepNote(page))}
    ${isRolledBack(page) ? "" : fact("Wave", html`<span id="wave">${rollout.wave ? `${rollout.wave} of ${rollout.waves}` : "–"}</span>`, isReturning(page) ? "of the rollback" : "")}
    ${fact("Blocks", html`<span id="height">${status.chain?.height ?? "–"}</span>`, status.chain?.advancedAt ? `last block ${ago(status.chain.advancedAt)}` : "")}
    ${fact("Missed slots", rollout.missedSlots ?? 0, "since it started")}
    ${fact("Time", html`<span id="time">${span((end - new Date(rollout.startedAt)) / 1000)}</span>`, `from ${clockTime(rollout.startedAt)}`)}
  </dl>
  ${rollout.changes?.length ? html`<p id="changes" class="quiet">${isRolledBack(page) ? "Fields that were rolled back" : "Changed fields"}: ${rollout.changes.join(", ")}</p>` : ""}`;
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

/** A large network lists the masternodes that have failed or are awaited, and collapses the full list. */
function masternodes(page) {
  const cards = list => html`<ul class="nodes">${list.map(one => masternode(one, page))}</ul>`;
  const all = page.masternodes;
  const noted = all.filter(one => one.failure || one.waitingFor).slice(0, MANY);
  const tally = [...Map.groupBy(all, one => label(one, page))].map(([state, list]) => `${list.length} ${state}`);
  return html`
    <h2>${count(all.length, "masternode")}</h2>
    ${all.length <= MANY ? cards(all) : html`${noted.length > 0 ? cards(noted) : ""}<details><summary>${tally.join(", ")}</summary>${cards(all)}</details>`}`;
}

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

function event(line, isWarning) {
  const [, at, reason, message] = line.match(/^(\S*) ?(?:(\w+): )?(.*)/s);
  return html`<li class=${isWarning ? "warning" : ""}><time datetime=${at}>${moment(at)}</time>
    <b>${isWarning ? html`<span role="img" aria-label="Warning">⚠\ufe0e</span> ` : ""}${reason}</b> <span>${message}</span></li>`;
}

export function view(page, redraw, key) {
  const {status} = page;
  const isCommandAtButton = key && page.verdict.command.startsWith("timenet resume");
  return html`
    ${verdict(isCommandAtButton ? {...page.verdict, command: ""} : page.verdict)}
    ${buttons(page, key, redraw)}
    ${idlePause(page)}
    ${status.rollout ? summary(page) : html`<p>There has been no rollout yet.</p>`}
    ${waves(page)}
    ${status.rollout ? masternodes(page) : ""}
    ${status.history?.length ? history(status.history) : ""}
    <h2>Events</h2>
    <ol class="events">${page.events.map(line => event(line, page.warningEvents.includes(line)))}</ol>`;
}
