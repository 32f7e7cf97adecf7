// Formatters and templates that several pages share.
import {html} from "./lib/lit-html.js";

/** Above this many masternodes, a full list would bury those with a problem. */
export const MANY = 20;

export const short = hash => (hash || "").slice(0, 12);

/** Abbreviates a commit's hash, and keeps a suffix such as -dirty. */
export const shortCommit = commit => (commit || "").replace(/^([0-9a-f]{12})[0-9a-f]+/, "$1");

/** Links to an explorer page, with the abbreviated hash as its text. */
export const hashLink = (kind, hash) =>
  html`<a class="hash short" href=${`/${kind}/${encodeURIComponent(hash)}`} title=${hash}>${short(hash)}</a>`;

export const blockLink = height => html`<a href=${`/blocks/${height}`}>${height}</a>`;

export const masternodeLink = name => html`<a href=${`/masternodes/${encodeURIComponent(name)}`}>${name}</a>`;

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

/** Its spaces do not break, so that it stays on one line. */
export const ago = time => `${since(time)} ago`.replaceAll(" ", "\u00a0");

export const moment = time => new Date(time).toLocaleString(undefined, {dateStyle: "medium", timeStyle: "medium"});

export const time = value =>
  html`<time datetime=${new Date(value).toISOString()} title=${moment(value)}>${ago(value)}</time>`;

export const count = (number, noun) => `${number} ${noun}${number === 1 ? "" : "s"}`;

export const fact = (name, value, note = "") =>
  html`<div class="fact"><dt>${name}</dt><dd>${value}</dd>${note ? html`<dd class="note">${note}</dd>` : ""}</div>`;

export const mark = (good, yes, no) => html`<span class=${good ? "mark good" : "mark bad"}>${good ? yes : no}</span>`;

/** Marks a masternode that a user has stopped or hibernated. */
export const switchedOff = state => html`<span class="mark idle">${state}</span>`;

/** Drops conditions that repeat a message, because several often share one cause. */
const distinct = troubles => troubles.filter((one, index) => troubles.findIndex(other => other.message === one.message) === index);

const conditions = (list, kind) => list.length === 0 ? "" : html`<ul class=${kind}>${distinct(list).map(one => html`
  <li><b>${one.title}</b>${one.since ? html` <span class="quiet amount">(for ${since(one.since)})</span>` : ""}: ${one.message}</li>`)}</ul>`;

/**
 * Renders the health summary above every live page, with a rollout's progress, the unhealthy conditions and the
 * warnings.
 */
export const verdict = ({level, sentence, advice, command, progress, troubles, warnings}) => html`
  <section class="verdict ${level} ${troubles.length === 0 ? "" : "troubled"}" aria-live="polite">
    <h1>${sentence}</h1>
    ${advice ? html`<p>${advice}</p>` : ""}
    ${command ? html`<pre id="command">${command}</pre>` : ""}
    ${progress ? html`<p id="progress"><b>Progress:</b> ${progress}</p>` : ""}
    ${conditions(troubles, "troubles")}
    ${conditions(warnings, "warnings")}
  </section>`;
