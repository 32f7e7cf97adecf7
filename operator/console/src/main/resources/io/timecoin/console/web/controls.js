// The buttons of the rollout page. Each sends the offer that it showed, and reports its progress and its result.
import {html} from "./lib/lit-html.js";
import {clockTime, href, prose} from "./common.js";
import {isFromConsole} from "./polling.js";

/** On a cluster, the console itself waits 20 seconds for the operator. */
const TIMEOUT_MILLIS = 45000;

/**
 * A success is shown this long, and so is a refusal whose cause the page cannot see, such as a full disk. Later it would
 * read as a comment on whatever has happened since.
 */
const RESULT_MILLIS = 30000;

const BUTTONS = {
  "pause": {label: "Pause", result: offer => offer.text.includes("continues") ? "The rollback continues. Later rollouts were paused" : "Rollouts were paused"},
  "resume": {label: "Resume", result: () => "Rollouts were resumed"},
  "promote": {label: "Promote", asks: true, result: () => "The rollout was promoted"},
  "roll-back": {label: "Roll back", asks: true, result: offer => `The operator accepted the request to ${offer.text}`},
};

const UNAUTHORIZED = 401;

/** The last request: its change, its offer, and a state of sending, stored, done or failed. */
let request = null;

/** Sends a change. Returns nothing, or the text of its failure, with the refusal if the console has sent one. */
async function send(change, offer, key) {
  try {
    const response = await fetch(href(`/rollout/${change}?offer=${offer.id}`),
      {method: "POST", headers: {"X-Console-Key": key}, signal: AbortSignal.timeout(TIMEOUT_MILLIS)});
    if (!isFromConsole(response)) return {text: `A proxy in front of the console answered with HTTP ${response.status}. Check its log, and this page.`};
    if (response.ok) return null;
    const answer = await response.json();
    return {text: `Nothing was changed: ${answer.error}.`, refusal: {status: response.status, key, offer: answer.offer ?? offer}};
  } catch {
    return {text: "The console did not answer, but the request may have reached it. Check this page before you ask again."};
  }
}

async function press(change, offer, {key, redraw, refresh}) {
  if (BUTTONS[change].asks && !confirm(`Do you want to ${offer.text}?`)) return;
  request = {change, offer, state: "sending"};
  redraw();
  const failure = await send(change, offer, key);
  request = {change, offer, state: failure ? "failed" : "stored", failure, at: Date.now()};
  redraw();
  refresh();
}

const isSame = (one, other) => one.id === other.id && one.text === other.text;
const hasExpired = ({at}) => Date.now() - at > RESULT_MILLIS;

/** A refusal goes with its cause: the wrong key, or the state of the network that has overtaken the offer. */
function isLifted({change, offer: pressed, failure: {refusal}}, page, key) {
  if (refusal.status === UNAUTHORIZED) return key !== refusal.key;
  const now = page.offers[change];
  if (isSame(refusal.offer, pressed)) return !isSame(now, pressed) || hasExpired(request);
  // A poll that began before the refusal still brings the offer that was pressed.
  return !isSame(now, refusal.offer) && !isSame(now, pressed);
}

/**
 * A request has taken effect once its offer is gone, and the operator has seen the spec. One whose outcome is unknown
 * stays on the page.
 */
function settle(page, key) {
  if (request?.state === "stored" && page.statusIsCurrent && page.offers[request.change].id !== request.offer.id) {
    request = {...request, state: "done", at: Date.now()};
  }
  if (request?.state === "done" ? hasExpired(request) : request?.failure?.refusal && isLifted(request, page, key)) request = null;
}

const OUTCOMES = {
  sending: ({offer}) => `Asking to ${offer.text} …`,
  stored: ({offer}) => `Waiting for the operator to ${offer.text} …`,
  done: ({change, offer, at}) => `${BUTTONS[change].result(offer)} at ${clockTime(at)}.`,
  failed: ({failure}) => prose(failure.text),
};

/**
 * A button stays focusable while it cannot be used. It ignores the second click of a double click, by which time Pause
 * may have become Resume.
 */
function button(change, page, tab) {
  const offer = page.offers[change];
  const isUsable = offer.possible && request?.state !== "sending";
  return html`<button id=${change} aria-disabled=${!isUsable} title=${offer.text}
    @click=${event => isUsable && event.detail < 2 && press(change, offer, tab)}>${BUTTONS[change].label}</button>`;
}

export const resumeCommand = page => html`<code>timenet resume${page.commandOptions}</code>`;

export function controls(page, tab) {
  if (!tab.key) {
    return html`<p class="quiet">To pause, resume, promote or roll back a rollout here, open the address that <code>timenet console${page.commandOptions}</code> prints.</p>`;
  }
  settle(page, tab.key);
  return html`
    <p class="buttons">
      ${button(page.spec.rollout?.paused ? "resume" : "pause", page, tab)}
      ${page.held ? button("promote", page, tab) : ""}
      ${button("roll-back", page, tab)}
      ${page.paused ? html`<span class="quiet">In a terminal: ${resumeCommand(page)}</span>` : ""}
    </p>
    <p id="outcome" role="status" class=${request?.state ?? ""}>${request ? OUTCOMES[request.state](request) : ""}</p>`;
}
