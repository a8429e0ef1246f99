/** Block quotes and paragraphs that are alerts, callouts or spoilers. */
import type { Blockquote, Paragraph } from "mdast";
import { calloutKinds } from "../mdx/shorthand";
import { hidesContent, meaningOf } from "./containers";
import type { Builder } from "./rules";
import { childrenOf, gap, isBlank, linesOf, text, type Item } from "./nodes";

/** Returns undefined for an ordinary quote. Its children have not been read yet. */
export function readQuote(quote: Blockquote, builder: Builder): Item[] | undefined {
  const [first, ...others] = quote.children;
  const start =
    first?.type === "paragraph" || first?.type === "heading" ? first.children[0] : undefined;
  if (!first || start?.type !== "text") return undefined;
  const { position } = quote;
  const { reading } = builder;
  const { source, isMdx } = reading;

  // Stack Exchange starts each line of a spoiler with ">!", and Reddit ends it with "!<".
  if (
    /^!(?![=!]|important\b)/.test(start.value) &&
    source.startsWith(">!", position?.start.offset) &&
    reading.applies("other-tools", quote, ">!", true)
  ) {
    for (const node of quote.children.flatMap(childrenOf)) {
      if (node.type === "text")
        node.value = node.value.replace(node === start ? /^! ?|!</gm : /(?<=\n)! ?|!</g, "");
    }
    return builder.build(
      { position, value: ">!", names: ["spoiler"] },
      builder.read(quote.children),
    );
  }

  // This matches `[!type]`, with Obsidian's optional `|metadata`, and `+` or `-` for an open or closed fold.
  const [value, type = "", foldSign] =
    /^\[!([^\]|\n]{1,50})(?:\|[^\]\n]*)?\]([+-]?)[ \t]*/.exec(start.value) ?? [];
  if (value === undefined || (isMdx && foldSign !== "-")) return undefined;
  const content = [text(start.value.slice(value.length), start), ...childrenOf(first).slice(1)];
  const lineEndIndex = content.findIndex(
    (node) => node.type === "break" || (node.type === "text" && node.value.includes("\n")),
  );
  const [title = []] = linesOf(content);
  const isAlert =
    Object.hasOwn(calloutKinds, type.toUpperCase()) && !foldSign && title.every(isBlank);
  const hides =
    foldSign === "-" || (!foldSign && type !== "notes" && hidesContent(meaningOf([type])));
  if (!isAlert && !reading.applies("callouts", quote, value, hides)) return undefined;
  const nodeWithLineEnd = content[lineEndIndex];
  const below =
    nodeWithLineEnd?.type === "text"
      ? [
          text(
            nodeWithLineEnd.value.slice(nodeWithLineEnd.value.indexOf("\n") + 1),
            nextLine(nodeWithLineEnd),
          ),
        ]
      : [];
  const body = nodeWithLineEnd ? [...below, ...content.slice(lineEndIndex + 1)] : [];

  return builder.build(
    {
      position,
      value,
      names: [type.toLowerCase()],
      title: builder.read(title),
      isCallout: true,
      isFolded: foldSign ? foldSign === "-" : undefined,
    },
    builder.read([...body, gap, ...others]),
  );
}

/** Reads docsify's `!> warning` and `?> tip`. Returns undefined for an ordinary paragraph. */
export function readHint({ children, position }: Paragraph, builder: Builder): Item[] | undefined {
  const [start, ...others] = children;
  const { source, isMdx } = builder.reading;
  const offset = position?.start.offset ?? 0;
  const value = source.slice(offset, offset + 3);
  if (isMdx || start?.type !== "text" || !/^[!?]> $/.test(value)) return undefined;
  if (!builder.reading.applies("other-tools", { position }, value)) return undefined;
  return builder.build(
    { position, value, names: [value.startsWith("!") ? "warning" : "tip"] },
    builder.read([text(start.value.slice(value.length), start), ...others]),
  );
}

function nextLine({ position }: Item): Pick<Item, "position"> {
  return {
    position: position && {
      ...position,
      start: { ...position.start, line: position.start.line + 1 },
    },
  };
}
