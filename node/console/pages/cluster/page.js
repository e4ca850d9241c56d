// The cluster as this peer sees it.

import { resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { bytes, duration, sentence } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { badge, card, empty, loaded, pageHead, stats, table } from "../../ui/widgets.js";
import { backlogsOf, backlogView, webhooksView } from "./deliveries.js";
import { signInsSection } from "./sign_ins.js";
import { isDrained, isUnreachable, lagText, linkOf, topologyView } from "./topology.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Cluster, Finding, PeerStatus, Status, Webhook } from "../../api/types.js" */

const STATUS_POLL_MS = 1500;
const WEBHOOKS_POLL_MS = 5000;
const HEALTH_POLL_MS = 10_000;

/** @param {Status} status */
function figuresView(status) {
  const { peers, system } = status;
  const waiting = backlogsOf(status).reduce((sum, [, backlog]) => sum + backlog.waiting, 0);
  const reachable = peers.filter((peer) => !isUnreachable(peer)).length + 1;
  return stats([
    ["Reachable peers", `${reachable} of ${peers.length + 1}`],
    ["Longest lag", duration(Math.max(0, ...peers.map((peer) => peer.lag_seconds ?? 0)))],
    [session.hasSlack ? "Waiting for Slack" : "Waiting work", waiting.toLocaleString()],
    ["Free disk space", system ? bytes(system.disk_free_bytes) : "–"],
  ]);
}

/**
 * @param {Finding[]} ofPeers
 * @param {Resource<{findings: Finding[]}>} health Has the other findings.
 */
function healthView(ofPeers, health) {
  const findings = [...ofPeers, ...(health.data?.findings ?? [])];
  const allClear = () =>
    h("p.card-body.finding.success", icon("ok"), "The checks of this peer find no problems.");
  const sorted = [...findings].sort((a, b) => Number(b.wrong) - Number(a.wrong));
  return card(
    "Health",
    null,
    findings.length === 0
      ? loaded(health, allClear)
      : h(
          "ul.items",
          sorted.map(({ name, what, todo, wrong }) =>
            h(
              "li.finding",
              { class: wrong ? "danger" : "info" },
              icon(wrong ? "alert" : "info"),
              h(
                "div.grow",
                h(
                  "p.prose",
                  h("span.visually-hidden", wrong ? "Problem: " : "Note: "),
                  sentence(what),
                ),
                h("p.muted.small.prose", sentence(todo)),
                h("p.muted.mono", name),
              ),
            ),
          ),
        ),
  );
}

/** @param {PeerStatus} peer */
function peerRow(peer) {
  const { label, tone } = linkOf(peer);
  return {
    key: peer.name,
    cells: [
      h("strong", peer.name),
      [
        h(
          "div.row",
          badge(tone, label),
          isDrained(peer) && badge("warning", "Drained"),
          isUnreachable(peer) &&
            h("span.muted.small", `${peer.member} for ${duration(peer.member_for_s)}`),
        ),
        peer.trouble && h("p.muted.small.trouble", peer.trouble),
      ],
      lagText(peer),
      h("span.mono", peer.address),
      peer.software ?? "–",
    ],
  };
}

/**
 * @param {Cluster} cluster
 * @param {Resource<{findings: Finding[]}>} health
 */
function clusterView({ status, findings }, health) {
  const headings = ["Peer", "Link", "Replication", "Address", "Software"];
  const alone = status.peers.length === 0;
  return [
    figuresView(status),
    h(
      "div.cluster-columns",
      card(
        "Links",
        h("span.muted.small", status.software),
        alone
          ? empty("cluster", "This peer is alone", "Add peers so that Muster survives its failure.")
          : topologyView(status),
      ),
      session.hasSlack && backlogView(status),
    ),
    healthView(findings, health),
    !alone && card("Peers", null, table("Peers", headings, status.peers.map(peerRow))),
  ];
}

/**
 * @param {AbortSignal} signal
 * @returns {import("../../router.js").Page}
 */
export function clusterPage(signal) {
  /** @type {Resource<Cluster>} */
  const cluster = resourceAt(signal, "/cluster");
  /** @type {Resource<{webhooks: Webhook[]}>} */
  const webhooks = resourceAt(signal, "/webhooks");
  cluster.poll(STATUS_POLL_MS);
  webhooks.poll(WEBHOOKS_POLL_MS);
  const health = resourceAt(signal, "/health").poll(HEALTH_POLL_MS);
  const signIns = session.current?.user.role === "operator" ? signInsSection(signal) : null;
  const view = () => [
    pageHead("Cluster", `As ${cluster.data?.status.name ?? "this peer"} sees it.`),
    loaded(cluster, (data) => clusterView(data, health)),
    webhooksView(webhooks),
    signIns?.(),
  ];
  return { title: "Cluster", view };
}
