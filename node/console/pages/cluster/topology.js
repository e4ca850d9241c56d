// A picture of this peer's links to the others. Peers that it cannot reach are fenced off.

import { h } from "../../ui/dom.js";
import { duration, plural } from "../../ui/format.js";

/** @import { PeerStatus, Status } from "../../api/types.js" */
/** @import { Tone } from "../../ui/widgets.js" */

const PEERS_DRAWN_MAX = 12;
const NAME_LENGTH_MAX = 12;
const NODE_HEIGHT = 52;
const ROW_HEIGHT = 76;
const MARGIN = 12;
const CAPTION_HEIGHT = 26;

const narrow = matchMedia("(max-width: 560px)");

/**
 * @param {PeerStatus} peer
 * @returns {{label: string, tone: Tone, rank: number}} Worse links have a higher rank.
 */
export function linkOf({ state, member, catching_up }) {
  if (state === "linked" && catching_up) return { label: "Catching up", tone: "info", rank: 1 };
  if (state === "linked") return { label: "Linked", tone: "success", rank: 0 };
  if (state === "relayed") return { label: "Relayed", tone: "info", rank: 1 };
  if (member === "alive") return { label: "Link down", tone: "warning", rank: 2 };
  return { label: "Unreachable", tone: "danger", rank: 3 };
}

/** @param {PeerStatus} peer */
export const isUnreachable = (peer) => linkOf(peer).tone === "danger";

/** @param {PeerStatus | Status} peer */
export const isDrained = (peer) => peer.member_state === "draining";

/** @param {PeerStatus} peer */
export function lagText({ lag, lag_seconds }) {
  if (lag === undefined) return "Unknown";
  if (lag === 0) return "In sync";
  return `${plural(lag, "change")} behind${lag_seconds ? ` for ${duration(lag_seconds)}` : ""}`;
}

/** @param {{x: number, y: number, width: number, name: string, note: string, tone: Tone}} node */
function nodeView({ x, y, width, name, note, tone }) {
  const lengthMax = narrow.matches ? NAME_LENGTH_MAX : NAME_LENGTH_MAX + 4;
  return h(
    "g.node",
    { class: tone, transform: `translate(${x} ${y - NODE_HEIGHT / 2})` },
    h("rect", { width, height: NODE_HEIGHT, rx: 10 }),
    h("circle", { cx: 15, cy: 19, r: 4 }),
    h("text.name", { x: 26, y: 23 }, name.length > lengthMax ? `…${name.slice(-lengthMax)}` : name),
    h("text", { x: 26, y: 40 }, note),
  );
}

/**
 * A broken link matters more than a drain, so only a healthy peer is shown as drained.
 * @param {PeerStatus} peer
 * @returns {{note: string, tone: Tone}}
 */
function stateOf(peer) {
  const { label, tone, rank } = linkOf(peer);
  return isDrained(peer) && rank < 2 ? { note: "Drained", tone: "warning" } : { note: label, tone };
}

/** @param {Status} status */
export function topologyView(status) {
  const sorted = [...status.peers].sort((a, b) => linkOf(a).rank - linkOf(b).rank);
  const peers = sorted.slice(-PEERS_DRAWN_MAX);
  const firstCut = peers.findIndex(isUnreachable);
  const [width, nodeWidth] = narrow.matches ? [350, 112] : [620, 150];
  const right = width - nodeWidth - MARGIN;
  /** @param {number} row */
  const topOf = (row) => row * ROW_HEIGHT + (firstCut >= 0 && row >= firstCut ? CAPTION_HEIGHT : 0);
  const height = topOf(Math.max(peers.length, 1)) + 2;
  const middle = height / 2;
  const bend = nodeWidth + (right - nodeWidth) * (narrow.matches ? 0.35 : 0.6);
  const summary = peers.map((peer) => `${peer.name}: ${stateOf(peer).note}`).join(", ");
  return h(
    "figure.card-body",
    h(
      "svg.topology",
      {
        viewBox: `0 0 ${width} ${height}`,
        role: "img",
        "aria-label": `Links of ${status.name}. ${summary}`,
      },
      firstCut >= 0 &&
        h(
          "g.partition.danger",
          { transform: `translate(${right - MARGIN + 1} ${firstCut * ROW_HEIGHT + 1})` },
          h("rect", {
            width: nodeWidth + 2 * MARGIN - 2,
            height: height - firstCut * ROW_HEIGHT - 2,
            rx: 14,
          }),
          h("text", { x: MARGIN, y: 23 }, "Cut off or down"),
        ),
      peers.map((peer, row) => {
        const { tone } = linkOf(peer);
        const y = topOf(row) + ROW_HEIGHT / 2;
        const half = (nodeWidth + bend) / 2;
        const lag = peer.lag ? `${peer.lag.toLocaleString()} behind` : lagText(peer);
        return h(
          "g",
          { key: peer.name },
          h(
            "g.link",
            { class: `${tone} ${peer.state === "linked" ? "" : "broken"}` },
            h("path", {
              d:
                `M${nodeWidth} ${middle}C${half} ${middle} ${half} ${y} ${bend} ${y}` + `H${right}`,
            }),
            h("text", { x: right - MARGIN - 4, y: y - 8 }, lag),
          ),
          nodeView({ x: right, y, width: nodeWidth, name: peer.name, ...stateOf(peer) }),
        );
      }),
      nodeView({
        x: 1,
        y: middle,
        width: nodeWidth,
        name: status.name,
        note: isDrained(status) ? "Drained" : "This peer",
        tone: isDrained(status) ? "warning" : "accent",
      }),
    ),
    sorted.length > peers.length &&
      h(
        "figcaption.muted.small",
        `The ${peers.length} weakest of ${sorted.length} links. The table lists all peers.`,
      ),
  );
}
