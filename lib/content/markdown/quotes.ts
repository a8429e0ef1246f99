/** Block quotes that are alerts or callouts. */
import type { Blockquote } from "mdast";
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

  // Stack Exchange starts each line of a spoiler with ">!".
  if (/^!(?![=!]|important\b)/.test(start.value) && source.startsWith(">!", position?.start.offset))
    reading.decline("other-tools", quote, ">!", true);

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

function nextLine({ position }: Item): Pick<Item, "position"> {
  return {
    position: position && {
      ...position,
      start: { ...position.start, line: position.start.line + 1 },
    },
  };
}
