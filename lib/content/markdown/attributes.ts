/** Attribute lists, such as `{#id}`, `{ width="40" }` and `{: .solution}`. */
import { toString } from "mdast-util-to-string";
import { argumentsOf, hidesContent, meaningOf, withOptions } from "./containers";
import type { Builder } from "./rules";
import { setSize } from "./links";
import { anchor, childrenOf, idComment, text, type Item, type Mark } from "./nodes";
import { quoted } from "./reading";

/** Applies a list that follows an inline node, or ends a heading. Any other is text. */
export function inlineAttributes(
  mark: Mark,
  before: Item[],
  endsHeading: boolean,
  builder: Builder,
): Item[] {
  const { named, classes, words } = argumentsOf(mark.groups.rest ?? "");
  const id = named.get("id");
  const previous = before.at(-1);
  const isAttached =
    !!previous && /^(?:image|link|inlineCode|emphasis|strong|\w+Reference)$/.test(previous.type);
  const isSpan = previous?.type === "text" && previous.value.endsWith("]");
  // A colon, an id or a class shows that the braces are not just text.
  const isClearlyAttributes = !!(mark.groups.colon ?? id) || classes.length > 0;

  // Every dialect has a heading's id and an image's size.
  const isInEveryDialect =
    classes.length === 0 &&
    (previous?.type === "image" || (endsHeading && !!id && !mark.groups.colon));
  if (!isInEveryDialect && !builder.reading.has("attributes")) {
    const hides = hidesContent(meaningOf(classes));
    if (isAttached || hides) builder.reading.applies("attributes", mark, mark.value, hides);
    return [text(mark.value, mark)];
  }
  if (hidesContent(meaningOf(classes))) {
    if (isAttached) return builder.build({ ...mark, names: classes }, before.splice(-1));
    builder.reading.refuse(
      mark,
      `it is unclear which text ${quoted(mark.value)} hides. Put that text between <details> and </details>, or between <!-- and -->`,
    );
    before.length = 0;
    return [];
  }
  if (endsHeading && (isClearlyAttributes || words.includes("-")))
    return id ? [idComment(id, mark)] : [];
  if (previous?.type === "image") setSize(previous, Object.fromEntries(named));
  if (
    previous?.type === "image" ||
    (isAttached && (isClearlyAttributes || previous.type === "link"))
  )
    return id ? [anchor(id, mark)] : [];
  if (isClearlyAttributes && (isSpan || classes.length > 0)) {
    builder.reading.warn(
      mark,
      `the attributes ${quoted(mark.value)} are not supported here, and are shown as text`,
    );
  }
  return [text(mark.value, mark)];
}

/** Applies kramdown's list to a block that has been read. */
export function blockAttributes(mark: Mark, block: Item | undefined, builder: Builder): Item[] {
  const { named, classes, words } = argumentsOf(mark.groups.rest ?? "");
  const id = named.get("id");
  const container = withOptions({ ...mark, names: classes }, named);
  const meaning = meaningOf(container.names);
  if (!block || block.type === "heading") {
    if (hidesContent(meaning)) {
      builder.reading.refuse(
        mark,
        `it is unclear which text ${quoted(mark.value)} hides. Put that text between <details> and </details>`,
      );
    }
    if (block && id) childrenOf(block).push(idComment(id, mark));
    return block ? [block] : [];
  }
  // The list above {:toc} is a placeholder for the table of contents.
  if (words.includes("toc")) return [];
  const target = id ? [anchor(id, mark)] : [];
  if (!meaning || meaning === "group" || meaning === "tab") return [...target, block];
  const content = block.type === "blockquote" ? childrenOf(block) : [block];
  const heading = content[0]?.type === "heading" ? content[0] : undefined;
  const titled = {
    ...container,
    position: block.position,
    title: container.title ?? (heading ? [text(toString(heading))] : ""),
  };
  return [...target, ...builder.build(titled, content.slice(heading ? 1 : 0))];
}
