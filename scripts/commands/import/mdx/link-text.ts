/** Keeps the code of an MDX text that can work in a course, and takes the rest out. */
import globals from "globals";
import type { Nodes } from "mdast";
import { findDefinitions } from "@/lib/content/mdx/javascript";
import { splitFrontMatter } from "@/lib/content/files/front-matter";
import { roleOfTag, siteModules, type Role } from "@/lib/content/markdown/site-components";
import { findRoles } from "@/lib/content/markdown/site-elements";
import {
  isExpression,
  isHtmlName,
  isJsx,
  readProps,
  type JsxElement,
} from "@/lib/content/mdx/elements";
import { componentDocs, type ComponentName } from "@/lib/content/schema/components";
import { shortenText } from "@/lib/content/issues/shorten";
import { applyEdits, lineAt, createRemoval, spanOf, type Edit, type Span } from "./edits";
import {
  Linking,
  noConsent,
  type Exports,
  type Loader,
  type Module,
  type Problem,
} from "./linking";
import { createStyleTest, mayHide } from "./lost-hiding";
import { findOwnCode, isActiveElement, isCode, isCodeAttribute, isTextImport } from "./own-code";
import { parseNote } from "./parse";
import { readExpression, readStatements, type Statement } from "./script";
import { isPrivate, mayHideText, unwrap } from "./unwrap";

export interface LinkedText extends Exports {
  readonly body: string;
  readonly needs: readonly Module[];
  /** The tags of the components that were left out, and may have hidden the text that stays. */
  readonly doubtfulTags: readonly string[];
  /** The lines are those of the text before it was changed. */
  readonly problems: readonly (Problem & { readonly line: number })[];
}

type Attribute = JsxElement["attributes"][number];

/** The names that any expression in a text may use without declaring them. */
const textGlobal = /^(?:props|frontmatter|window|document|location|navigator|\w+Storage)$/;
/** Only such code can use a browser's other globals. In prose, `{name}` would fail the build. */
const browserCode = /^on[A-Z]|=>|\b(?:function|typeof)\b/;

/** @param body valid MDX, without front matter */
export function linkText(body: string, loader: Loader): LinkedText {
  const linked = new TextLinking(body, loader).link();
  return loader.keepsCode ? linked : withoutRemainingCode(linked);
}

/** Gives a text only its included texts and the supported modules of other tools. */
const textLoader: Loader = {
  keepsCode: false,
  load(name) {
    if (siteModules.has(name)) return describeSiteModule(name);
    return isTextImport(name) ? textOnly : { problem: noConsent };
  },
  isGlobal: () => false,
  nameOf: ({ path }) => path,
  findTarget: () => undefined,
};

export const textOnly: Exports = { exports: new Set(["default"]), unlisted: noConsent };

export function describeSiteModule(name: string): Module {
  const exports = new Set(Object.keys(siteModules.get(name) ?? {}));
  return { exports, unlisted: { kind: "unsupported", detail: name } };
}

/** A text of the course in a form that can be checked without running any of its code. */
export function withoutCode(source: string): string {
  const body = splitFrontMatter(source).body.replace(/^\n+/, "");
  const head = source.slice(0, source.length - body.length);
  try {
    return head + linkText(body, textLoader).body;
  } catch {
    // The check reports the syntax error.
    const unchanged = { body, needs: [], doubtfulTags: [], problems: [] };
    return head + withoutRemainingCode(unchanged).body;
  }
}

/** The lesson's reader also finds code in places that are not MDX, such as a `spoiler` code block. */
function withoutRemainingCode(linked: LinkedText): LinkedText {
  const [node] = findOwnCode(linked.body);
  if (!node) return linked;
  const lines = linked.body.split("\n");
  const { start = { line: 1 }, end = { line: lines.length } } = node.position ?? {};
  const removed = lines.splice(start.line - 1, end.line - start.line + 1 || lines.length);
  const problem = { ...noConsent, detail: shortenText(removed.join(" ").trim()), line: start.line };
  const body = removed.length > 0 ? lines.join("\n") : "";
  return withoutRemainingCode({ ...linked, body, problems: [...linked.problems, problem] });
}

class TextLinking {
  readonly #source: string;
  readonly #loader: Loader;
  readonly #tree: ReturnType<typeof parseNote>;
  readonly #blocks: readonly (Span & { readonly statements: readonly Statement[] })[];
  readonly #declared: ReadonlySet<string>;
  readonly #roles: ReadonlyMap<string, Role>;
  readonly #linking: Linking;
  readonly #isHiddenByStyle: (node: JsxElement) => boolean;
  readonly #edits: Edit[] = [];
  readonly #used = new Set<string>();
  readonly #doubtfulTags: string[] = [];
  readonly #problems: LinkedText["problems"][number][] = [];

