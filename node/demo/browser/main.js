// The demo's page: a tour above the fake Slack and the cluster.

import { h, mount } from "../../console/ui/dom.js";
import { toastsView } from "../../console/ui/toasts.js";
import { banner, segments } from "../../console/ui/widgets.js";
import { clusterView } from "./cluster.js";
import { modalView } from "./modal.js";
import { slackView } from "./slack.js";
import { chosen, failure, isLoaded, poll, state } from "./store.js";
import { tourView } from "./tour.js";

const PANES = [["slack", "Slack"], ["cluster", "Cluster"]];

function content() {
  const { modal } = state().slack;
  return [
    tourView(),
    h("div.pane-switch", segments("Show", PANES, chosen.pane, (pane) => (chosen.pane = pane))),
    h("div.panes", { class: `showing-${chosen.pane}` }, slackView(), clusterView()),
    modalView(failure ? null : modal),
  ];
}

function pageView() {
  return [
    h("header.demo-head",
      h("img", { src: "console/logo.svg", alt: "" }),
      h("h1", "Muster demo"),
      h("p.muted", "Three real peers and a fake Slack, all on this machine")),
    h("main.demo-main", { tabindex: -1 },
      failure && h("div", { role: "alert" }, banner("danger", "alert", failure,
        "If it has ended, start it again and open the new URL that it prints.")),
      isLoaded() && content()),
    toastsView(),
  ];
}

mount(/** @type {Element} */ (document.getElementById("demo")), pageView);
void poll();
