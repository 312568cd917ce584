// Builds and updates elements. Strings only ever become text nodes or attribute values.

const SVG = 'http://www.w3.org/2000/svg';
const EVENTS = ['onclick', 'oninput', 'onsubmit', 'onpointermove', 'onpointerleave'];

/** An HTML element: h('td.number', {title: 'bytes'}, 12). The attributes may be left out. */
export const h = (name, ...content) => build(tag => document.createElement(tag), name, content);

/** An SVG element. */
export const svg = (name, ...content) => build(tag => document.createElementNS(SVG, tag), name, content);

function build(create, name, content) {
  const [tag, ...classes] = name.split('.');
  const element = create(tag);
  const attributes = content[0]?.constructor === Object ? content.shift() : {};
  for (const [key, value] of Object.entries(attributes)) {
    if (key.startsWith('on')) element[key] = value;
    else if (key === 'style') Object.assign(element.style, value);
    else if (isGiven(value)) element.setAttribute(key, value === true ? '' : value);
  }
  if (classes.length) element.classList.add(...classes);
  element.append(...nodes(content));
  return element;
}

const isGiven = value => value !== undefined && value !== null && value !== false;

const nodes = content =>
  content.flat(Infinity).filter(isGiven).map(one => (one instanceof Node ? one : document.createTextNode(one)));

const keyOf = node => node.dataset?.key;

/**
 * Makes the children of an element look like the given ones. It changes only what differs, so focus, typed text and
 * animations survive. Children with data-key keep their identity; the inside of data-own is left alone.
 */
export function render(parent, ...content) {
  const wanted = nodes(content);
  const keys = new Set(wanted.map(keyOf));
  const keyed = new Map();
  for (const old of [...parent.childNodes].filter(keyOf)) {
    if (keys.has(keyOf(old))) keyed.set(keyOf(old), old);
    else old.remove();
  }
  wanted.forEach((next, place) => {
    const here = parent.childNodes[place] ?? null;
    const old = keyOf(next) ? keyed.get(keyOf(next)) : here && !keyOf(here) && here;
    keyed.delete(keyOf(next));
    const node = old && old.nodeName === next.nodeName ? update(old, next) : next;
    if (node !== here) parent.insertBefore(node, here);
  });
  while (parent.childNodes.length > wanted.length) parent.lastChild.remove();
}

function update(old, next) {
  if (old.nodeType === Node.TEXT_NODE) {
    if (old.data !== next.data) old.data = next.data;
    return old;
  }
  for (const name of old.getAttributeNames()) {
    if (!next.hasAttribute(name)) old.removeAttribute(name);
  }
  for (const {name, value} of next.attributes) {
    if (old.getAttribute(name) === value) continue;
    if (name === 'style') old.style.cssText = value;
    else old.setAttribute(name, value);
  }
  for (const event of EVENTS) old[event] = next[event];
  if (!next.hasAttribute('data-own')) render(old, [...next.childNodes]);
  return old;
}
