// The steps from an empty cluster to an acknowledged test alert.

import { request } from "../../api/client.js";
import { Resource, resourceAt } from "../../api/resource.js";
import { session } from "../../api/session.js";
import { h } from "../../ui/dom.js";
import { icon } from "../../ui/icons.js";
import { card } from "../../ui/widgets.js";
import { NEW } from "./editor.js";
import { loadService } from "./service_page.js";

/** @import { Cluster, Directory } from "../../api/types.js" */
/** @import { Child } from "../../ui/dom.js" */
/** @import { TestedService } from "./service_page.js" */
/** @typedef {{title: string, done: boolean, text: Child, action?: string[]}} Step */

const POLL_MS = 3000;
const SERVICES_PER_POLL = 10;

/**
 * @param {Directory} directory
 * @returns {Step[]}
 */
function peopleSteps({ people, channels }) {
  const me = people.find(({ id }) => id === session.current?.user.id);
  return [
    {
      title: "Choose how Muster pages",
      done: channels.some((channel) => channel !== "slack"),
      text: "Set up e-mail, pushes, texts or calls. Every peer then has them.",
      action: ["/settings/providers", "Set up a provider"],
    },
    {
      title: "Add yourself",
      done: Boolean(me),
      text: "You then work under your own name, as an operator.",
      action: [session.isPerson ? `people/${NEW}` : "people/+me", "Add yourself"],
    },
    {
      title: "Add a contact",
      done: Boolean(me?.channels.some((channel) => channels.includes(channel))),
      text: "Say where your pages should go.",
      action: session.isPerson ? ["me", "Your contacts"] : undefined,
    },
    {
      title: "Invite your team",
      done: people.length > 1,
      text: "Each person signs in and adds their own contacts. You can do this later.",
      action: [`people/${NEW}`, "Add a person"],
    },
  ];
}

/**
 * @param {Directory} directory
 * @param {TestedService[]} statuses
 * @returns {Step[]}
 */
function pagingSteps({ schedules, policies, services, fallback }, statuses) {
  const first = services[0] && `services/${services[0].name}`;
  /** @param {TestedService} status */
  const isAnswered = ({ test, alert }) =>
    test && (alert?.state !== "firing" || alert.attention === "acknowledged");
  return [
    {
      title: "Make a schedule",
      done: schedules.length > 0,
      text: "It says who is on call, and when.",
      action: [`schedules/${NEW}`, "Add a schedule"],
    },
    {
      title: "Make an escalation policy",
      done: policies.length > 0,
      text: "It says who is paged next if nobody answers.",
      action: [`policies/${NEW}`, "Add a policy"],
    },
    {
      title: "Add a service",
      done: services.length > 0,
      text: "It takes the alerts of your monitors, and pages a policy.",
      action: [`services/${NEW}`, "Add a service"],
    },
    {
      title: "Choose a fallback",
      done: Boolean(fallback),
      text: "It is paged when nobody answers an urgent alert, or the alert has no route.",
      action: session.isOperator ? ["/settings/safeguards", "Choose a fallback"] : undefined,
    },
    {
      title: "Send a test alert, and acknowledge it",
      done: statuses.some(isAnswered),
      text: "Use the link in the page that arrives.",
      action: first ? [first, "Test the service"] : undefined,
    },
    {
      title: "Connect a monitor",
      done: statuses.some(({ latest_delivery: delivery }) => delivery && !delivery.error),
      text: "The service's page has the settings for each kind.",
      action: first ? [first, "Connect a monitor"] : undefined,
    },
  ];
}

/**
 * @param {Cluster | null} cluster
 * @returns {Step}
 */
const peerStep = (cluster) => ({
  title: "Add a second peer",
  done: Boolean(cluster?.status.peers.length),
  text: [
    "One peer pages nobody while it is down. Run ",
    h("code", "sudo muster invite"),
    " on its machine, and ",
    h("code", "sudo muster join"),
    " on another.",
  ],
});

/**
 * @param {Step} step
 * @param {boolean} isNext
 */
function stepView({ title, done, text, action }, isNext) {
  const base = action?.[0].startsWith("/") ? "#" : "#/on-call/";
  const link = action && { href: base + action[0], class: isNext && "primary" };
  return h(
    "li.row",
    { "aria-label": `${title}: ${done ? "done" : "to do"}` },
    h("span.attention", { class: done ? "success" : "neutral" }, icon(done ? "ok" : "dash")),
    h("div.grow", h("strong", title), !done && h("p.muted.small", text)),
    !done && link && h("a.button", link, action[1]),
  );
}

/** @param {AbortSignal} signal */
export function checklist(signal) {
  let offset = 0;
  /** @type {Map<string, TestedService>} */
  const read = new Map();
  /** @type {Resource<TestedService[]>} */
  const statuses = new Resource(signal, async () => {
    /** @type {Directory} */
    const { services } = await request("GET", "/directory", { signal });
    // Each poll reads a few services, so that a large cluster's are all read in time.
    const batch = services.slice(offset, offset + SERVICES_PER_POLL);
    offset = offset + batch.length < services.length ? offset + batch.length : 0;
    for (const { name } of batch) read.set(name, await loadService(name, signal));
    return services.flatMap(({ name }) => read.get(name) ?? []);
  });
  statuses.poll(POLL_MS);
  const cluster = resourceAt(signal, "/cluster").poll(POLL_MS);
  return (/** @type {Directory} */ directory) => {
    const steps = [
      ...peopleSteps(directory),
      ...pagingSteps(directory, statuses.data ?? []),
      peerStep(cluster.data),
    ];
    const next = steps.find(({ done, action }) => !done && action);
    const count = `${steps.filter(({ done }) => done).length} of ${steps.length} done`;
    const items = steps.map((step) => stepView(step, step === next));
    return h(
      "div.stack.settings",
      card("Get started", h("span.muted", count), h("ol.items.checklist", items)),
    );
  };
}
