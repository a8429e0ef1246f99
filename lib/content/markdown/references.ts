import type { Definition, Image, Link } from "mdast";
import type { Placed } from "./nodes";
import { lineOf, type Reading } from "./reading";

/** A place where a Markdown text names another file or page. */
export interface Reference {
  /** A `definition` is `[name]: url`. HTML's `<a>` and `<img>` count as `link` and `image`. */
  readonly kind: "link" | "image" | "definition" | "wikilink" | "embed";
  /** The URL without Markdown's escapes, or a wikilink's `note#heading`. */
  readonly target: string;
  /** The text after the `|` of a wikilink or embed. */
  readonly label?: string;
  /**
   * The offsets of the text to replace: all of a wikilink or embed, and of the others only the URL,
   * with its angle brackets if it has any.
   */
  readonly start: number;
  readonly end: number;
  readonly line: number;
}

/** Notes a URL that is written without escapes, somewhere in a tag or mark. */
export function noteUrl(
  kind: "link" | "image",
  target: string,
  at: Placed,
  reading: Reading,
): void {
  const from = at.position?.start.offset ?? 0;
  const written = reading.source.slice(from, at.position?.end.offset ?? 0);
  const value = /\s(?:src|href)\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+))/di.exec(written);
  const found = written.lastIndexOf(target);
  const [start, end] = value?.indices?.slice(1).find(Boolean) ?? [found, found + target.length];
  if (target && start >= 0) {
    reading.references.push({
      kind,
      target,
      start: from + start,
      end: from + end,
      line: lineOf(at),
    });
  }
}

/** Matches a link's URL at the start of a text: in angle brackets, or bare with balanced parentheses. */
const destination = /^[\s>]*(<[^<>\n]*>|(?:\\.|[^\s()\\]|\((?:[^\s()]|\([^\s()]*\))*\))+)/d;

/** Notes the URL of a link, image or definition in Markdown's own syntax. */
export function noteReference(
  node: Link | Image | Definition,
  reading: Pick<Reading, "source" | "references">,
): void {
  const from = node.position?.start.offset ?? 0;
  const written = reading.source.slice(from, node.position?.end.offset ?? 0);
  // A bare URL has no brackets, and names no file.
  if (!/^!?\[/.test(written) || !node.url) return;
  const labelEnd =
    node.type === "link" ? (node.children.at(-1)?.position?.end.offset ?? from) - from : 0;
  const bracket =
    node.type === "image" && !node.title
      ? written.lastIndexOf("](")
      : written.indexOf(node.type === "definition" ? "]:" : "](", labelEnd);
  const range = destination.exec(written.slice(bracket + 2))?.indices?.[1];
  if (bracket < 0 || !range) return;
  const start = from + bracket + 2 + range[0];
  const end = from + bracket + 2 + range[1];
  reading.references.push({ kind: node.type, target: node.url, start, end, line: lineOf(node) });
}
