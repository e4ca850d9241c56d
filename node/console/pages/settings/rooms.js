// The form for rooms, which are channels in other chat systems.

import { h } from "../../ui/dom.js";
import { button } from "../../ui/widgets.js";
import { byName, editableList, menu, textField } from "./controls.js";
import { sendTestPage } from "./providers.js";

/** @import { Layout, Value } from "./editor.js" */

const KINDS = [
  ["teams", "Microsoft Teams"],
  ["mattermost", "Mattermost"],
  ["discord", "Discord"],
  ["google_chat", "Google Chat"],
];

/** @param {[string, Value]} entry */
function readRoom([name, { allow_http, ...address }]) {
  const [[kind, url]] = Object.entries(address);
  return { name, storedName: name, kind, url, storedUrl: url, allow_http };
}

/**
 * @param {Value} room
 * @param {string} name
 */
const writeRoom = ({ storedName, kind, url, allow_http }, name) => ({
  [kind]: url,
  allow_http,
  renamed_from: storedName === name ? undefined : storedName,
});

/** @param {Value} room */
function roomView(room) {
  const onclick = () => sendTestPage(`/rooms/${room.storedName}`, {});
  const isSaved = room.storedName && room.url === room.storedUrl;
  return h(
    "div.stack.tight",
    h(
      "div.fields",
      textField("Name", room, "name", { required: true, autocapitalize: "off" }),
      menu("Kind", room, "kind", KINDS),
    ),
    textField("Address of its webhook", room, "url", { required: true, type: "url" }),
    isSaved && h("div", button("Send a test page", { class: "compact", onclick })),
  );
}

/** @type {Layout<Value[]>} */
export const ROOMS = {
  section: "rooms",
  title: "Rooms",
  read: (stored) => Object.entries(stored).map(readRoom),
  write: (rooms) => byName("rooms", rooms, writeRoom),
  view: (rooms) => [
    h("p.muted", "A service or a policy's step can tell a room of its pages. A room wakes nobody."),
    editableList("room", rooms, roomView, { ordered: false, blank: { kind: KINDS[0][0] } }),
  ],
};
