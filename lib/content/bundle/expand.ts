/**
 * Replaces a text's pieces with their values. Text, HTML, built-in components and included texts
 * become ordinary nodes. Every other value becomes an `<Island>`, which the browser evaluates again.
 */
import path from "node:path/posix";
import type { Nodes } from "mdast";
import { isValidElement, type ReactElement } from "react";
import { bundlesFolder, type Props } from "@/lib/contract/text-bundle";
import { errorAt, warningAt, type ContentIssue } from "../issues/issue";
import { isHtmlName, isJsx, lineOf, readProps, type JsxElement, type Place } from "../mdx/elements";
import { braceMessage } from "../mdx/syntax";
import type { BundleOutput } from "./bundle";
import {
  isTextElement,
  readNames,
  type BundledText,
  type ComputedValue,
  type Piece,
  type TextElement,
  type TextUse,
} from "./bundled-text";
import { createElementNode, createIsland, isData, rebaseNode, type NodePlacement } from "./nodes";
import type { TextCode } from "./pieces";

interface Scope extends TextUse {
  /** Is absent if the bundle runs only in a browser. */
  readonly pieces: readonly Piece[] | undefined;
  readonly path: readonly number[];
  /** For an included text: the place in the main text that includes it. */
  readonly position?: Nodes["position"];
}

/** Where a value is, both in the bundle and in the text. */
interface ValueSite extends NodePlacement, ComputedValue {
  readonly path: readonly number[];
  /** An island's component may inspect its children, so they must keep their types. */
  readonly isInIsland: boolean;
}

/** An included text that is nested deeper than this is taken to include itself. */
const maxPathLength = 100;
const urlProps = ["src", "href"];
/** The minified source of a function that does nothing. */
const emptyFunction =
  /^(?:function ?[\w$]*)?(?:\([^()]*\)|[\w$]+)(?:=>(?:null|!1)|(?:=>)?\{(?:return null|return!1)?\})$/;

export class Expansion {
  readonly issues: ContentIssue[] = [];
  readonly islands = new Map<Nodes, ComputedValue>();
  /** The modules of the texts that the page shows. */
  readonly modules = new Map<TextCode, BundledText>();
  /** The same texts, with the values of their names. */
  readonly names = new Map<TextCode, ReadonlyMap<string, unknown>>();
  readonly #main: TextCode;
  readonly #bundle: BundleOutput;
  /** A piece gets an empty array as its children. It stands for the nodes that are written there. */
  readonly #childExpanders = new Map<unknown, (isInIsland: boolean) => Nodes[]>();

  constructor(main: TextCode, bundle: BundleOutput) {
    this.#main = main;
    this.#bundle = bundle;
  }

