// Blocks, transactions, addresses and masternodes.
import {html} from "./lib/lit-html.js";
import {repeat} from "./lib/directives/repeat.js";
import {blockLink, count, fact, hashLink, href, mark, masternodeLink, moment, prose, short, span, switchedOff, time} from "./common.js";

/** Seconds between polls of a page for which a node reads whole blocks. */
const SLOWLY = 10;

const pages = (newer, older, names) => newer || older ? html`<nav class="pages" aria-label="More">
  ${newer ? html`<a href=${href(newer)} rel="prev">${names[0]}</a>` : ""} ${older ? html`<a href=${href(older)} rel="next">${names[1]}</a>` : ""}</nav>` : "";

const coins = amount => html`<span class="amount">${amount}</span> TIME`;

const addressLink = address => html`<a class="hash" href=${href(`/addresses/${encodeURIComponent(address)}`)}>${address}</a>`;

/** An output pays an address, or holds a record, such as a registration or a block's commitment to the membership. */
const recipient = script => /^TIME\w+$/.test(script) ? addressLink(script) : html`
  <details><summary>${script.startsWith("masternode/") ? "Masternode record" : "Record"}</summary><span class="hash">${script}</span></details>`;

const missingHistory = ({historyFrom}) => !historyFrom ? "" : html`
  <p id="pruned" class="notice">History below block ${historyFrom} is missing, because every masternode that answers is pruned. Balances are still exact.</p>`;

const certificate = ({signedBy, notSignedBy}) => html`
  <section>
    <h2>Signed by ${count(signedBy.length, "masternode")}</h2>
    <p id="signers" class="signers">${signedBy.map(name => html`<span class="mark good">${name.length === 64 ? short(name) : masternodeLink(name)}</span> `)}
      ${notSignedBy.map(name => html`<span class="mark idle" title="not in the certificate">${masternodeLink(name)}</span> `)}</p>
    ${notSignedBy.length ? html`<p class="quiet">Grey masternodes are not in the certificate, which needs only a quorum.</p>` : ""}
  </section>`;

export const blocks = {
  title: "Blocks",
  view: page => html`
    <h1>Blocks</h1>
    ${missingHistory(page)}
    <div class="wide"><table>
      <thead><tr><th scope="col">Height</th><th scope="col">Time</th><th scope="col" class="minor">Kind</th><th scope="col">Hash</th><th scope="col" class="number">Transactions</th></tr></thead>
      <tbody>${repeat(page.blocks, block => block.hash, block => html`<tr><th scope="row">${blockLink(block.height)}</th><td>${time(block.time * 1000)}</td>
        <td class="minor">${block.extra ? "extra" : "scheduled"}</td><td>${hashLink("blocks", block.hash)}</td><td class="number">${block.transactions}</td></tr>`)}</tbody>
    </table></div>
    ${pages(page.newer, page.older, ["← Newer", "Older →"])}`,
};

export const block = {
  title: "Block",
  refreshSeconds: ({block}) => block?.confirmations > 1 ? Infinity : SLOWLY / 2,
  view: ({block, certificate: signed, transactions, from, more}) => html`
    <h1>Block ${block.height}</h1>
    <dl class="facts long">
      ${fact("Hash", html`<span class="hash" id="hash">${block.hash}</span>`)}
      ${fact("Time", moment(block.time * 1000), block.extra ? "an extra block is dated 5 s after the previous one, and may have been decided later" : undefined)}
      ${block.extra ? fact("Carried fees", coins(block.carriedFees), "the next scheduled block pays them")
        : fact("Reward", coins(block.reward), count(block.masternode_rewards, "masternode"))}
      ${fact("Previous", block.height > 0 ? blockLink(block.height - 1) : "none")}
      ${fact("Next", block.confirmations > 1 ? blockLink(block.height + 1) : "none yet")}
    </dl>
    ${block.height > 0 ? certificate(signed) : ""}
    <section>
      <h2>${count(block.nTx, "transaction")}</h2>
      <ol start=${from + 1}>${transactions.map(txid => html`<li><a class="hash" href=${href(`/transactions/${txid}`)}>${txid}</a></li>`)}</ol>
      ${pages("", more, ["", "More →"])}
    </section>`,
};

const STATES = {pending: "not final yet", final: "irreversible", confirmed: "in a block"};

export const transaction = {
  title: "Transaction",
  refreshSeconds: ({transaction}) => transaction?.state === "confirmed" ? SLOWLY : undefined,
  view: ({transaction, certificate: signed, historyFrom}) => html`
    <h1>Transaction</h1>
    ${transaction.vin.length === 0 || (transaction.fee && signed) ? "" : missingHistory({historyFrom})}
    <p class="hash">${transaction.txid}</p>
    <dl class="facts">
      ${fact("State", html`<span id="state">${transaction.state}</span>`, STATES[transaction.state])}
      ${transaction.blockheight === undefined ? "" : fact("Block", blockLink(transaction.blockheight), count(transaction.confirmations, "confirmation"))}
      ${fact("Time", moment(transaction.timestamp * 1000))}
      ${transaction.vin.length === 0 ? "" : fact("Fee", transaction.fee ? html`<span id="fee">${coins(transaction.fee)}</span>` : "unknown")}
      ${fact("Size", `${transaction.size} bytes`)}
    </dl>
    <div class="columns">
      <section><h2>From</h2>${transaction.vin.length === 0 ? html`<p>Coinbase of its block</p>` : html`
        <ul id="senders">${transaction.senders.map(sender => html`<li>${addressLink(sender)}</li>`)}</ul>
        <ul class="quiet">${transaction.vin.map(input => html`<li>${hashLink("transactions", input.txid)}, output ${input.vout}</li>`)}</ul>`}</section>
      <section><h2>To</h2><ul>${transaction.vout.map(output => html`
        <li><b>${coins(output.value)}</b> ${recipient(output.address)}</li>`)}</ul></section>
    </div>
    ${signed ? certificate(signed) : ""}`,
};

