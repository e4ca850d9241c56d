// The user's open tasks, and the open follow-ups of all incidents.

import { asApiError, incidentPath, write } from "../api/client.js";
import { resourceAt } from "../api/resource.js";
import { session } from "../api/session.js";
import { replaceAddress } from "../router.js";
import { h } from "../ui/dom.js";
import { dateTime, duration, secondsBetween } from "../ui/format.js";
import { Pager } from "../ui/pager.js";
import { toast } from "../ui/toasts.js";
import {
  button,
  card,
  empty,
  loaded,
  pageHead,
  person,
  prose,
  segments,
  table,
} from "../ui/widgets.js";
import { indexingNotice, loadSettings } from "./incident/labels.js";
import { assignButton, dueButton, dueLabel } from "./incident/task_controls.js";
import { ticketView } from "./incident/ticket.js";

/** @import { Query } from "../api/client.js" */
/** @import { Resource } from "../api/resource.js" */
/** @import { ListedTask, TaskPage } from "../api/types.js" */
/** @import { Child } from "../ui/dom.js" */

const PAGE_SIZE = 25;
const POLL_MS = 5000;
const TICKET_POLL_MS = 1500;
const FOLLOW_UPS = [
  ["", "All open"],
  ["true", "Overdue"],
];

/** @param {string} time */
function ageView(time) {
  const seconds = secondsBetween(time, null);
  const text = seconds < 60 ? "New" : `${duration(seconds).split(" ")[0]} old`;
  return h("time.nowrap", { datetime: time, title: dateTime(time) }, text);
}

/**
 * @param {ListedTask} task
 * @param {() => Promise<unknown>} reload
 * @param {string | null | undefined} tracker
 */
function cellsOf(task, reload, tracker) {
  const { id, number, incident, assignees } = task;
  const path = incidentPath(incident.id);
  const route = `${path}/tasks/${encodeURIComponent(id)}`;
  /** @param {Record<string, unknown>} body */
  const change = async (body) => {
    try {
      await write("PATCH", route, body);
      if (body.status === "done") {
        const run = () => change({ status: task.status });
        toast(`Finished #${number}.`, { action: { label: "Undo", run } });
      }
    } catch (caught) {
      toast(asApiError(caught).message, { failed: true });
    }
    await reload();
  };
  const link = h("a.prose", { href: `#${path}`, "data-row": true }, incident.title);
  const ticket = ticketView(task, {
    tracker,
    mayCreate: session.canWrite,
    isFollowUp: task.follow_up,
    isPrivate: incident.private,
    create: (body) =>
      write("POST", `${route}/ticket`, body)
        .catch((caught) => toast(asApiError(caught).message, { failed: true }))
        .then(reload),
  });
  const subject = [prose(task.text), h("p.small", link, ` #${number}`), ticket];
  const age = ageView(task.created_at);
  if (!session.canWrite) return [subject, assignees.map(person), age, dueLabel(task)];
  const finish = button("Done", {
    class: "compact",
    "aria-label": `Done: ${task.text}`,
    onclick: () => change({ status: "done" }),
  });
  return [subject, assignButton(task, change), age, dueButton(task, change), finish];
}

class TaskTable {
  pager = new Pager();

  /**
   * @param {AbortSignal} signal
   * @param {() => Query} filters
   */
  constructor(signal, filters) {
    const query = () => ({ ...filters(), limit: PAGE_SIZE, after: this.pager.after });
    /** @type {Resource<TaskPage>} */
    this.list = resourceAt(signal, "/tasks", query);
    const waits = () => this.list.data?.tasks.some(({ ticket }) => ticket?.state === "waiting");
    this.list.poll(() => (waits() ? TICKET_POLL_MS : POLL_MS));
  }

  /**
   * @param {{title: string, none: string, controls?: Child, reload: () => Promise<unknown>,
   *   tracker?: string | null}} look
   */
  view({ title, none, controls, reload, tracker }) {
    const headings = ["Task", "Owner", "Age", "Due", ...(session.canWrite ? ["Finish"] : [])];
    /** @param {ListedTask} task */
    const row = (task) => ({
      key: `${task.incident.id} ${task.id}`,
      cells: cellsOf(task, reload, tracker),
    });
    const total = this.list.data?.total;
    return [
      card(
        title,
        [total ? h("span.muted.small", `${total.toLocaleString()} open`) : null, controls],
        loaded(this.list, ({ tasks }) =>
          tasks.length > 0
            ? h("div.task-table", table(title, headings, tasks.map(row)))
            : empty("ok", none, "", h("a.button", { href: "#/incidents" }, "See the incidents")),
        ),
      ),
      this.pager.view(this.list),
    ];
  }
}

/**
 * @param {AbortSignal} signal
 * @param {import("../router.js").Route} route
 * @returns {import("../router.js").Page}
 */
export function tasksPage(signal, route) {
  let overdue = route.query.get("overdue") === "true" ? "true" : "";
  const mine = session.canWrite ? new TaskTable(signal, () => ({ assignee: "me" })) : null;
  const followUps = new TaskTable(signal, () => ({ follow_up: "true", overdue }));
  const settings = loadSettings(signal);
  const reload = () => Promise.all([mine?.list.load(), followUps.list.load()]);

  /** @param {string} value */
  function filter(value) {
    overdue = value;
    followUps.pager.reset();
    replaceAddress("/tasks", { overdue });
    return followUps.list.load();
  }

  const shared = () => ({ reload, tracker: settings.data?.tracker });
  const view = () => [
    pageHead("Tasks", "A follow-up is an open task of a resolved incident."),
    followUps.list.data?.partial && indexingNotice(),
    mine?.view({ title: "My tasks", none: "No open task is assigned to you", ...shared() }),
    followUps.view({
      title: "Follow-ups",
      none: overdue ? "No follow-up is overdue" : "No follow-up is open",
      controls: segments("Which follow-ups", FOLLOW_UPS, overdue, filter),
      ...shared(),
    }),
    session.isOperator &&
      settings.data?.tracker === null &&
      h(
        "p.muted",
        h("a", { href: "#/settings/incidents/reviews" }, "Set up a tracker"),
        " to turn follow-ups into tickets.",
      ),
  ];
  return { title: "Tasks", view };
}