  /** @param evaluated without it, every piece becomes an island */
  expandText(evaluated: BundledText | undefined): Nodes[] {
    this.names.set(this.#main, evaluated ? readNames(evaluated) : new Map());
    if (evaluated) this.modules.set(this.#main, evaluated);
    const pieces = evaluated?.getPieces({});
    return this.#expandChildren(this.#main.tree, { text: this.#main, pieces, path: [] }, false);
  }

  /** Creates the island of a text's default export. */
  createLayout(children: readonly Nodes[], site: NodePlacement, scope?: Scope): JsxElement {
    const use = scope ?? { text: this.#main, path: [] };
    const piece = use.text.pieces.length;
    return this.#createIsland(children, { ...site, use, piece, access: "" }, [...use.path, piece]);
  }

  #createIsland(
    children: readonly Nodes[],
    site: NodePlacement & ComputedValue,
    path: readonly number[],
  ): JsxElement {
    const island = createIsland(path, children, site);
    this.islands.set(island, site);
    return island;
  }

  #expandChildren(parent: Nodes, scope: Scope, isInIsland: boolean): Nodes[] {
    const children: readonly Nodes[] = "children" in parent ? parent.children : [];
    return children.flatMap((node) => {
      if (!hasOnlyCode(node, scope.text)) return this.#expandNode(node, scope, isInIsland, false);
      // MDX takes such elements out of their paragraph.
      const blocks = node.children.filter(({ type }) => type !== "text");
      return blocks.flatMap((block) => this.#expandNode(block, scope, isInIsland, true));
    });
  }

  #expandNode(node: Nodes, scope: Scope, isInIsland: boolean, isBlock: boolean): Nodes[] {
    if (node.type === "mdxjsEsm") return [];
    const origin: Place = { file: scope.text.file, line: lineOf(node) };
    const position = scope.position ?? node.position;
    const index = scope.text.pieces.indexOf(node);
    if (index < 0) {
      const copy = { ...node, position, data: { ...node.data } } as Nodes;
      if ("children" in copy) copy.children = this.#expandChildren(node, scope, false) as never;
      if (copy.type === "text" && isInIsland) copy.data!.isVerbatim = true;
      if (scope.position) rebaseNode(copy, origin, this.#main.file);
      return [copy];
    }

    const isInline = !isBlock && node.type.includes("Text");
    const place = { origin, position, isInline, isInIsland, path: [...scope.path, index] };
    const site = { ...place, use: scope, piece: index, access: "" };
    if (!scope.pieces)
      return [this.#createIsland(this.#expandChildren(node, scope, true), site, site.path)];
    const children: never[] = [];
    this.#childExpanders.set(children, (isInside) => this.#expandChildren(node, scope, isInside));
    try {
      const value = scope.pieces[index]!(children);
      if (value === undefined && "value" in node) this.#warnIfField(node.value.trim(), origin);
      const nodes = this.#convert(value, site);
      const [first] = nodes;
      if (isJsx(node) && first?.data?.isIsland) first.data.props ??= readProps(node);
      return nodes;
    } catch (error) {
      const message = isJsx(node)
        ? `<${node.name}>: ${String(error)}`
        : `${String(error)}. ${braceMessage(`{${"value" in node ? node.value : ""}}`)}`;
      this.issues.push(errorAt("mdx-expression", origin.file, origin.line, message));
      return [{ type: "text", value: "", position }];
    }
  }

  /** A missing prop is optional, but a missing field of the text's own data is probably misspelled. */
  #warnIfField(expression: string, { file, line }: Place): void {
    if (!/^(?!props\.|process\.)[\w$]+(?:\.[\w$]+)+$/.test(expression)) return;
    const message = `{${expression}} is undefined, so nothing is shown. Check its spelling`;
    this.issues.push(warningAt("mdx-expression", file, line, message));
  }

  #convert(value: unknown, site: ValueSite): Nodes[] {
    const { isInIsland, position, origin } = site;
    const expandWritten = this.#childExpanders.get(value);
    if (expandWritten) return expandWritten(isInIsland);
    if (typeof value === "string" || (!isInIsland && /number|bigint/.test(typeof value)))
      return [{ type: "text", value: String(value), position, data: { isVerbatim: true, origin } }];
    if (isValidElement<Props>(value)) return this.#convertElement(value, site);
    if (Array.isArray(value) && (!isInIsland || this.#needsServer(value))) {
      return value.flatMap((item, at) =>
        this.#convert(item, { ...site, path: [...site.path, at], access: `${site.access}[${at}]` }),
      );
    }
    if (isInIsland) return [this.#createIsland([], { ...site, value }, site.path)];
    if (value === null || value === undefined || typeof value === "boolean") return [];
    throw new TypeError(`a page cannot show a value of the type ${typeof value}`);
  }

  #convertElement(element: ReactElement<Props>, site: ValueSite): Nodes[] {
    const { children, ...props } = element.props;
    const inner = { ...site, path: [...site.path, 0], access: `${site.access}.props.children` };
    const convertChildren = (isInIsland: boolean) =>
      this.#convert(children, { ...inner, isInIsland });
    const name = getName(element);
    // Other tools import an SVG file as a component.
    if (name?.startsWith(bundlesFolder)) {
      const image = { ...element, type: "img", props: { alt: props.title, ...props, src: name } };
      return this.#convertElement(image, site);
    }
    // A text that replaces HTML elements with components is rendered like any component.
    const replacesHtml = Object.keys(props.components ?? {}).some(isHtmlName);
    if (isTextElement(element) && !replacesHtml) return this.#include(element, site);
    if ((element.type as unknown) === Symbol.for("react.fragment")) return convertChildren(false);
    if (name !== undefined) {
      const linkedProps = /^(?:img|a)$/.test(name) ? this.#nameAssets(props, site) : props;
      // An asset's URL differs between a server and an export.
      const isStatic = isData(linkedProps) && !JSON.stringify(linkedProps).includes(bundlesFolder);
      if (isStatic || !isHtmlName(name)) {
        const node = createElementNode(name, linkedProps, convertChildren(false), site);
        rebaseNode(node, site.origin, this.#main.file);
        return [node];
      }
    }
    // No reader can ever see the children of such a component, unless its parent reads them.
    const isEmpty = typeof element.type === "function" && emptyFunction.test(String(element.type));
    if (isEmpty && !site.isInIsland) return [];
    if (!this.#needsServer(children))
      return [this.#createIsland([], { ...site, value: element }, site.path)];
    const value = { ...element, props: { ...props, children: [] } };
    return [this.#createIsland(convertChildren(true), { ...site, value }, site.path)];
  }

  #include(element: TextElement, site: ValueSite): Nodes[] {
    const text = this.#bundle.included.get(element.type.textFile);
    if (!text || site.path.length > maxPathLength)
      throw new Error(`${element.type.textFile} includes itself`);
    // A text that includes itself twice would otherwise never reach the end.
    if (this.issues.some(({ message }) => message.includes("includes itself"))) return [];
    if (!this.names.has(text)) this.names.set(text, readNames(element.type));
    this.modules.set(text, element.type);
    const scope = {
      text,
      element: { ...site, value: element },
      pieces: element.type.getPieces(element.props),
      path: site.path,
      position: site.position,
    };
    const blocks = this.#expandChildren(text.tree, scope, false);
    if (text.hasLayout) return [this.createLayout(blocks, site, scope)];
    if (!site.isInline) return blocks;
    return blocks.flatMap((block): Nodes[] =>
      block.type === "paragraph" ? block.children : [block],
    );
  }

  /** Whether a value has Markdown or a built-in component in it, which only the server renders. */
  #needsServer(value: unknown): boolean {
    if (this.#childExpanders.has(value) || isTextElement(value)) return true;
    if (Array.isArray(value)) return value.some((item) => this.#needsServer(item));
    if (!isValidElement<Props>(value)) return false;
    const isBuiltIn = typeof value.type !== "string" && getName(value) !== undefined;
    return isBuiltIn || this.#needsServer(value.props.children);
  }

  /** Names an imported image by its path, so that it is shown like one in Markdown. */
  #nameAssets(props: Props, { origin }: NodePlacement): Props {
    const named = { ...props };
    const folder = path.dirname(origin.file);
    for (const name of urlProps) {
      const asset = this.#bundle.assets.find(({ address }) => address === props[name]);
      if (asset?.file.startsWith(`${folder}/`)) named[name] = path.relative(folder, asset.file);
    }
    return named;
  }
}

/** The name of an HTML element or a built-in component. */
function getName({ type }: ReactElement): string | undefined {
  if (type === undefined) throw new TypeError("the component is undefined. Check its export");
  return typeof type === "string" ? type : (type as { builtInName?: string }).builtInName;
}

function hasOnlyCode(
  node: Nodes,
  { pieces }: TextCode,
): node is Nodes & Pick<JsxElement, "children"> {
  if (node.type !== "paragraph" || !node.children.some((one) => pieces.includes(one))) return false;
  return node.children.every((child) =>
    child.type === "text" ? /^\s*\n\s*$/.test(child.value) : child.type.startsWith("mdx"),
  );
}
