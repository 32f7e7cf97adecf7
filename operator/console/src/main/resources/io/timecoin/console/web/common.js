// Formatters and templates that several pages share.
import {html} from "./lib/lit-html.js";

/** Above this many masternodes, a full list would bury those with a problem. */
export const MANY = 20;

/** The address of the start page. A proxy may serve it below any path. */
export const ROOT = new URL("..", import.meta.url);

/** Returns the address of a path of the console, such as /blocks/17. */
export const href = path => ROOT.pathname + path.slice(1);

/** Turns a name of the API into words: RolledBack becomes "Rolled back". */
export const words = name => name.replace(/(?<=\w)[A-Z]/g, letter => ` ${letter.toLowerCase()}`);

export const short = hash => (hash || "").slice(0, 12);

/** Abbreviates a commit's hash, and keeps a suffix such as -dirty. */
export const shortCommit = commit => (commit || "").replace(/^([0-9a-f]{12})[0-9a-f]+/, "$1");

/** Links to an explorer page, with the abbreviated hash as its text. */
export const hashLink = (kind, hash) =>
  html`<a class="hash short" href=${href(`/${kind}/${encodeURIComponent(hash)}`)} title=${hash}>${short(hash)}</a>`;

export const blockLink = height => html`<a href=${href(`/blocks/${height}`)}>${height}</a>`;

export const masternodeLink = name => html`<a href=${href(`/masternodes/${encodeURIComponent(name)}`)}>${name}</a>`;

/** Formats a duration in the largest unit that fits. */
export function span(seconds) {
  const whole = Math.max(0, Math.round(seconds));
  if (whole < 120) return `${whole} s`;
  if (whole < 7200) return `${Math.round(whole / 60)} min`;
  if (whole < 172800) return `${Math.round(whole / 3600)} h`;
  return `${Math.round(whole / 86400)} days`;
}

const UNITS = {h: 3600, m: 60, s: 1};

/** Parses a duration from the status, such as 2m45s, into seconds. */
export const seconds = text =>
  [...text.matchAll(/([0-9.]+)([hms])/g)].reduce((sum, [, number, unit]) => sum + number * UNITS[unit], 0);

const since = time => span((Date.now() - new Date(time)) / 1000);

const unbroken = text => text.replaceAll(" ", "\u00a0");

export const ago = time => unbroken(`${since(time)} ago`);

const secondsUntil = time => (new Date(time) - Date.now()) / 1000;

/** A time that is fewer seconds ahead may only show that clocks differ. */
const CLOCK_TOLERANCE = 10;

const isAhead = time => secondsUntil(time) > CLOCK_TOLERANCE;

const within = time => unbroken(`in ${span(secondsUntil(time))}`);

export const moment = time => new Date(time).toLocaleString(undefined, {dateStyle: "medium", timeStyle: "medium"});

/** Omits today's date. */
export const clockTime = time => new Date(time).toDateString() === new Date().toDateString() ? new Date(time).toLocaleTimeString() : moment(time);

/** A block that came before its slot has a time in the future. */
export const time = value =>
  html`<time datetime=${new Date(value).toISOString()} title=${moment(value)}>${isAhead(value) ? within(value) : ago(value)}</time>`;

/** Shows the timestamps in a message of the operator in the reader's time zone. */
export const prose = message => message.replace(/\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)/g, clockTime);

export const count = (number, noun) => `${number} ${noun}${number === 1 ? "" : "s"}`;

export const fact = (name, value, note = "") =>
  html`<div class="fact"><dt>${name}</dt><dd>${value}</dd>${note ? html`<dd class="note">${note}</dd>` : ""}</div>`;

export const mark = (good, yes, no) => html`<span class=${good ? "mark good" : "mark bad"}>${good ? yes : no}</span>`;

/** Marks a masternode that a user has stopped or hibernated. */
export const switchedOff = state => html`<span class="mark idle">${state}</span>`;

/** The height, when the last block came, and when the next is due unless that is at once. */
export function heightFact(name, {status: {chain}, nextSlot}) {
  const last = chain?.height > 0 && chain.advancedAt ? `last block ${ago(chain.advancedAt)}` : "";
  const next = nextSlot && isAhead(nextSlot) ? `next due at ${clockTime(nextSlot)}` : "";
  return fact(name, html`<span id="height">${chain?.height ?? "–"}</span>`, [last, next].filter(part => part).join("; "));
}

/** The nodes count a slot as missed only when they decide its block, so the slots that are overdue are added. */
export const missedFact = (counted, overdue, since) => fact("Missed slots", html`<span id="missed">${(counted ?? 0) + overdue}</span>`,
  overdue > 0 ? `${since}, including ${overdue} without a block so far` : since);

/** Drops conditions that repeat a message, because several often share one cause. */
const distinct = troubles => troubles.filter((one, index) => troubles.findIndex(other => other.message === one.message) === index);

const conditions = (list, kind) => list.length === 0 ? "" : html`<ul class=${kind}>${distinct(list).map(one => html`
  <li><b>${words(one.title)}</b>${one.since ? html` <span class="quiet amount">(for ${since(one.since)})</span>` : ""}: ${prose(one.message)}</li>`)}</ul>`;

/**
 * Renders the health summary above every live page, with a rollout's progress, the unhealthy conditions and the
 * warnings.
 */
export const verdict = ({level, sentence, advice, command, progress, blocked, troubles, warnings}) => html`
  <section class="verdict ${level} ${troubles.length === 0 ? "" : "troubled"}">
    <h1 aria-live="polite">${sentence}</h1>
    ${advice ? html`<p>${advice}</p>` : ""}
    ${command ? html`<pre id="command">${command}</pre>` : ""}
    ${progress ? html`<p id="progress"><b>Progress:</b> ${prose(progress)}</p>` : ""}
    ${blocked ? html`<p id="blocked"><b>Rollout blocked by:</b> ${prose(blocked)}</p>` : ""}
    ${conditions(troubles, "troubles")}
    ${conditions(warnings, "warnings")}
  </section>`;
