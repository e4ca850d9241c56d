// Views are functions that describe elements with h(). A redraw changes only the DOM nodes that
// differ, so focus, selection and scroll positions survive. Strings always become text nodes.

/** @typedef {VNode | string | number | boolean | null | undefined | Children} Child */
/** @typedef {{[index: number]: Child, length: number, map: Function}} Children */
/**
 * Attributes, and: `key`, which identifies an element among its siblings; `on...` listeners;
 * `value` and `checked`; and `hook`, which is called with the element after each redraw.
 * @typedef {Record<string, any>} Props
 */

const SVG = "http://www.w3.org/2000/svg";
const NOT_ATTRIBUTES = new Set(["key", "hook", "value", "checked"]);

export class VNode {
  /** Matches this node with one of the previous redraw. */
  id = "";
  /** @type {Element | Text | null} */
  dom = null;

  /**
   * @param {string} selector
   * @param {Props} props
   * @param {VNode[]} children
   */
  constructor(selector, props, children) {
    this.selector = selector;
    this.props = props;
    this.children = children;
  }
}

/**
 * Describes an element.
 * @param {string} selector A tag and its classes, such as "div.card.stack".
 * @param {Props | Child} [first] The properties, or the first child.
 * @param {...Child} rest
 */
export function h(selector, first, ...rest) {
  const hasProps = first?.constructor === Object;
  const props = hasProps ? { .../** @type {Props} */ (first) } : {};
  const classes = [...selector.split(".").slice(1), props.class].filter(Boolean);
  props.class = classes.join(" ") || null;
  const children = hasProps ? rest : [/** @type {Child} */ (first), ...rest];
  return new VNode(selector, props, flatten(children));
}

/**
 * A child without a key is identified by its position, which counts the absent children too.
 * @param {Child} child
 * @param {VNode[]} nodes
 */
function flatten(child, position = "", nodes = []) {
  if (Array.isArray(child)) {
    child.forEach((each, index) => flatten(each, `${position}.${index}`, nodes));
  } else if (child instanceof VNode) {
    child.id = `${child.selector} ${"key" in child.props ? `=${child.props.key}` : position}`;
    nodes.push(child);
  } else if (typeof child === "number" || (typeof child === "string" && child !== "")) {
    flatten(new VNode("#text", { text: `${child}` }, []), position, nodes);
  }
  return nodes;
}

/**
 * @param {Element} element
 * @param {string} name
 * @param {any} value
 */
function setProperty(element, name, value) {
  if (name.startsWith("on")) {
    /** @param {Event} event */
    const listener = (event) => {
      const result = value(event);
      redraw();
      if (result instanceof Promise) void result.finally(redraw);
    };
    Reflect.set(element, name, value ? listener : null);
  } else if (value === null || value === undefined || (value === false && !/^aria-/.test(name))) {
    element.removeAttribute(name);
  } else {
    element.setAttribute(name, value === true && !/^aria-/.test(name) ? "" : value);
  }
}

/**
 * @param {Element} parent
 * @param {VNode | undefined} old
 * @param {VNode} node
 */
function patch(parent, old, node) {
  const { props } = node;
  if (node.selector === "#text") {
    node.dom = old?.dom ?? document.createTextNode("");
    if (old?.props.text !== props.text) node.dom.nodeValue = props.text;
    return node.dom;
  }
  const [tag] = node.selector.split(".");
  const namespace = tag === "svg" ? SVG : parent.namespaceURI;
  const element = /** @type {Element} */ (old?.dom ?? document.createElementNS(namespace, tag));
  node.dom = element;
  for (const name of Object.keys({ ...old?.props, ...props })) {
    if (NOT_ATTRIBUTES.has(name) || old?.props[name] === props[name]) continue;
    setProperty(element, name, props[name]);
  }
  patchChildren(element, old?.children ?? [], node.children);
  for (const name of ["value", "checked"]) {
    if (!(name in props)) continue;
    if (!old || Reflect.get(element, name) !== props[name]) Reflect.set(element, name, props[name]);
  }
  if (props.hook) queueMicrotask(() => props.hook(element));
  return element;
}

/**
 * @param {Element} parent
 * @param {VNode[]} before
 * @param {VNode[]} after
 */
function patchChildren(parent, before, after) {
  const unused = new Map(before.map((node) => [node.id, node]));
  const wanted = after.map((node) => {
    const old = unused.get(node.id);
    unused.delete(node.id);
    return patch(parent, old, node);
  });
  const kept = new Set(wanted);
  for (const { dom } of before) if (dom && !kept.has(dom)) dom.remove();
  let next = parent.firstChild;
  for (const dom of wanted) {
    // Moving a node would take its focus away, so the nodes before it are moved instead.
    const stays = dom === next || (dom.parentNode && dom.contains(document.activeElement));
    if (stays) next = dom.nextSibling;
    else parent.insertBefore(dom, next);
  }
}

/** @type {Map<Element, {view: () => Child, nodes: VNode[]}>} */
const roots = new Map();
let scheduled = false;

/** Redraws at once. If the focused element disappears, the section around it gets the focus. */
export function redrawNow() {
  scheduled = false;
  const focused = document.activeElement;
  const section = focused?.parentElement?.closest("[tabindex='-1']");
  for (const [element, root] of roots) {
    const nodes = flatten(root.view());
    patchChildren(element, root.nodes, nodes);
    root.nodes = nodes;
  }
  if (!focused || focused.isConnected) return;
  const fallback = section?.isConnected ? section : document.querySelector("main");
  if (fallback instanceof HTMLElement) fallback.focus({ preventScroll: true });
}

/** Redraws before the next paint. Listeners that were set through h() need not call it. */
export function redraw() {
  if (scheduled) return;
  scheduled = true;
  queueMicrotask(() => scheduled && redrawNow());
}

/**
 * Draws `view` into `element`, now and at every redraw. Returns a function that ends this.
 * @param {Element} element
 * @param {() => Child} view
 */
export function mount(element, view) {
  roots.set(element, { view, nodes: [] });
  redrawNow();
  return () => roots.delete(element);
}
