// Routes the URL to a page, and keeps the page up to date.
import {html, render} from "./lib/lit-html.js";
import * as overview from "./overview.js";
import * as connections from "./connections.js";
import * as rollout from "./rollout.js";
import * as charts from "./charts.js";
import {ROOT, prose} from "./common.js";
import {address, block, blocks, masternode, search, transaction} from "./explorer.js";
import {follow} from "./polling.js";

/** Several consoles may share one host, each below a path of its own. */
const STORED_KEY = `key of ${ROOT.pathname}`;

const content = document.getElementById("content");
const link = document.getElementById("link");

const sections = new Map(Object.entries({"": overview, connections, rollout, charts}));
const explorer = new Map(Object.entries({blocks: block, transactions: transaction, addresses: address, masternodes: masternode, search}));

/** Moves the key from the URL that timenet console prints into this tab's session storage. */
function takeKey() {
  const given = new URLSearchParams(location.hash.slice(1)).get("key");
  if (given) {
    sessionStorage.setItem(STORED_KEY, given);
    history.replaceState(null, "", location.pathname + location.search);
  }
}

const pageOf = (first, second) => first === "blocks" && !second ? blocks : sections.get(first) ?? explorer.get(first);

/** Renders a view. If that removes the focused element, the focus stays as near as it can. */
function put(view) {
  if (!content.hasAttribute("data-answered")) content.replaceChildren();
  content.dataset.answered = "";
  const focused = [...content.querySelectorAll(":focus-within")].reverse();
  render(view, content);
  if (focused.length === 0 || focused[0].isConnected) return;
  const nearest = focused.find(element => element.isConnected) ?? content;
  if (!nearest.hasAttribute("tabindex")) nearest.tabIndex = -1;
  nearest.focus({preventScroll: true});
}

/** Names the network in the header and the tab. */
function name({network}, title) {
  document.getElementById("network").textContent = network ?? "";
  document.title = [title, network, "TIME Coin"].filter(part => part).join(" · ");
}

function start() {
  takeKey();
  const [first = "", second] = location.pathname.slice(ROOT.pathname.length).split("/").filter(part => part);
  const page = pageOf(first, second);
  const section = new URL(sections.has(first) ? first : "blocks", ROOT).href;
  [...document.querySelectorAll("header nav a")].find(one => one.href === section).setAttribute("aria-current", "page");
  if (page === search) document.querySelector("input[name=q]").value = new URLSearchParams(location.search).get("q") ?? "";

  let shown;
  const redraw = () => shown && put(shown.error
    ? html`<h1>Nothing to show</h1><p id="problem">${prose(shown.error)}</p>`
    : page.view(shown, {redraw, refresh, key: sessionStorage.getItem(STORED_KEY)}));
  const draw = () => shown && !shown.error && page.drawn?.(shown);

  const refresh = follow({
    answered(answer) {
      link.textContent = "";
      shown = answer;
      name(answer, answer.error ? "Nothing to show" : page.title);
      redraw();
      draw();
      return page ? page.refreshSeconds?.(answer) : Infinity;
    },
    failed(problem) {
      link.textContent = `${problem}${shown ? ", so this page is out of date" : ""}. Retrying.`;
      if (shown) redraw();
      else put(html`<h1>Nothing to show</h1><p id="problem">${prose(problem)}.</p>`);
    },
  });
  addEventListener("resize", draw);
  // An address that differs only in its key does not load the page again.
  addEventListener("hashchange", () => {
    takeKey();
    redraw();
  });
}

start();
