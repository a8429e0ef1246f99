import { html } from "parse5";
import { SKIP, visit } from "unist-util-visit";
import { listComponents, type TextCode } from "./pieces";
import { isElement, isJsx, lineOf } from "../mdx/elements";
import { componentDocs } from "../schema/components";
import { warningAt, type ContentIssue } from "../issues/issue";

/** JSX takes `<counter />` for an HTML element, although the text imports `Counter`. */
export function checkTagCase({ file, tree, declared, pieces }: TextCode): ContentIssue[] {
  const used = listComponents(pieces);
  const unused = [...declared, ...Object.keys(componentDocs)].filter(
    (name) => !used.includes(name),
  );
  const issues: ContentIssue[] = [];
  visit(tree, (node) => {
    // parse5 does not list the media elements, or those inside a drawing, such as <line>.
    if (isElement(node, "svg", "math", "video", "audio", "canvas")) return SKIP;
    const tag = isJsx(node) ? (node.name ?? "") : "";
    if (!/^[a-z]/.test(tag) || html.getTagID(tag) !== html.TAG_ID.UNKNOWN) return undefined;
    if (!unused.some((name) => name.toLowerCase() === tag.toLowerCase())) return undefined;
    const message = `<${tag}> is read as an HTML element. A component's name must start with a capital letter, in its import too`;
    issues.push(warningAt("component-unknown", file, lineOf(node), message));
    return undefined;
  });
  return issues;
}
