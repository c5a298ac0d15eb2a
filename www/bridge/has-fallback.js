// Applies the stylesheets' `:has()` rules in Firefox before 121, which drops them. No other browser runs this module.
//
// It adds a copy of the stylesheets in which each `:has(…)` is an attribute selector of the same specificity, and keeps those
// attributes up to date. The published polyfills need a PostCSS step, and the quick build has no Node.js.
//
// After `+` or `~`, an argument must be one compound selector. Of the user's actions, only focus and `:checked` are followed.

/** Its argument may have one more level of parentheses. */
const HAS = /:has\(((?:[^()]|\([^()]*\))*)\)/g;
const OUTER_COMMA = /,(?![^(]*\))/;

/**
 * The elements that `:has(relative)` matches.
 * @param {string} relative
 */
function anchorsOf(relative) {
  const [, combinator, selector] = relative.match(/^\s*([>+~]?)(.*)/s) ?? [];
  const isSibling = combinator === "+" || combinator === "~";
  const direction = isSibling ? "previousElementSibling" : "parentElement";
  /** @type {Set<Element>} */
  const candidates = new Set();
  for (const match of document.querySelectorAll(selector)) {
    for (let next = match[direction]; next && !candidates.has(next); next = next[direction]) {
      candidates.add(next);
      if (combinator === "+") break;
    }
  }
  return [...candidates].filter((candidate) => isSibling || candidate.querySelector(`:scope ${relative}`));
}

export async function emulateHas() {
  const links = /** @type {NodeListOf<HTMLLinkElement>} */ (document.querySelectorAll("link[rel=stylesheet]"));
  const sources = await Promise.all([...links].map(async ({ href }) => (await fetch(href)).text()));
  /** @type {Map<string, { attribute: string, anchors: Set<Element> }>} By the argument of `:has()`. */
  const conditions = new Map();
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(sources.join("").replace(/\/\*.*?\*\/|@font-face.*?\}/gs, "").replace(HAS, (_, argument) => {
    const condition = conditions.get(argument) ?? { attribute: `data-has-${conditions.size}`, anchors: new Set() };
    conditions.set(argument, condition);
    // What follows `:not(*)` never matches, but supplies the specificity.
    return `:is(:where([${condition.attribute}]), :not(*) ${argument.split(OUTER_COMMA).join(", :not(*) ")})`;
  }));

  function update() {
    for (const [argument, condition] of conditions) {
      const anchors = new Set(argument.split(OUTER_COMMA).flatMap(anchorsOf));
      for (const element of [...condition.anchors, ...anchors]) element.toggleAttribute(condition.attribute, anchors.has(element));
      condition.anchors = anchors;
    }
  }

  const observer = new MutationObserver(update);
  const attributes = [...conditions.keys()].join().match(/(?<=\[)[\w-]+/g) ?? [];
  observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ["class", ...attributes] });
  for (const type of ["change", "focusin", "focusout"]) addEventListener(type, update);
  // The page measures and focuses what it has just rendered, before the observer is called.
  for (const [name, prototype] of Object.entries({ getBoundingClientRect: Element.prototype, focus: HTMLElement.prototype })) {
    Reflect.set(prototype, name, new Proxy(Reflect.get(prototype, name), {
      apply(method, element, values) {
        if (observer.takeRecords().length > 0) update();
        return method.apply(element, values);
      },
    }));
  }
  update();
  document.adoptedStyleSheets = [sheet];
}
