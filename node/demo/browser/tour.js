// The guided tour: a page and an incident during a Slack outage and a partition.

import { h } from "../../console/ui/dom.js";
import { icon } from "../../console/ui/icons.js";
import { button } from "../../console/ui/widgets.js";
import { peersAgree } from "./cluster.js";
import { acknowledge } from "./phone.js";
import { act, choose, control, reported, state, takePeer, until } from "./store.js";

/** @param {number} peer */
const incidentAt = (peer) => state().cluster.peers[peer - 1].incident;

/** Undoes what the user has broken, for the steps that need a healthy cluster. */
async function repairCluster() {
  await control("heal");
  for (const peer of state().cluster.peers) if (!peer.up) await control(`start ${peer.number}`);
}

/**
 * A step with `done` also ends when the visitor has done it elsewhere on the page.
 * @type {{title: string, text: string, action: string, run: () => Promise<unknown>,
 *   done?: () => boolean}[]}
 */
const STEPS = [
  {
    title: "Work in Slack",
    text: "Three real peers run Muster, with no leader. Any of them answers a command, and the " +
      "channel gets a pinned board.",
    action: "Send a command",
    async run() {
      await repairCluster();
      await control("slack up");
      await choose({ channel: "", tab: "messages", pane: "slack" });
      await act("type", { text: "/ir add Renew the TLS certificate @bob" });
      await until("the board", () => state().slack.messages.some((each) => each.pinned));
    },
  },
  {
    title: "Slack fails",
    text: "Nobody can type a command, and Muster cannot post. The peers keep running.",
    action: "Take Slack down",
    run: () => control("slack down"),
  },
  {
    title: "A peer dies",
    text: "No peer is special. The other two carry on, and take over its work.",
    action: "Kill a peer",
    async run() {
      await repairCluster();
      await choose({ pane: "cluster", peer: 0 });
      await control("kill 1");
    },
  },
  {
    title: "An alert fires",
    text: "Alertmanager notifies one peer. The alert is critical, so it opens an incident " +
      "without Slack. Muster pages Ann, who is on call for its service.",
    action: "Fire the alert",
    async run() {
      // After an earlier tour, a new firing is needed for a new page.
      if (state().cluster.firing) await control(`alert ${takePeer()} resolved`);
      await control(`alert ${takePeer()} firing`);
      await until("the page", () => state().cluster.pushes.length > 0);
    },
  },
  {
    title: "Ann answers",
    text: "Press Acknowledge on the phone. Any peer takes the answer. Without it, Bob is paged " +
      "after two minutes.",
    action: "Acknowledge for her",
    done: () => state().cluster.pushes.length === 0,
    run: () => Promise.all(state().cluster.pushes.map(acknowledge)),
  },
  {
    title: "The console",
    text: "Every peer serves the console, with the incident, its alert, and the editors of " +
      "schedules, policies and services. It opens in a new tab.",
    action: "Open the console",
    async run() {
      const peer = state().cluster.peers.find(({ up }) => up);
      if (!peer) throw new Error("No peer is running. Start one.");
      window.open(`open?peer=${peer.number}`, "_blank", "noopener,noreferrer");
    },
  },
  {
    title: "The network splits",
    text: "Peer 1 returns and catches up. Then peer 3 loses both of its links. Each side keeps " +
      "accepting changes.",
    action: "Cut off peer 3",
    async run() {
      await repairCluster();
      await until("the incident", () => incidentAt(1) && incidentAt(3) && peersAgree());
      await control("cut 1 3");
      await control("cut 2 3");
    },
  },
  {
    title: "Both sides work",
    text: "Responders carry on in the console, on either side. This step adds a task on peer 1 " +
      "and another on peer 3.",
    action: "Add both tasks",
    async run() {
      for (const { peer, user, text } of [
        { peer: 1, user: "U0ANN", text: "Roll back the checkout deploy" },
        { peer: 3, user: "U0BOB", text: "Update the status page" },
      ]) {
        const incident = incidentAt(peer)?.id;
        if (!incident) throw new Error(`Peer ${peer} is down, or has no open incident.`);
        await act("task", { peer, user, text, incident });
      }
    },
  },
  {
    title: "The network heals",
    text: "The peers now hold different data. Once they are linked again they merge it, and no " +
      "change is lost.",
    action: "Heal the links",
    run: () => control("heal").then(() => until("the peers to agree", peersAgree)),
  },
  {
    title: "Slack catches up",
    text: "When Slack returns, Muster creates the incident's channel and pins its board. After a " +
      "long outage this can take a minute.",
    action: "Bring Slack back",
    async run() {
      await control("slack up");
      const channel = await until("the incident's channel", () =>
        state().cluster.peers.map((peer) => peer.incident?.channel?.id).find(Boolean));
      await choose({ channel, tab: "messages", pane: "slack" });
      await until("the board", () => state().slack.messages.some((each) => each.pinned));
    },
  },
];

const END = {
  title: "Your turn",
  text: "The board has the tasks from both sides. Press its buttons, kill a peer, open a console " +
    "or set a status.",
  action: "Start again",
};

let current = 0;
let running = false;

async function advance() {
  if (running) return;
  running = true;
  if (current === STEPS.length) current = 0;
  else if (await reported(STEPS[current].run())) current += 1;
  running = false;
}

export function tourView() {
  if (!running && STEPS[current]?.done?.()) current += 1;
  const { title, text, action } = STEPS[current] ?? END;
  return h("section.card.tour", { "aria-label": "Tour" },
    h("ol.tour-steps", STEPS.map((step, index) =>
      h("li", { class: index < current && "done", "aria-current": index === current && "step" },
        h("span.step-mark", index < current ? icon("check") : index + 1),
        h("span.step-title", step.title)))),
    h("div.tour-now",
      h("p.grow", { "aria-live": "polite" }, h("strong", `${title}. `), text),
      button(running ? "Working…" : action, {
        class: current < STEPS.length && "primary", "aria-disabled": running, onclick: advance,
      })));
}
