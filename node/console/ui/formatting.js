// Draws the formatting of Slack's messages: emphasis, code and quotations.

import { h } from "./dom.js";

/** @import { Child } from "./dom.js" */
/**
 * How the text between the formatting marks is drawn.
 * @typedef {object} Dialect
 * @property {RegExp} atom Global. Matches what is never formatted inside, such as a link.
 * @property {(text: string) => Child} drawAtom
 * @property {(text: string) => Child} drawText
 * @property {(text: string) => string} codeText
 */

/** @type {Record<string, string>} */
const TAGS = { "*": "strong", _: "em", "~": "s" };

// Code, or emphasis that starts and ends at the edge of a word. No part can match its own closing
// mark, which keeps the search linear.
const MARKED =
  /`[^`\n]+`|(?<![\p{L}\p{N}])([*_~])(?! )(?:(?!\1)[^\n])+(?<! )\1(?![\p{L}\p{N}])/gu;

/**
 * Draws the matches of `pattern` in `searched`, which is as long as `text`, and the text between.
 * @param {string} text
 * @param {string} searched
 * @param {RegExp} pattern
 * @param {(match: string) => Child} drawMatch
 * @param {(between: string) => Child} drawRest
 */
function split(text, searched, pattern, drawMatch, drawRest) {
  /** @type {Child[]} */
  const parts = [];
  let end = 0;
  for (const { index, 0: found } of searched.matchAll(pattern)) {
    parts.push(drawRest(text.slice(end, index)));
    end = index + found.length;
    parts.push(drawMatch(text.slice(index, end)));
  }
  return [...parts, drawRest(text.slice(end))];
}

/**
 * Draws only the atoms, and leaves formatting marks as they are.
 * @param {string} text
 * @param {Dialect} dialect
 */
export const unformatted = (text, { atom, drawAtom, drawText }) =>
  split(text, text, atom, drawAtom, drawText);

/**
 * @param {string} text
 * @param {Dialect} dialect
 * @returns {Child[]}
 */
function inline(text, dialect) {
  const masked = text.replace(dialect.atom, (atom) => "#".repeat(atom.length));
  /** @param {string} marked */
  const draw = (marked) => {
    const inside = marked.slice(1, -1);
    const tag = TAGS[marked[0]];
    return tag ? h(tag, inline(inside, dialect)) : h("code", dialect.codeText(inside));
  };
  return split(text, masked, MARKED, draw, (rest) => unformatted(rest, dialect));
}

/**
 * @param {string} text
 * @param {Dialect} dialect
 * @returns {Child[]}
 */
export function formatted(text, dialect) {
  /** @param {string} lines */
  const withQuotes = (lines) =>
    lines
      .split(/((?:^(?:>|&gt;).*\n?)+)/m)
      .map((part, index) =>
        index % 2 === 0
          ? inline(part, dialect)
          : h("blockquote", inline(part.replace(/^(?:>|&gt;) ?/gm, "").trimEnd(), dialect)),
      );
  return text
    .split(/```\n?([^]*?)```\n?/)
    .map((part, index) => (index % 2 === 0 ? withQuotes(part) : h("pre", dialect.codeText(part))));
}
