// Line icons on a 20 by 20 grid.

import { h } from "./dom.js";

const RING = "M10 2.5a7.5 7.5 0 1 0 0 15 7.5 7.5 0 0 0 0-15z";

const PATHS = {
  alert: "M10 3 2.5 16.5h15zM10 8.5v3.2M10 14.2v.1",
  bell: "M4 14h12l-1.5-2.5V8a4.5 4.5 0 0 0-9 0v3.5zM8.5 17h3",
  calendar: "M3.5 4.5h13v12h-13zM3.5 8.5h13M7 2.5v3.5M13 2.5v3.5",
  chart: "M3 3v14h14M7.5 13V9M11.5 13V5.5M15.5 13v-2.5",
  check: "m4.5 10.5 3.5 3.5 7.5-8",
  clock: `${RING}M10 6v4l2.5 2`,
  close: "m5 5 10 10M15 5 5 15",
  cluster: "M8 2.5h4v4H8zM2.5 13.5h4v4h-4zM13.5 13.5h4v4h-4zM10 6.5V10M4.5 13.5V10h11v3.5",
  conflict: "M10 17v-6L4.5 4.5M10 11l5.5-6.5M4 8V4h4M16 8V4h-4",
  dash: "M5.5 10h9",
  down: "m6 8 4 4 4-4",
  download: "M10 3v9.5M6 9l4 4 4-4M3.5 16.5h13",
  edit: "m3.5 16.5.8-3.6L13.7 3.5l2.8 2.8-9.4 9.4z",
  flag: "M4.5 17.5V3.5h11L13 7.5l2.5 4h-11",
  globe: `${RING}M2.8 10h14.4M10 2.8c-4 4-4 10.4 0 14.4 4-4 4-10.4 0-14.4`,
  hash: "M8 3.5 6.5 16.5M13.5 3.5 12 16.5M4 7.5h13M3 12.5h13",
  home: "M3.5 9 10 3l6.5 6v8H12v-5H8v5H3.5z",
  info: `${RING}M10 9.5v4M10 6.5v.1`,
  keyboard: "M2.5 5h15v10h-15zM6 8.5h.1M10 8.5h.1M14 8.5h.1M7 12h6",
  left: "m12 5-5 5 5 5",
  lock: "M4.5 9h11v8h-11zM7 9V6.5a3 3 0 0 1 6 0V9",
  menu: "M3.5 5.5h13M3.5 10h13M3.5 14.5h13",
  message: "M3 4h14v9.5H9L5.5 17v-3.5H3z",
  more: "M4.5 9.5v1h1v-1zM9.5 9.5v1h1v-1zM14.5 9.5v1h1v-1z",
  note: "M4.5 3h11v14h-11zM7.5 7.5h5M7.5 11h3.5",
  ok: `${RING}M7 10.2l2 2 4-4.4`,
  person: "M10 3a3.2 3.2 0 1 0 0 6.4A3.2 3.2 0 0 0 10 3zM4 17c0-6 12-6 12 0",
  plus: "M10 4.5v11M4.5 10h11",
  right: "m8 5 5 5-5 5",
  search: "M9 3.5a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11zM13 13l4 4",
  signOut: "M8 3.5H4v13h4M8.5 10H17M14 6.5l3.5 3.5-3.5 3.5",
  sliders: "M3 6h14M3 14h14M7.5 3.5v5M12.5 11.5v5",
  trash: "M3.5 5.5h13M8 3h4M5.5 5.5l.7 11.5h7.6l.7-11.5",
  twoUp: "m4.5 10 5.5-5.5 5.5 5.5M4.5 16l5.5-5.5 5.5 5.5",
  undo: "M7 4 3.5 7.5 7 11M3.5 7.5H12a4.5 4.5 0 0 1 0 9H8",
  up: "m4.5 13 5.5-5.5 5.5 5.5",
};

/** @typedef {keyof typeof PATHS} IconName */

/** @param {IconName} name */
export function icon(name) {
  return h(
    "svg.icon",
    { viewBox: "0 0 20 20", "aria-hidden": true },
    h("path", { d: PATHS[name] }),
  );
}
