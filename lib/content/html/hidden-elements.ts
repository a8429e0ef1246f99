/** Hides the HTML elements in an MDX text that Markdown hides too. */
import type { Nodes, Root } from "mdast";
import { toString } from "mdast-util-to-string";
import { visit } from "unist-util-visit";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { hidesContent, meaningOf, typeTitle } from "../markdown/containers";
import { hasExtension, type Dialect } from "../schema/dialects";
import { hidingStyles } from "../markdown/html";
import { element } from "../markdown/nodes";
import { localeOfText } from "../files/text-file";
import { createConcealmentTest, type Attributes } from "./concealment";
import { isElement, isHtmlName, isJsx, placeOf, readProps, type JsxElement } from "../mdx/elements";

export interface HidingContext {
  readonly file: string;
  readonly dialect: Dialect | undefined;
  /** The text's bundled JavaScript and CSS. */
  readonly code?: string;
  readonly css?: string;
}

/** These work while they are hidden, for example through a label or a script. */
const workingTags = /^(?:svg|input|audio|video|canvas|style)$/;
/** Matches code that walks the DOM, and so can reach an element without naming it. */
const domWalk =
  /\.(?:(?:next|previous)(?:Element)?Sibling|(?:first|last)(?:Element)?Child|childNodes|(?:current|parentElement|parentNode|[tT]arget)\??\.children)\b|\[hidden\]/;

/** Changes the tree, and returns what its author should know. */
export function hideElements(tree: Root, context: HidingContext): ContentIssue[] {
  const { file, dialect, code = "" } = context;
  const css = (context.css ?? "") + readStyleElements(tree);
  const isConcealed = createConcealmentTest(css);
  const issues: ContentIssue[] = [];
  let folds = 0;

  /** The classes that mean what they mean in Markdown, because the author gives them no other use. */
  function listPlainClasses({ class: written = "" }: Attributes, parent: Nodes): string[] {
    // In Tailwind, `hidden md:block` shows its element.
    if (parent.data?.isIsland || written.includes(":")) return [];
    return written.split(/\s+/).filter((name) => !css.includes(`.${name}`));
  }

  function warn(node: JsxElement, message: string): void {
    const { file: origin, line } = placeOf(node, file);
    issues.push(warningAt("markup-unsupported", origin, line, message));
  }

  /** Plain MDX would show the element, and its author may not expect that. */
  function refuseHidingClasses(node: JsxElement, classes: readonly string[]): void {
    if (!hidesContent(meaningOf(classes))) return;

    const { file: origin, line } = placeOf(node, file);
    const message = `the class "${classes.join(" ")}" has no effect, so the text of this <${node.name}> would be shown. Put private text between {/* and */} and an answer in a <Fold>, or define the class in your CSS`;
    issues.push(errorAt("hidden-text", origin, line, message));
  }

  function leaveOut(node: JsxElement): Nodes[] {
    const message = `this <${node.name}> is marked as hidden or private, so its text is left out. To publish it, remove the marker`;
    warn(node, message);
    return /^t[dh]$/.test(node.name ?? "") ? [{ ...node, children: [] }] : [];
  }

  /** @param isStyled whether an element around the node may give it a background */
  function hide(node: Nodes, parent: Nodes, isStyled: boolean): Nodes[] {
    if (!isJsx(node) || !isHtmlName(node.name ?? "")) {
      hideChildren(node, isStyled);
      return node.type === "paragraph" && node.children.length === 0 ? [] : [node];
    }
    const attributes = readAttributes(node);
    const [styleMeaning] = hidingStyles(attributes) ?? [];
    // White text on the page's own background is a spoiler, which readers reveal by selecting it.
    const isWhite = styleMeaning === "spoiler" && !isStyled && !attributes.class;
    if (isWhite || isConcealed(node.name!, attributes))
      node.data = { ...node.data, isUnshown: true };
    if (workingTags.test(node.name!)) return [node];

    const isInvisible = styleMeaning === "hidden" && node.data?.isUnshown;
    const plainClasses = listPlainClasses(attributes, parent);
    if (!dialect && !isInvisible) refuseHidingClasses(node, plainClasses);
    const classes = hasExtension(dialect, "classes") ? plainClasses : [];
    const isPrivate = isInvisible || node.name === "template" || meaningOf(classes) === "private";

    // Code may show an element that is hidden by a style or is a template. A private class is different: only
    // code that names the element's id keeps it.
    const mayBeRevealed = isPrivate && meaningOf(classes) !== "private";
    const isIdInCode = isPrivate && isNamedIn(code, attributes.id);
    const isUsedByCode = isIdInCode || (mayBeRevealed && selectsClass(code, attributes.class));

    if (isPrivate && !isUsedByCode) {
      if (!mayBeRevealed || !domWalk.test(code)) return leaveOut(node);
      warn(
        node,
        `this <${node.name}> is hidden, but readers can download it, because the text's code may reach it through the DOM. If it is private, make it a comment. Otherwise select it by its id or class`,
      );
    }
    hideChildren(node, isStyled || Boolean(attributes.style ?? attributes.class));
    if (mayBeRevealed || meaningOf(classes) !== "fold" || node.name === "details") return [node];

    const title = typeTitle(classes, { isChinese: localeOfText(file) === "zh" });
    const isCellOrItem = /^(?:t[dh]|li)$/.test(node.name!);
    const fold = element(
      "Fold",
      { id: `folded-element-${++folds}`, title },
      isCellOrItem ? node.children : [node],
      node,
    );
    fold.data = { origin: node.data?.origin, isConverted: true, isAnswer: true };
    return [isCellOrItem ? ({ ...node, children: [fold] } as Nodes) : fold];
  }

  function hideChildren(node: Nodes, isStyled: boolean): void {
    if (!("children" in node)) return;
    const children: readonly Nodes[] = node.children;
    const mayHaveBackground = isStyled || Boolean(node.data?.isIsland);
    node.children = children.flatMap((child) => hide(child, node, mayHaveBackground)) as never;
  }

  hideChildren(tree, false);
  return issues;
}

export function readStyleElements(tree: Root): string {
  let css = "";
  visit(tree, (node) => {
    if (isElement(node, "style")) css += toString(node);
  });
  return css;
}

function readAttributes(node: JsxElement): Attributes {
  const { className, style, ...others } = readProps(node);
  const declarations = Object.entries(style ?? {}).map(([name, value]) => `${name}:${value}`);
  const props = { class: className, ...others, style: declarations.join(";") || undefined };
  const present = Object.entries(props).filter(([, value]) => (value ?? false) !== false);
  return Object.fromEntries(present.map(([name, value]) => [name, String(value)]));
}

/** Whether code may show an element, because it names the element's id. */
function isNamedIn(code: string, id: string | undefined): boolean {
  if (!id) return false;
  const others = code.replaceAll(`id:"${id}"`, "");
  return others.includes(`"${id}"`) || others.includes(`"#${id}"`);
}

/** Whether code looks for elements, and has one of these classes as a string or in a selector. */
function selectsClass(code: string, classes = ""): boolean {
  if (!/querySelector|getElementsByClassName/.test(code)) return false;
  const others = code.replaceAll(/className:"[^"]*"/g, "");
  const selectors = others.match(/(?<=["`])[\w.#*[][\w .#*:[\]()=>+~,'-]*(?=["`])/g) ?? [];
  const named = selectors.flatMap((selector) => [
    selector,
    ...(selector.match(/(?<=\.)[\w-]+/g) ?? []),
  ]);
  return classes.split(/\s+/).some((name) => named.includes(name));
}
