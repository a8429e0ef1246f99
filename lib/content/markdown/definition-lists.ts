import { childrenOf, element, linesOf, text, type Item } from "./nodes";

/** Replaces the paragraphs among some blocks in which a term is followed by `: definition`. */
export function readDefinitionLists(blocks: readonly Item[]): Item[] {
  const result: Item[] = [];
  const lists = new Set<Item | undefined>();
  for (const block of blocks) {
    const hasColon =
      block.type === "paragraph" &&
      block.children.some((node) => node.type === "text" && /^:[ \t]/m.test(node.value));
    const lines = hasColon ? linesOf(childrenOf(block)) : [];
    const first = lines.findIndex(isDefinition);
    const above = result.at(-1);
    if (first < 0 || (first === 0 && above?.type !== "paragraph" && !lists.has(above))) {
      result.push(block);
      continue;
    }
    const terms =
      first === 0 && above?.type === "paragraph"
        ? [childrenOf(result.pop() ?? above)]
        : lines.slice(0, first);
    if (!lists.has(result.at(-1))) result.push(element("dl", {}, [], block));
    lists.add(result.at(-1));
    const parts = childrenOf(result.at(-1) ?? block);
    for (const term of terms) parts.push(element("dt", {}, term, block));
    for (const [index, line] of lines.entries()) {
      const [start, ...rest] = line;
      if (index < first) continue;
      if (start?.type === "text" && isDefinition(line))
        parts.push(
          element("dd", {}, [text(start.value.slice(1).trimStart(), start), ...rest], block),
        );
      else if (isDefinition(lines[index + 1])) parts.push(element("dt", {}, line, block));
      else childrenOf(parts.at(-1) ?? block).push(text("\n"), ...line);
    }
  }
  return result;
}

function isDefinition([start]: readonly Item[] = []): boolean {
  return start?.type === "text" && /^:[ \t]/.test(start.value);
}
