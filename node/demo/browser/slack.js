// The fake Slack's window: the sidebar, the chosen channel and the app's Home tab.

import { h } from "../../console/ui/dom.js";
import { icon } from "../../console/ui/icons.js";
import { banner, empty, segments, select } from "../../console/ui/widgets.js";
import { blocksView } from "./blocks.js";
import { composerView, messagesView } from "./messages.js";
import { openStatusPicker, photo, statusOf } from "./profile.js";
import { act, choose, chosen, reported, state, userOf } from "./store.js";

/** @import { Channel } from "./types.js" */

/**
 * The number of messages that a channel had when a user last saw it, by user and channel.
 * @type {Map<string, number>}
 */
const seen = new Map();

/** @param {Channel} channel */
function channelLink({ id, name, direct, messages, private: isPrivate }) {
  const current = id === state().slack.channel;
  const key = `${chosen.user} ${id}`;
  if (current) seen.set(key, messages);
  const unread = messages > (seen.get(key) ?? 0);
  return h("button.channel", {
    key: id, type: "button", class: unread && "unread", "aria-current": current,
    title: direct ? null : name,
    onclick: () => choose({ channel: id, tab: "messages" }),
  }, direct ? photo(undefined) : icon(isPrivate ? "lock" : "hash"),
  h("span", direct ? "Muster" : name), unread && h("span.visually-hidden", "unread"));
}

function sidebarView() {
  const { channels, users } = state().slack;
  const me = userOf(chosen.user);
  const named = channels.filter((each) => !each.direct);
  return h("div.chat-side",
    h("h2", "Fake Slack"),
    h("nav.channels", { "aria-label": "Channels" },
      h("h3", "Channels"), named.sort((a, b) => a.name.localeCompare(b.name)).map(channelLink),
      h("h3", "Direct messages"), channels.filter((each) => each.direct).map(channelLink)),
    me && h("div.me",
      h("button.my-profile", { type: "button", onclick: openStatusPicker }, photo(me),
        h("span.grow", h("strong", h("bdi", me.name)), h("span", statusOf(me), " Set a status"))),
      select(users.map((user) => [user.id, `Act as ${user.handle}`]), chosen.user,
        (user) => choose({ user, tab: "messages" }), { "aria-label": "User" })));
}

/** @param {string} tab */
function openTab(tab) {
  chosen.tab = /** @type {typeof chosen.tab} */ (tab);
  return tab === "home" && reported(act("home"));
}

function homeView() {
  const { home } = state().slack;
  return h("div.chat-scroll.app-home", { tabindex: 0, role: "region", "aria-label": "Home" },
    home ? blocksView(home.blocks, "home")
      : empty("info", "Nothing here yet", "Muster has not published this tab."));
}

export function slackView() {
  const { channels, channel: id, down } = state().slack;
  const channel = channels.find((each) => each.id === id);
  const place = channel?.direct ? "Muster" : `#${channel?.name}`;
  const other = channel?.direct ? ["home", "Home"] : ["pinned", "Pinned"];
  const tabs = [["messages", "Messages"], other];
  return h("section.card.chat", { "aria-label": "Slack", class: down && "down", tabindex: -1 },
    sidebarView(),
    h("div.chat-main",
      h("div.chat-head", h("h2", place), segments("View", tabs, chosen.tab, openTab)),
      h("div", { role: "status" }, down && banner("danger", "alert", "Slack is down.",
        "It accepts nothing from users or from Muster. The consoles still work.")),
      chosen.tab === "home" ? homeView() : [messagesView(), composerView(place)]));
}
