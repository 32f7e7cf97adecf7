// Routes the URL to a page, and keeps live pages up to date.
import {html, render} from "./lib/lit-html.js";
import * as overview from "./overview.js";
import * as connections from "./connections.js";
import * as rollout from "./rollout.js";
import * as charts from "./charts.js";
import {address, block, blocks, masternode, transaction} from "./explorer.js";

const KEY = "key";
const POLL_MILLIS = 1000;
const TIMEOUT_MILLIS = 30000;
const content = document.getElementById("content");
const link = document.getElementById("link");

const followed = {"": overview, connections, rollout, charts};
const found = {blocks: block, transactions: transaction, addresses: address, masternodes: masternode};

/** Moves the key from the URL that timenet console prints into this tab's session storage. */
function takeKey() {
  const given = new URLSearchParams(location.hash.slice(1)).get(KEY);
  if (given) {
    sessionStorage.setItem(KEY, given);
    history.replaceState(null, "", location.pathname + location.search);
  }
  return sessionStorage.getItem(KEY);
}

function view([first = "", second]) {
  if (first in followed) return followed[first];
  if (first === "blocks" && !second) return blocks;
  return found[first];
}

/** Renders a view, which replaces the loading placeholder on the first call. */
function put(view) {
  if (!content.hasAttribute("data-answered")) content.replaceChildren();
  content.dataset.answered = "";
  render(view, content);
}

function problem(message) {
  put(html`<h1>Nothing to show</h1><p id="problem">${message}</p>`);
}

function start() {
  const key = takeKey();
  const path = location.pathname.split("/").filter(part => part);
  const page = view(path);
  const section = path[0] in followed || path.length === 0 ? `/${path[0] ?? ""}` : "/blocks";
  document.querySelector(`nav a[href="${section}"]`).setAttribute("aria-current", "page");
  let shown;
  const redraw = () => {
    put(page.view(shown, redraw, key));
    page.drawn?.(shown);
  };
  const show = answer => {
    name(answer, answer.error ? "Nothing to show" : page?.title);
    if (answer.error) {
      problem(answer.error);
      return;
    }
    shown = answer;
    redraw();
  };
  follow(show, section === "/blocks" ? page?.isFinal ?? (() => true) : () => false);
  addEventListener("resize", () => shown && page.drawn?.(shown));
}

/** Names the network in the header and the tab. */
function name({network}, title) {
  document.getElementById("network").textContent = network ?? "";
  document.title = [title, network, "TIME Coin"].filter(part => part).join(" · ");
}

/**
 * Polls until an answer is final. It does not stream: a browser opens only six connections to a host, and each stream
 * would hold one.
 */
async function follow(show, isFinal) {
  let shown;
  while (true) {
    const text = await poll();
    link.textContent = text ? "" : `The console does not answer${shown ? ", so this data is stale" : ""}. Retrying.`;
    if (text && text !== shown) {
      shown = text;
      const answer = JSON.parse(text);
      show(answer);
      if (isFinal(answer)) return;
    }
    await new Promise(resolve => setTimeout(resolve, POLL_MILLIS));
    if (document.hidden) await new Promise(resolve => document.addEventListener("visibilitychange", resolve, {once: true}));
  }
}

/** The page's JSON as text; empty if the console did not answer, or a proxy answered instead. */
async function poll() {
  try {
    const answer = await fetch(location.href, {headers: {Accept: "application/json"}, signal: AbortSignal.timeout(TIMEOUT_MILLIS)});
    return answer.headers.get("Content-Type") === "application/json" ? await answer.text() : "";
  } catch {
    return "";
  }
}

start();
