/**
 * Whether a diagram has colors that its author chose for a white page, and that would make it
 * unreadable on a dark one. A node's fill is no such color: Mermaid picks a label color to suit it.
 */
export function needsLightBackground(source: string): boolean {
  const lines = source.split(/\n|;(?=\s)/).map((line) => line.trim());
  // These are the ids of subgraphs and composite states, whose fill lies behind other nodes and arrows.
  const groups = lines.flatMap(
    (line) =>
      /^(?:subgraph\s+([^\s["]+)|state\s+(?:".*"\s+as\s+)?(\S+)\s*\{)/.exec(line)?.slice(1) ?? [],
  );
  const isGroup = (ids: string): boolean => ids.split(",").some((id) => groups.includes(id));
  return lines.some((line) => {
    // The dark theme's light arrows would cross these areas.
    if (/^(?:rect|box)\s+(?!transparent\b|rgba\(.*,\s*0?\.[0-3]\d*\s*\))[a-z#]/i.test(line))
      return true;
    const [, keyword, ids = "", style = ""] =
      /^(style|classDef|class|linkStyle)\s+(\S+)\s+(.*)/.exec(line) ?? [];
    if (keyword === undefined) return false;
    if (keyword === "class") return isGroup(ids);
    const hasFill = /\bfill:\s*(?!none|transparent)/.test(style);
    // Without a fill, dark text or lines would lie on the dark background.
    return hasFill
      ? isGroup(ids)
      : /\b(?:color|stroke):\s*(?:black|#[0-6]\w\w\b|#(?:[0-6]\w){3})/i.test(style) ||
          /\bcolor:/.test(style);
  });
}
