// Draws Block Kit blocks, except inputs (see modal.js), and performs their buttons.

import { ask } from "../../console/ui/dialog.js";
import { h } from "../../console/ui/dom.js";
import { toast } from "../../console/ui/toasts.js";
import { button } from "../../console/ui/widgets.js";
import { isWebAddress, plain, textView } from "./mrkdwn.js";
import { act, reported } from "./store.js";

/** @import { Block, BlockElement, Text } from "./types.js" */
/**
 * Where a block is: "modal", "home" or a message's ts, and its index there.
 * @typedef {{place: string, index: number}} Position
 */

/** Stands in for Slack's consent page. */
async function consent() {
  const text = "Muster asks to change your name and profile picture in the fake Slack.";
  if (!(await ask({ title: "Allow Muster?", text, yes: "Allow" }))) return;
  if (await reported(act("connect"))) toast("Muster can now change your profile.");
}

/**
 * @param {BlockElement} element
 * @param {Position} position
 */
async function press({ confirm, url, action_id }, { place, index }) {
  const agreed = !confirm || await ask({
    title: plain(confirm.title.text),
    text: plain(confirm.text.text),
    yes: plain(confirm.confirm.text),
    no: plain(confirm.deny.text),
  });
  if (!agreed) return;
  if (url && isWebAddress(url)) {
    if (new URL(url).pathname === "/slack/install") return consent();
    window.open(url, "_blank", "noopener,noreferrer");
  }
  await reported(act("press", { place, button: `${index}/${action_id ?? ""}` }));
}

/**
 * Only pictures that the fake Slack hosts can be loaded. Others show their alternative text.
 * @param {{image_url?: string, alt_text?: string}} source
 */
const image = ({ image_url: url = "", alt_text: alt = "" }) =>
  h("img.kit-image", { src: `picture?${new URLSearchParams({ url })}`, alt });

/**
 * @param {BlockElement | Text} item
 * @param {Position} position
 */
function elementView(item, position) {
  if (item.type === "mrkdwn" || item.type === "plain_text") {
    return textView(/** @type {Text} */ (item));
  }
  const element = /** @type {BlockElement} */ (item);
  if (element.type === "image") return image(element);
  if (element.type !== "button") return h("span.muted", `[${element.type}]`);
  return button(plain(element.text?.text ?? ""), {
    class: `compact ${element.style ?? ""}`,
    onclick: () => press(element, position),
  });
}

/**
 * @param {Block} block
 * @param {Position} position
 */
export function blockView(block, position) {
  const elements = block.elements?.map((element) => elementView(element, position));
  switch (block.type) {
    case "section":
      return h("div.kit-section",
        h("div.grow", block.text && textView(block.text),
          block.fields && h("div.kit-fields", block.fields.map(textView))),
        block.accessory && elementView(block.accessory, position));
    case "header":
      return h("div.kit-header", plain(block.text?.text ?? ""));
    case "context":
      return h("div.row.kit-context", elements);
    case "actions":
      return h("div.row.kit-actions", elements);
    case "divider":
      return h("hr.kit-divider");
    case "image":
      return image(block);
    default:
      return h("div.muted", `[${block.type}]`);
  }
}

/**
 * @param {Block[]} blocks
 * @param {string} place
 */
export const blocksView = (blocks, place) =>
  h("div.kit", blocks.map((block, index) => blockView(block, { place, index })));
