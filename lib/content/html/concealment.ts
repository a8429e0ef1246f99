/** Tells which HTML elements a reader does not see at first, so that search can leave them out. */

/** An element's attributes, as they are in HTML. */
export type Attributes = Readonly<Record<string, string | undefined>>;
export type IsConcealed = (tag: string, attributes: Attributes) => boolean;

const invisibleTag = /^(?:template|noscript|style|script|textarea)$/;
const concealingStyle =
  /(?:^|[;\s])(?:display: ?none|visibility: ?hidden|(?:opacity|(?:max-?)?height|font-?size): ?0(?![.\d])|filter: ?blur|color: ?(?:transparent|#0000\b))/i;

/** An animation that starts by itself usually fades its element in. */
const conceals = (style: string): boolean =>
  concealingStyle.test(style) && !style.includes("animation");

/** @param css the text's style sheets. Only the classes at the end of a selector are compared */
export function createConcealmentTest(css: string): IsConcealed {
  // The steps: drop the conditional at-rules, split the rest into selectors and styles, and keep the classes
  // of the selectors whose style conceals.
  const unconditional = css.replace(
    /@(?:media|container|keyframes)[^{]*\{(?:[^{}]*\{[^{}]*\})*\s*\}/g,
    "",
  );
  const rules = unconditional.split("}").map((rule) => rule.split("{").slice(-2));
  const selectors = rules.flatMap(([selector = "", style = ""]) =>
    conceals(style) ? selector.replace(/:not\([^)]*\)/g, "").split(",") : [],
  );
  const classLists = selectors.flatMap((selector) => {
    const classes = /(?:\.[\w-]+)+$/.exec(selector.trim())?.[0];
    return classes ? [classes.slice(1).split(".")] : [];
  });
  return (tag, attributes) => {
    const classes = attributes.class?.split(/\s+/) ?? [];
    return (
      invisibleTag.test(tag) ||
      attributes.hidden !== undefined ||
      attributes.popover !== undefined ||
      (tag === "dialog" && attributes.open === undefined) ||
      conceals(attributes.style ?? "") ||
      classLists.some((list) => list.every((name) => classes.includes(name)))
    );
  };
}
