// Keeps rendering correct while the browser translates the page.
//
// Translators replace text nodes, usually by <font> elements, and may reorder or clone inline elements. Yew still holds the
// original nodes, so its next update would throw or change text that is no longer shown. This module records such outside
// changes, and undoes them for one element just before Yew changes that element. The translator then translates the new text.
// Components need no cooperation.

/** @type {WeakMap<Node, Node[]>} The children that an element had before it was translated. */
const originalChildren = new WeakMap();
/** @type {WeakMap<Node, Node>} */
const originalParent = new WeakMap();
/** @type {WeakMap<Node, string | null>} */
const originalText = new WeakMap();

const native = {
  appendChild: Node.prototype.appendChild,
  insertBefore: Node.prototype.insertBefore,
  removeChild: Node.prototype.removeChild,
};

/** @param {MutationRecord[]} records Changes that Yew did not make. */
function remember(records) {
  /** @type {Map<Node, Node[]>} */
  const rewound = new Map();
  for (const { type, target, oldValue } of records) {
    if (type === "characterData" && !originalText.has(target)) originalText.set(target, oldValue);
  }
  for (const { type, target, addedNodes, removedNodes, previousSibling } of records.reverse()) {
    if (type !== "childList" || originalChildren.has(target)) continue;
    const added = new Set(addedNodes);
    const children = (rewound.get(target) ?? [...target.childNodes]).filter((child) => !added.has(child));
    children.splice(previousSibling ? children.indexOf(previousSibling) + 1 : 0, 0, ...removedNodes);
    rewound.set(target, children);
  }
  for (const [parent, children] of rewound) {
    originalChildren.set(parent, children);
    for (const child of children) {
      if (!originalParent.has(child)) originalParent.set(child, parent);
    }
  }
}

/**
 * Puts the original children back. Those still in place are not moved, so they keep the focus.
 * @param {Node} parent
 */
function restoreChildren(parent) {
  const children = originalChildren.get(parent);
  if (!children) return;
  originalChildren.delete(parent);
  for (const child of [...parent.childNodes]) {
    if (!children.includes(child)) child.remove();
  }
  children.forEach((child, index) => {
    originalParent.delete(child);
    if (originalText.has(child)) child.textContent = originalText.get(child) ?? "";
    const occupant = parent.childNodes[index] ?? null;
    if (occupant !== child) native.insertBefore.call(parent, child, occupant);
  });
}

/**
 * Restores the children of a node, and returns it and its ancestors to their original parents.
 * @param {Node} node
 */
function restore(node) {
  for (let inner = /** @type {Node | null} */ (node); inner; inner = inner.parentNode) {
    const parent = originalParent.get(inner);
    if (parent && (parent !== inner.parentNode || inner instanceof Text)) restoreChildren(parent);
  }
  restoreChildren(node);
  originalText.delete(node);
}

/** @param {Element} root The element that Yew renders into. */
export function tolerateTranslation(root) {
  const observer = new MutationObserver(remember);
  observer.observe(root, { subtree: true, childList: true, characterDataOldValue: true });
  // A browser's translator bypasses the wrappers below. A translating script does not, and is recognized by its <font> elements.
  let isScriptTranslating = false;

  /** @param {Function} operation One of the four DOM operations with which Yew changes the tree. */
  const wrap = (operation) =>
    /**
     * @this {Node}
     * @param {unknown[]} values
     */
    function wrapped(...values) {
      if (!isScriptTranslating && (this instanceof HTMLFontElement || values[0] instanceof HTMLFontElement)) {
        isScriptTranslating = true;
        queueMicrotask(() => { isScriptTranslating = false; });
      }
      if (isScriptTranslating) return operation.apply(this, values);
      const records = observer.takeRecords();
      if (records.length > 0) remember(records);
      try {
        restore(this);
        return operation.apply(this, values);
      } finally {
        observer.takeRecords();
      }
    };

  for (const [name, operation] of Object.entries(native)) Object.defineProperty(Node.prototype, name, { value: wrap(operation) });
  const setText = Object.getOwnPropertyDescriptor(Node.prototype, "nodeValue")?.set;
  if (setText) Object.defineProperty(Node.prototype, "nodeValue", { set: wrap(setText) });
}
