import { childrenOf, element, linesOf, text, type Item } from "./nodes";

/** Replaces the paragraphs among some blocks in which a term is followed by `: definition`. */
export function readDefinitionLists(blocks: readonly Item[]): Item[] {
  const result: Item[] = [];
  const createdLists = new Set<Item | undefined>();
  for (const block of blocks) {
    const hasColon =
      block.type === "paragraph" &&
      block.children.some((node) => node.type === "text" && /^:[ \t]/m.test(node.value));
    const lines = hasColon ? linesOf(childrenOf(block)) : [];
    const firstDefinition = lines.findIndex(isDefinition);
    const above = result.at(-1);
    if (
      firstDefinition < 0 ||
      (firstDefinition === 0 && above?.type !== "paragraph" && !createdLists.has(above))
    ) {
      result.push(block);
      continue;
    }
    // The terms are the lines before the first definition, or else the whole paragraph above.
    const terms =
      firstDefinition === 0 && above?.type === "paragraph"
        ? [childrenOf(result.pop() ?? above)]
        : lines.slice(0, firstDefinition);
    if (!createdLists.has(result.at(-1))) result.push(element("dl", {}, [], block));
    createdLists.add(result.at(-1));
    const parts = childrenOf(result.at(-1) ?? block);
    for (const term of terms) parts.push(element("dt", {}, term, block));
    for (const [index, line] of lines.entries()) {
      const [start, ...rest] = line;
      if (index < firstDefinition) continue;
      if (start?.type === "text" && isDefinition(line)) {
        parts.push(
          element("dd", {}, [text(start.value.slice(1).trimStart(), start), ...rest], block),
        );
      } else if (isDefinition(lines[index + 1])) {
        parts.push(element("dt", {}, line, block));
      } else {
        childrenOf(parts.at(-1) ?? block).push(text("\n"), ...line);
      }
    }
  }
  return result;
}

function isDefinition([start]: readonly Item[] = []): boolean {
  return start?.type === "text" && /^:[ \t]/.test(start.value);
}