  constructor(source: string, loader: Loader) {
    this.#source = source;
    this.#loader = loader;
    this.#tree = parseNote(source);
    this.#blocks = findDefinitions(this.#tree)
      .map(spanOf)
      .map(({ start, end }) => ({
        start,
        end,
        statements: readStatements("text.jsx", source.slice(start, end), start),
      }));
    const statements = this.#blocks.flatMap((block) => block.statements);
    this.#declared = new Set(statements.flatMap(({ declares }) => declares));
    this.#roles = findRoles(this.#tree);
    this.#isHiddenByStyle = createStyleTest(this.#tree, source);
    this.#linking = new Linking(source, statements, loader);
  }

  link(): LinkedText {
    this.#visit(this.#tree);
    for (const name of this.#linking.listUses()) this.#used.add(name);
    for (const block of this.#blocks) this.#writeBlock(block, block.statements);
    for (const [statement, problem] of this.#linking.lostStatements)
      this.#report(statement, this.#source.slice(statement.start, statement.end), problem);
    const { exports = [], ...others } = this.#linking.describeExports();
    return {
      ...others,
      // A text has a default export even if it has lost its layout.
      exports: new Set(["default", ...exports]),
      lost: new Map([...(others.lost ?? [])].filter(([name]) => name !== "default")),
      body: applyEdits(this.#source, this.#edits),
      needs: [...this.#linking.needs],
      doubtfulTags: this.#doubtfulTags,
      problems: this.#problems.toSorted((a, b) => a.line - b.line),
    };
  }

  #writeBlock({ start, end }: Span, statements: readonly Statement[]): void {
    const edits = statements.map((statement) => {
      const text = this.#linking.write(statement, (name) => this.#used.has(name));
      return { start: statement.start, end: statement.end, text };
    });
    const kept = edits.filter(({ text }) => text !== "");
    if (kept.length === edits.length) this.#edits.push(...edits);
    else if (kept.length === 0) this.#edits.push(createRemoval(this.#source, { start, end }));
    // A blank line would end the block, and turn a comment below it into prose.
    else this.#edits.push({ start, end, text: kept.map(({ text }) => text).join("\n") });
  }

  #visit(node: Nodes): void {
    if (node.type === "mdxFlowExpression" || node.type === "mdxTextExpression")
      this.#visitExpression(node);
    if (isJsx(node) && !this.#visitElement(node)) return;
    if ("children" in node) for (const child of node.children) this.#visit(child);
  }

  #visitExpression(node: Nodes): void {
    const span = spanOf(node);
    const problem = this.#findProblem(span, isCode(node));
    if (!problem) return this.#keep(span, isCode(node));
    this.#report(span, this.#source.slice(span.start, span.end), problem);
    this.#edits.push(createRemoval(this.#source, span));
  }

  /** @returns whether its children stay in the text */
  #visitElement(node: JsxElement): boolean {
    const name = node.name ?? "";
    const role = roleOfTag(name, this.#roles);
    const isHtml = name === "" || isHtmlName(name);
    const variable = isHtml ? "" : name.split(".")[0]!;
    const isOwnComponent = !isHtml && !role && this.#declared.has(variable);
    const problems = node.attributes.map((each) => this.#findAttributeProblem(each));

    if (isActiveElement(node) && !this.#loader.keepsCode) {
      this.#report(spanOf(node), `<${name}>`, noConsent);
      this.#edits.push(createRemoval(this.#source, spanOf(node)));
      return false;
    }
    const isKnown =
      isHtml ||
      role !== undefined ||
      isOwnComponent ||
      isBuiltIn(node) ||
      this.#loader.isGlobal(variable);
    const sourceProblem = problems.find((problem, at) => problem && isSource(node.attributes[at]!));
    const problem = isKnown
      ? (this.#linking.lostVariables.get(variable) ??
        (isOwnComponent ? problems.find(Boolean) : sourceProblem))
      : ({ kind: "unsupported", detail: "" } as const);
    const hiding = this.#findLostHiding(node, problem ? problems.map(() => problem) : problems);
    if (hiding) {
      this.#report(spanOf(node), `<${name}>…</${name}>`, hiding);
      this.#edits.push(createRemoval(this.#source, spanOf(node)));
      return false;
    }
    if (problem) {
      this.#report(spanOf(node), `<${name}>`, problem);
      this.#edits.push(...unwrap(this.#source, node));
      if (!isHtml && !role && mayHideText(node)) this.#doubtfulTags.push(`<${name}>`);
      return !isPrivate(node);
    }

    this.#used.add(variable);
    node.attributes.forEach((each, at) => this.#visitAttribute(each, problems[at], isOwnComponent));
    return true;
  }

  /**
   * Names what may hide an element's text, if that cannot stay.
   * @param problems why each of its attributes is removed
   */
  #findLostHiding(
    node: JsxElement,
    problems: readonly (Problem | undefined)[],
  ): Problem | undefined {
    if (node.children.length === 0) return undefined;
    for (const [at, attribute] of node.attributes.entries()) {
      const { start, end } = spanOf(attribute);
      const written = this.#source.slice(start, end);
      const problem = problems[at];
      if (problem && mayHide(attribute, written))
        return { kind: problem.kind, detail: shortenText(written.replace(/\s+/g, " ")) };
    }
    const losesStyle = !this.#loader.keepsCode && this.#isHiddenByStyle(node);
    return losesStyle ? { ...noConsent, detail: "<style>" } : undefined;
  }

  #findAttributeProblem(attribute: Attribute): Problem | undefined {
    if (isCodeAttribute(attribute) && !this.#loader.keepsCode) return noConsent;
    return isExpression(attribute) ? this.#findProblem(spanOf(attribute), false) : undefined;
  }

  #visitAttribute(
    attribute: Attribute,
    problem: Problem | undefined,
    isOwnComponent: boolean,
  ): void {
    const { start, end } = spanOf(attribute);
    if (problem) {
      this.#report({ start, end }, this.#source.slice(start, end), problem);
      const spaces = /[ \t]*$/.exec(this.#source.slice(Math.max(start - 20, 0), start))![0];
      this.#edits.push({ start: start - spaces.length, end, text: "" });
    } else if (isExpression(attribute)) {
      this.#keep({ start, end }, isCodeAttribute(attribute), isOwnComponent);
    } else if (isOwnComponent && "name" in attribute && typeof attribute.value === "string") {
      const quote = start + this.#source.slice(start, end).search(/["']/);
      const string = { text: attribute.value, start: quote, end, key: attribute.name };
      const strings = [{ ...string, isAttribute: true }];
      this.#addEdits(this.#linking.editsIn({ loads: [], strings }));
    }
  }

  /** @param span an expression, or an attribute with one */
  #read({ start, end }: Span) {
    return readExpression(this.#source, {
      start: this.#source.indexOf("{", start) + 1,
      end: end - 1,
    });
  }

  #findProblem(span: Span, needsConsent: boolean): Problem | undefined {
    if (needsConsent && !this.#loader.keepsCode) return noConsent;
    const code = this.#read(span);
    const mayRunInBrowser = browserCode.test(this.#source.slice(span.start, span.end));
    const isDefined = (name: string) =>
      this.#declared.has(name) ||
      name in globalThis ||
      textGlobal.test(name) ||
      (mayRunInBrowser && Object.hasOwn(globals.browser, name)) ||
      this.#loader.isGlobal(name) ||
      Object.hasOwn(componentDocs, name);
    const unknown = [...code.uses].find((name) => !isDefined(name));
    return unknown ? { kind: "unsupported", detail: unknown } : this.#linking.problemIn(code);
  }

  /** @param mayHaveUrls a plain value outside an author's component is text, and no URL */
  #keep(span: Span, hasCode: boolean, mayHaveUrls = false): void {
    const code = this.#read(span);
    for (const name of code.uses) this.#used.add(name);
    if (hasCode || mayHaveUrls) this.#addEdits(this.#linking.editsIn(code));
  }

  #addEdits(edits: readonly Edit[]): void {
    if (this.#loader.keepsCode) this.#edits.push(...edits);
  }

  #report({ start }: Span, written: string, { kind, detail }: Problem): void {
    const subject = shortenText(written.split("\n")[0]!);
    const line = lineAt(this.#source, start);
    this.#problems.push({ kind, line, detail: detail ? `${subject} ← ${detail}` : subject });
  }
}

/** Without this property, a link or an image is of no use. */
function isSource(attribute: Attribute): boolean {
  return "name" in attribute && /^(?:src|sources|img|href|to)$/.test(attribute.name);
}

/** Another site may have a component with the name of one of ours, and other properties. */
function isBuiltIn(node: JsxElement): boolean {
  if (!Object.hasOwn(componentDocs, node.name ?? "")) return false;
  const { props } = componentDocs[node.name as ComponentName];
  const isOurs = (each: Attribute) => "name" in each && Object.hasOwn(props.shape, each.name);
  if (node.attributes.some(isExpression)) return node.attributes.every(isOurs);
  return props.safeParse(readProps(node)).success;
}
