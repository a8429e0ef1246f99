/** Finds the children that a component does not show at first. */
import { Parser } from "htmlparser2";
import type { Nodes } from "mdast";
import type { IsConcealed } from "../html/concealment";
import type { RenderedIsland } from "./evaluate";

interface OpenElement {
  readonly isShown: boolean;
  /** Is set for a closed `<details>`, which shows only its summary. */
  readonly isFolded: boolean;
}

/** Sets `isUnshown` on the nodes in an island that its HTML lacks or hides. */
export function markUnshown(
  island: Nodes,
  { html, nodes }: RenderedIsland,
  isConcealed: IsConcealed,
): void {
  const shown = new Set<Nodes | undefined>();
  let shownText = "";
  const open: OpenElement[] = [{ isShown: true, isFolded: false }];
  new Parser({
    onopentag(tag, attributes) {
      const parent = open.at(-1)!;
      const isInFold = parent.isFolded && tag !== "summary";
      const isShown = parent.isShown && !isInFold && !isConcealed(tag, attributes);
      if (isShown) shown.add(nodes[Number(attributes["data-node"])]);
      open.push({ isShown, isFolded: tag === "details" && attributes.open === undefined });
    },
    onclosetag: () => void open.pop(),
    ontext(text) {
      const { isShown, isFolded } = open.at(-1)!;
      if (isShown && !isFolded) shownText += text;
    },
  }).end(html);

  /** A component may show the content of a child without the child itself. */
  function mark(node: Nodes, mayHaveText: boolean): boolean {
    const children: readonly Nodes[] = "children" in node ? node.children : [];
    const holdsText = shown.has(node) || node.data?.isIsland === true;
    const shownChildren = children.filter((child) => mark(child, holdsText));
    const isShownText =
      mayHaveText && node.type === "text" && shownText.includes(node.value.trim());
    const isShown = shown.has(node) || shownChildren.length > 0 || isShownText;
    if (!isShown) node.data = { ...node.data, isUnshown: true };
    return isShown;
  }
  mark(island, false);
}
