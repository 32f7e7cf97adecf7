// The rollout page: the current or last rollout, its waves, and the part of each masternode.
import {html} from "./lib/lit-html.js";
import {repeat} from "./lib/directives/repeat.js";
import {MANY, ago, clockTime, count, fact, heightFact, mark, masternodeLink, missedFact, moment, prose, seconds, shortCommit, span, verdict, words} from "./common.js";
import {controls, resumeCommand} from "./controls.js";
import {blockedWave, isRollingBack, pending, waves} from "./waves.js";

export const title = "Rollout";

/** A pause that holds no rollout is not in the banner. */
const idlePause = page => page.spec.rollout?.paused && !page.paused
  ? html`<p class="notice">Rollouts are paused: ${page.stage === "aborting" ? "the rollback continues, but " : ""}the next change waits for ${resumeCommand(page)}.</p>` : "";

/** The names of the stages of a rollout in progress. One that has ended shows the step of its status. */
const STAGES = {preflight: "Preflight", upgrading: "Upgrading", held: "Held", aborting: "Aborting", "rolling back": "Rolling back"};

function step({status: {rollout}, stage, paused, verdict, returnsToEarlierImage}) {
  if (verdict.blocked) return "Blocked";
  if (paused && stage) return "Paused";
  if (stage === "upgrading" && returnsToEarlierImage) return STAGES["rolling back"];
  return STAGES[stage] ?? (rollout.abortedAt && rollout.step === "RolledBack" ? "Aborted" : words(rollout.step));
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

function summary(page) {
  const {status} = page;
  const {rollout} = status;
  const wave = blockedWave(page)?.wave ?? rollout.wave;
  const end = rollout.completedAt ? new Date(rollout.completedAt) : Date.now();
  return html`
  ${page.stage ? "" : html`<h2>Last rollout</h2>`}
  <dl class="facts">
    ${image(page)}
    ${fact("State", html`<span id="step">${step(page)}</span>`, stepNote(page))}
    ${isRolledBack(page) ? "" : fact("Wave", html`<span id="wave">${wave ? `${wave} of ${page.totalWaves}` : "–"}</span>`, isReturning(page) ? "of the rollback" : "")}
    ${heightFact("Blocks", page)}
    ${missedFact(rollout.missedSlots, rollout.completedAt ? 0 : page.overdueSlots, rollout.completedAt ? "during the rollout" : "since it started")}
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

/** A masternode that does not answer, although no wave restarts it. Its part in the rollout would mislead. */
const isDown = one => !one.answers && (one.off || one.state !== "in work");

function label(one, page) {
  if (isDown(one) && !one.failure) return one.off || "unreachable";
  if (isRolledBack(page)) return one.state === "done" ? "not rolled back" : one.failure ? "failed, rolled back" : "stable revision";
  if (one.failure) return "failed";
  if (one.state === "in work" && (page.paused || page.held)) return page.paused ? "paused" : "held";
  return STATES[one.state].label;
}

const masternode = (one, page) => html`
  <li class="node ${isDown(one) ? "down" : STATES[one.state].style} ${one.failure ? "failed" : ""}">
    <b>${masternodeLink(one.name)}</b> <span class="state">${label(one, page)}</span>
    <span class="quiet">${one.failure ? one.off : ""} ${one.version} ${shortCommit(one.commit)} ${one.height ? `at ${one.height}` : ""}</span>
    ${one.failure ? html`<p>${prose(one.failure)}</p>` : one.waitingFor && !one.off ? html`<p>${prose(one.waitingFor)}</p>` : ""}</li>`;

/** A large network lists the masternodes that have failed or are awaited, and collapses the full list. */
function masternodes(page) {
  const cards = list => html`<ul class="nodes">${repeat(list, one => one.name, one => masternode(one, page))}</ul>`;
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
      <td>${mark(one.outcome === "Complete", words(one.outcome), words(one.outcome))}${one.reason ? html` <span class="quiet">${prose(one.reason)}</span>` : ""}</td>
      <td class="minor">${one.startedAt ? moment(one.startedAt) : ""}</td><td>${one.duration ? span(seconds(one.duration)) : ""}</td>
      <td class="number minor">${one.waves}</td><td class="number minor">${one.missedSlots}</td></tr>`)}</tbody>
  </table></div>`;

function event(line, isWarning) {
  const [, at, reason, message] = line.match(/^(\S*) ?(?:(\w+): )?(.*)/s);
  return html`<li class=${isWarning ? "warning" : ""}><time datetime=${at}>${moment(at)}</time>
    <b>${isWarning ? html`<span role="img" aria-label="Warning">⚠\ufe0e</span> ` : ""}${words(reason ?? "")}</b> <span>${prose(message)}</span></li>`;
}

export function view(page, tab) {
  const {status} = page;
  const isCommandAtButton = tab.key && page.verdict.command.startsWith("timenet resume");
  return html`
    ${verdict(isCommandAtButton ? {...page.verdict, command: ""} : page.verdict)}
    ${controls(page, tab)}
    ${idlePause(page)}
    ${pending(page)}
    ${status.rollout ? summary(page) : html`<p>There has been no rollout yet.</p>`}
    ${waves(page)}
    ${status.rollout ? masternodes(page) : ""}
    ${status.history?.length ? history(status.history) : ""}
    <h2>Events</h2>
    <ol class="events">${repeat(new Set(page.events), line => line, line => event(line, page.warningEvents.includes(line)))}</ol>`;
}
