// The phones of the people on call, with the pushes that they show.

import { h } from "../../console/ui/dom.js";
import { clock } from "../../console/ui/format.js";
import { icon } from "../../console/ui/icons.js";
import { button } from "../../console/ui/widgets.js";
import { act, reported, state } from "./store.js";

/** @import { Push } from "./types.js" */

/** @param {Push} push */
export const acknowledge = ({ id }) => act("acknowledge", { id });

/** @param {Push} push */
function pushView(push) {
  return h("li.push", { key: push.id },
    h("p.row.small.muted", icon("bell"), `ntfy · ${push.to}`),
    h("strong.prose", push.title),
    h("p.small.prose", push.message),
    button("Acknowledge", { class: "primary", onclick: () => reported(acknowledge(push)) }));
}

export function phoneView() {
  const { pushes } = state().cluster;
  return h("section.phone", { "aria-label": "Phone", tabindex: -1 },
    h("p.phone-bar", h("span", clock(new Date().toISOString())),
      h("span", pushes.length > 0 ? "On-call phone" : "On-call phone · no pages")),
    h("ul.stack.tight", { "aria-live": "assertive" }, pushes.map(pushView)));
}
