// The cluster as this peer sees it.

import { resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { bytes, duration, sentence } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { badge, card, empty, loaded, pageHead, stats, table } from "../../ui/widgets.js";
import { copyButton } from "../setup/copy.js";
import { backlogsOf, backlogView, webhooksView } from "./deliveries.js";
import { selftestSection } from "./selftest.js";
import { signInsSection } from "./sign_ins.js";
import { isDrained, isUnreachable, lagText, linkOf, topologyView } from "./topology.js";

/** @import { Resource } from "../../api/resource.js" */
/** @import { Cluster, Finding, PeerHealth, PeerStatus } from "../../api/types.js" */
/** @import { Status, Webhook } from "../../api/types.js" */

const INVITE = "sudo muster invite";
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
 * Adds the peers' reports to this peer's findings, which are newer than its own report.
 * @param {Finding[]} own
 * @param {Cluster} cluster
 * @returns {Finding[]}
 */
function withReports(own, { status, peer_findings: reported = [] }) {
  const holders = new Map(reported.map(({ id, peers }) => [id, peers]));
  const ownIds = new Set(own.map(({ id }) => id));
  const others = reported.flatMap((finding) => {
    const peers = finding.peers?.filter(
      (peer) => peer.name !== status.name || peer.age_seconds === undefined,
    );
    return ownIds.has(finding.id) || !peers?.length ? [] : [{ ...finding, peers }];
  });
  return [...own.map((finding) => ({ ...finding, peers: holders.get(finding.id) })), ...others];
}

/** @param {NonNullable<Finding["peers"]>[number]} holder */
function holderText({ name, old, age_seconds: age }) {
  if (age === undefined) return name;
  return old
    ? `${name} (old: out of reach; found ${duration(age)} ago)`
    : `${name} (for ${duration(age)})`;
}

/**
 * @param {Cluster} cluster
 * @param {Resource<{findings: Finding[]}>} health Has the other findings of this peer.
 */
function healthView(cluster, health) {
  const findings = withReports([...cluster.findings, ...(health.data?.findings ?? [])], cluster);
  const allClear = () =>
    h("p.card-body.finding.success", icon("ok"), "The checks find no problems.");
  const sorted = [...findings].sort((a, b) => Number(b.wrong) - Number(a.wrong));
  return card(
    "Health",
    null,
    findings.length === 0
      ? loaded(health, allClear)
      : h(
          "ul.items",
          sorted.map(({ name, what, todo, wrong, peers }) =>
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
                peers && h("p.small.prose", `On ${peers.map(holderText).join(", ")}`),
                h("p.muted.small.prose", sentence(todo)),
                h("p.muted.mono", name),
              ),
            ),
          ),
        ),
  );
}

/**
 * @param {PeerStatus} peer
 * @param {PeerHealth[]} all
 */
function peerRow(peer, all) {
  const health = all.find(({ name }) => name === peer.name);
  const free = health?.disk_free_bytes;
  const roundTrip = health?.round_trip_us;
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
      peer.software ?? health?.software ?? "–",
      free === undefined ? "–" : bytes(free) + (health?.report === "old" ? " (old)" : ""),
      roundTrip === undefined ? "–" : `${(roundTrip / 1000).toFixed(1)} ms`,
    ],
  };
}

/**
 * @param {Cluster} cluster
 * @param {Resource<{findings: Finding[]}>} health
 */
function clusterView(cluster, health) {
  const { status, peers = [] } = cluster;
  const rows = status.peers.map((peer) => peerRow(peer, peers));
  const headings = ["Peer", "Link", "Replication", "Address", "Software", "Free", "Round trip"];
  const alone = status.peers.length === 0;
  return [
    figuresView(status),
    h(
      "div.cluster-columns",
      card(
        "Links",
        h("span.muted.small", status.software),
        alone
          ? empty(
              "cluster",
              "This peer is alone",
              [
                "Add peers so that Muster survives its failure. Begin with ",
                h("code", INVITE),
                " on its machine.",
              ],
              copyButton(INVITE),
            )
          : topologyView(status),
      ),
      session.hasSlack && backlogView(status),
    ),
    healthView(cluster, health),
    !alone && card("Peers", null, table("Peers", headings, rows)),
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
  const selftest = session.isOperator ? selftestSection(signal) : null;
  const view = () => [
    pageHead("Cluster", `As ${cluster.data?.status.name ?? "this peer"} sees it.`),
    loaded(cluster, (data) => clusterView(data, health)),
    selftest?.(),
    webhooksView(webhooks),
    signIns?.(),
  ];
  return { title: "Cluster", view };
}