function balance({balance, percentCounted, balanceProblem}) {
  if (balance !== undefined) return fact("Spendable balance", html`<span id="balance">${coins(balance)}</span>`);
  return percentCounted === undefined
    ? fact("Spendable balance", "unknown", balanceProblem)
    : fact("Spendable balance", `counting: ${percentCounted} %`, "the masternode counts the coins of a large address once");
}

const moved = amount => amount === "0" ? "" : amount ?? "unknown";

export const address = {
  title: "Address",
  refreshSeconds({error, balance, percentCounted}) {
    if (percentCounted !== undefined) return undefined;
    // An older node that gave up counting would start again.
    return error || balance === undefined ? Infinity : SLOWLY;
  },
  view: page => html`
    <h1>Address</h1>
    <p class="hash">${page.address}</p>
    <dl class="facts">${balance(page)}</dl>
    ${missingHistory(page)}
    <div class="wide"><table>
      <thead><tr><th scope="col">Transaction</th><th scope="col">Block</th><th scope="col" class="number">In</th><th scope="col" class="number">Out</th></tr></thead>
      <tbody>${repeat(page.unconfirmed, one => one.txid, one => html`<tr><th scope="row">${hashLink("transactions", one.txid)}</th>
        <td>${one.final ? "final, in no block yet" : "not final yet"}</td>
        <td class="number">${moved(one.received)}</td><td class="number">${moved(one.spent)}</td></tr>`)}
      ${repeat(page.history, one => one.txid, one => html`<tr><th scope="row">${hashLink("transactions", one.txid)}</th><td>${blockLink(one.height)}</td>
        <td class="number">${moved(one.received)}</td><td class="number">${moved(one.spent)}</td></tr>`)}</tbody>
    </table></div>
    ${page.history.length === 0 ? html`<p>This address has no confirmed transactions${page.historyFrom ? ` since block ${page.historyFrom}` : ""}.</p>` : ""}
    ${pages("", page.older, ["", "Older →"])}`,
};

function collateral(locked, {collateral: ofTier}) {
  if (locked !== "0") return `${locked} TIME of collateral`;
  return ofTier > 0 ? "no collateral: it is a masternode of the genesis" : "no collateral";
}

export const masternode = {
  title: "Masternode",
  view: ({name, registered, lockedCollateral, status, silence, off}) => html`
    <h1>${name}</h1>
    <dl class="facts">
      ${off ? fact("State", switchedOff(off)) : silence ? fact("State", mark(false, "", "unreachable"), prose(silence)) : status ? fact("State", mark(status.readiness.ready, "ready", "not ready"), prose(status.readiness.reason)) : ""}
      ${registered ? fact("Tier", registered.tier, collateral(lockedCollateral, registered)) : fact("Tier", "none", "not registered on the chain")}
      ${status?.version ? fact("Version", status.version, `up for ${span(status.uptimeSeconds)}`) : ""}
      ${status?.commit ? fact("Commit", html`<span class="hash">${status.commit}</span>`) : ""}
      ${status?.chain ? fact("Height", blockLink(status.chain.height), count(status.chain.missedSlots, "missed slot")) : ""}
      ${status?.peers ? fact("Connections", status.peers.length, `${status.handshakes.completed} of ${status.handshakes.begun} handshakes completed`) : ""}
    </dl>
    ${registered ? html`<p>Reward address: ${addressLink(registered.wallet_address)}</p>` : ""}
    ${status?.peers?.length ? html`<h2>Connections</h2><div class="wide"><table>
      <thead><tr><th scope="col">Peer</th><th scope="col" class="minor">Dialled by</th><th scope="col">Age</th><th scope="col" class="number">Round trip</th><th scope="col">Version</th></tr></thead>
      <tbody>${repeat(status.peers, peer => `${peer.nodeId} ${peer.direction}`, peer => html`<tr><th scope="row">${peer.name ? masternodeLink(peer.name) : peer.address}</th>
        <td class="minor">${peer.direction === "Outbound" ? name : peer.name || "the peer"}</td><td class="amount">${span(peer.connectedSeconds)}</td>
        <td class="number">${Number.isFinite(peer.rttMillis) ? `${peer.rttMillis.toFixed(1)} ms` : ""}</td><td>${peer.version}</td></tr>`)}</tbody></table></div>` : ""}`,
};

const KINDS = {blocks: "Block", transactions: "Transaction", masternodes: "Masternode"};

/** A search with one match goes straight to its page. */
export const search = {
  title: "Search",
  refreshSeconds: () => Infinity,
  view: ({matches}) => html`
    <h1>${matches.length} matches</h1>
    <ul id="matches">${matches.map(({kind, id, path}) => html`<li>${KINDS[kind]} <a class="hash" href=${href(path)}>${id}</a></li>`)}</ul>`,
};
