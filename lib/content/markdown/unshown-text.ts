/** Warns about text that an author has written for readers, but that has no place on the page. */
import type { Root } from "mdast";
import { toString } from "mdast-util-to-string";
import { visit } from "unist-util-visit";
import type { Placed } from "./nodes";
import { quoted, type Reading } from "./reading";

export function warnUnshown(text: string, at: Placed, reason: string, reading: Reading): void {
  if (text.trim()) reading.warn(at, `${quoted(text)} is not shown, because ${reason}`);
}

/** Finds what Markdown itself drops: a row's extra cells, and definitions that nothing uses. */
export function reportUnshownText(tree: Root, reading: Reading): void {
  const used = new Set<string>();
  visit(tree, (node) => {
    if (node.type === "footnoteReference") used.add(`^${node.identifier}`);
    if (node.type === "linkReference" || node.type === "imageReference") used.add(node.identifier);
  });

  visit(tree, (node) => {
    if (node.type === "table") {
      const columns = node.children[0]?.children.length;
      const reason = "its row has more cells than the header. Write \\| for a bar inside a cell";
      for (const row of node.children)
        warnUnshown(toString(row.children.slice(columns)), row, reason, reading);
    }
    // The first definition of a footnote uses it up.
    if (node.type === "footnoteDefinition" && !used.delete(`^${node.identifier}`)) {
      const reason = `no [^${node.label}] in the text leads to it. If it is private, put it between <!-- and -->`;
      warnUnshown(toString(node), node, reason, reading);
    }
    if (node.type === "definition" && !used.has(node.identifier) && !/[/#]|\.\w/.test(node.url)) {
      const reason = "its line is read as the definition of a link. Start the line with \\[";
      warnUnshown(node.url, node, reason, reading);
    }
  });
}

const proseArgument =
  /^(?:text|content|message|subtitle|description|caption|author|attr|attribution|cite|footer)$/;

/**
 * Finds the arguments of a shortcode or component that hold text.
 * @param shown the ones that have a place on the page
 */
export function reportUnshownArguments(
  { named, strings }: { named: ReadonlyMap<string, string>; strings: readonly string[] },
  shown: readonly unknown[],
  at: Placed,
  reading: Reading,
): void {
  const values = [...named].flatMap(([key, value]) => (proseArgument.test(key) ? value : []));
  for (const value of [...values, ...strings.slice(1)].filter((each) => !shown.includes(each)))
    warnUnshown(value, at, "that argument is not supported. Move it into the text", reading);
}
