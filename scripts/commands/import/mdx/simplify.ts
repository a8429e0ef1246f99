/** Rewrites the parts of a note that its own tool would have resolved, and that need none of its code. */
import type { Code, Nodes, Root } from "mdast";
import { visit } from "unist-util-visit";
import { findDefinitions } from "@/lib/content/mdx/javascript";
import { withoutMagicComments } from "@/lib/content/markdown/code-comments";
import { hasExtension, type Dialect } from "@/lib/content/schema/dialects";
import { withEmoji } from "@/lib/content/markdown/emoji";
import { isAsset } from "@/lib/content/bundle/module-files";
import { isSiteModule, roleOfTag, type Role } from "@/lib/content/markdown/site-components";
import { findRoles } from "@/lib/content/markdown/site-elements";
import { isHtmlName, isJsx, type JsxElement } from "@/lib/content/mdx/elements";
import { imageFile } from "@/lib/content/mdx/image";
import {
  expressionOf,
  literalOf,
  literalProperty,
  type Expression,
} from "@/lib/content/mdx/literals";
import { componentDocs } from "@/lib/content/schema/components";
import { codeBlock, languageOfFile, type Template } from "../text/template";
import { applyEdits, lineBreakAt, createRemoval, spanOf, type Edit } from "./edits";
import { importGlobal } from "./global-components";
import { parseNote } from "./parse";
import { isRawImport, withoutLoaders, type Project } from "./project";
import { readStatements } from "./script";

type Attribute = Extract<JsxElement["attributes"][number], { type: "mdxJsxAttribute" }>;

export function simplifyMdx(
  body: string,
  template: Template,
  project: Project,
  dialect: Dialect,
): string {
  return new Simplification(body, template, project, dialect).simplify();
}

class Simplification {
  readonly #source: string;
  readonly #template: Template;
  readonly #project: Project;
  readonly #dialect: Dialect;
  readonly #tree: Root;
  readonly #roles: ReadonlyMap<string, Role>;
  /** The module of each variable. It is empty for one that the text defines itself. */
  readonly #modules = new Map<string, string>();
  /** The imports that go to the top of the text. */
  readonly #imports = new Set<string>();
  /** The names that have been looked up among the site's global components. */
  readonly #sought = new Set<string>();

  constructor(source: string, template: Template, project: Project, dialect: Dialect) {
    this.#source = source;
    this.#template = template;
    this.#project = project;
    this.#dialect = dialect;
    this.#tree = parseNote(source);
    this.#roles = findRoles(this.#tree);
    visit(this.#tree, "mdxjsEsm", ({ value }) => {
      for (const { declares, module } of readStatements("text.jsx", value))
        for (const name of declares) this.#modules.set(name, module?.text ?? "");
    });
  }

  simplify(): string {
    const edits: Edit[] = [];
    visit(this.#tree, (node) => void edits.push(...this.#editsOf(node)));
    const body = applyEdits(this.#source, edits);
    return this.#imports.size > 0 ? `${[...this.#imports].join("\n")}\n\n${body}` : body;
  }

  #editsOf(node: Nodes): Edit[] {
    const span = spanOf(node);
    const written = this.#source.slice(span.start, span.end);
    if (isJsx(node)) return this.#editElement(node);
    if (node.type === "code") return this.#editCode(node);
    if (node.type === "text" && this.#dialect !== "github" && hasExtension(this.#dialect, "emoji"))
      return node.position ? [{ ...span, text: withEmoji(written) }] : [];
    if (node.type === "mdxjsEsm" && !findDefinitions(this.#tree).includes(node)) {
      this.#imports.add(node.value);
      return [createRemoval(this.#source, span)];
    }
    if (!/^mdx(?:jsEsm|\w+Expression)$/.test(node.type)) return [];
    for (const [, tag = ""] of written.matchAll(/<([A-Z]\w*)/g)) this.#importProvided(tag);
    return [{ ...span, text: this.#withOurFrontMatter(written) }];
  }

  #withOurFrontMatter(code: string): string {
    if (this.#modules.has("frontMatter")) return code;
    return code.replace(/(?<![\w."'`]|\w=")frontMatter\b(?![:=])/g, "frontmatter");
  }

  #editCode(node: Code): Edit[] {
    const code = hasExtension(this.#dialect, "magic-comments") ? withoutMagicComments(node) : node;
    if (code.value === node.value) return [];
    const info = [code.lang ?? "text", code.meta].filter(Boolean).join(" ");
    return [this.#replaceBlock(node, codeBlock(code.value, info))];
  }

  #replaceBlock(node: Nodes, block: string): Edit {
    const span = spanOf(node);
    if (block === "") return createRemoval(this.#source, span);
    const text = node.type === "mdxJsxTextElement" ? `\n${block}\n` : block;
    return { ...span, text: text.replaceAll("\n", lineBreakAt(this.#source, span.start)) };
  }

  #editElement(node: JsxElement): Edit[] {
    const name = node.name ?? "";
    const module = isHtmlName(name) ? undefined : this.#modules.get(name);
    if (!isHtmlName(name) && (module === undefined || isSiteModule(module))) {
      // The course has its own lists of lessons and headings.
      if (/^(?:DocCardList|TOCInline)$/.test(name)) {
        this.#template.report(
          "navigation",
          this.#source.slice(spanOf(node).start, spanOf(node).end),
        );
        return [createRemoval(this.#source, spanOf(node))];
      }
      if (name === "Details") return this.#editDetails(node);
      const listing = this.#readListing(node);
      if (listing !== undefined) return [this.#replaceBlock(node, listing)];
    }
    // Docusaurus makes a component of an SVG file.
    if (module && imageFile.test(withoutLoaders(module))) {
      const { start } = spanOf(node);
      const text = `<img src=${JSON.stringify(withoutLoaders(module))} alt="" />`;
      return [{ start, end: spanOf(node).end, text }];
    }
    this.#importProvided(name.split(".")[0]!);
    const isPlain = isHtmlName(name) || roleOfTag(name, this.#roles) !== undefined;
    return node.attributes.flatMap((attribute): Edit[] => {
      const span = spanOf(attribute);
      const written = this.#source.slice(span.start, span.end);
      const simple = attribute.type === "mdxJsxAttribute" && this.#simplify(attribute, isPlain);
      if (typeof simple === "string") return [{ ...span, text: simple }];
      if (typeof attribute.value === "string" && "name" in attribute) return [];
      return [{ ...span, text: this.#withOurFrontMatter(written) }];
    });
  }

  /** Docusaurus' `<Details>` is HTML's element, whose summary may also be a property. */
  #editDetails(node: JsxElement): Edit[] {
    const { start, end } = spanOf(node);
    if (node.children.length === 0) return [];
    const attribute = node.attributes.find((each) => "name" in each && each.name === "summary");
    const stated = typeof attribute?.value === "object" ? attribute.value?.value : undefined;
    const label = stated?.trim().startsWith("<")
      ? stated.trim().replace(/^<summary>|<\/summary>$/g, "")
      : attribute && `{${stated ?? JSON.stringify(attribute.value)}}`;
    const lineBreak = node.type === "mdxJsxFlowElement" ? lineBreakAt(this.#source, start) : "";
    const isOpen = node.attributes.some(
      (each) => "name" in each && each.name === "open" && !each.value,
    );
    const summary = label ? `${lineBreak}<summary>${label}</summary>` : "";
    const afterAttributes = spanOf(node.attributes.at(-1) ?? {}).end || start;
    const opening = { start, end: this.#source.indexOf(">", afterAttributes) + 1 };
    return [
      { ...opening, text: `<details${isOpen ? " open" : ""}>${summary}` },
      { start: this.#source.lastIndexOf("<", end - 1), end, text: "</details>" },
    ];
  }

  /** A site may give components to all of its pages. The lesson imports them itself. */
  #importProvided(name: string): void {
    if (!/^[A-Z]/.test(name) || this.#modules.has(name) || this.#sought.has(name)) return;
    const { page, repository } = this.#template;
    for (const statement of importGlobal(name, page.file, repository, this.#project))
      this.#imports.add(statement);
    this.#sought.add(name);
  }

  /** The code block for an element that only shows some code or a file. */
  #readListing(node: JsxElement): string | undefined {
    const { start, end } = spanOf(node);
    const written = this.#source.slice(start, end);
    const property = (...names: string[]) =>
      names.map((name) => literalProperty(node, name)).find((each) => typeof each === "string");
    const language = property("language", "lang");
    if (!/^Code(?:Block)?$/.test(node.name ?? "")) {
      const file = property("file", "src", "path");
      const isListing = /code|file|snippet|include/i.test(node.name ?? "");
      if (
        !file ||
        !isListing ||
        node.children.length > 0 ||
        Object.hasOwn(componentDocs, node.name!)
      )
        return undefined;
      const folders = [this.#template.folder, ...this.#project.sitesOf(this.#template.page.file)];
      return this.#template.includeAsCode(written, file.replace(/^@site\//, ""), folders, language);
    }
    const expression = codeIn(node);
    const name = this.#moduleOf(expression);
    const files =
      name && isRawImport(name)
        ? this.#project.placesOf(withoutLoaders(name), this.#template.page.file)
        : undefined;
    const code = files
      ? this.#template.include(written, files)
      : (property("code") ?? literalOf(expression) ?? this.#readPlainCode(node));
    if (typeof code !== "string") return undefined;
    const ofFile = languageOfFile(withoutLoaders(name ?? ""));
    return codeBlock(code.replace(/^\n|\n[ \t]*$/g, ""), language ?? ofFile, property("title"));
  }

  /** The lines between an element's tags, if they have no JSX and no expression. */
  #readPlainCode(node: JsxElement): string | undefined {
    const first = node.children[0];
    const last = node.children.at(-1);
    let isPlain = first !== undefined;
    visit(node, (inner) => void (isPlain &&= inner === node || !inner.type.startsWith("mdx")));
    if (!isPlain) return undefined;
    const indentation = new RegExp(`\n[ \t>]{0,${(first!.position?.start.column ?? 1) - 1}}`, "g");
    return this.#source.slice(spanOf(first!).start, spanOf(last!).end).replace(indentation, "\n");
  }

  /** The module whose default export an expression is, as in `picture.src` or `require("./a").default`. */
  #moduleOf(node: Expression | undefined): string | undefined {
    if (node?.type === "Identifier") return this.#modules.get(node.name) || undefined;
    if (node?.type === "MemberExpression" && "name" in node.property) {
      return /^(?:default|src)$/.test(node.property.name)
        ? this.#moduleOf(node.object as Expression)
        : undefined;
    }
    const isRequire =
      node?.type === "CallExpression" && "name" in node.callee && node.callee.name === "require";
    const name = isRequire ? literalOf(node.arguments[0]) : undefined;
    return typeof name === "string" ? name : undefined;
  }

  #urlOf(node: Expression | undefined): string | undefined {
    const module = this.#moduleOf(node);
    if (module) {
      return isAsset(withoutLoaders(module)) && !isRawImport(module)
        ? withoutLoaders(module)
        : undefined;
    }
    if (
      node?.type === "CallExpression" &&
      "name" in node.callee &&
      this.#roles.get(node.callee.name) === "url"
    )
      return this.#urlOf(node.arguments[0] as Expression)?.replace(/^(?![./@]|\w+:)/, "/");
    if (node?.type === "ObjectExpression") {
      const light = node.properties.find(
        (each) => "key" in each && "name" in each.key && each.key.name === "light",
      );
      return light && "value" in light ? this.#urlOf(light.value as Expression) : undefined;
    }
    const value = literalOf(node);
    return typeof value === "string" ? value : undefined;
  }

  /** @param isPlain whether the element is HTML, or becomes one of ours */
  #simplify(attribute: Attribute, isPlain: boolean): string | undefined {
    const { name, value } = attribute;
    // Astro needs these to make a component interactive.
    if (name.startsWith("client:")) return "";
    if (!isPlain) return undefined;
    if (name === "style" && typeof value === "string")
      return `style={${JSON.stringify(styleObject(value))}}`;
    if (name === "class" && typeof value === "string") return `className=${quote(value)}`;
    if (!/^(?:src|sources|img|href|to)$/.test(name)) return undefined;
    const url = this.#urlOf(expressionOf(attribute));
    return url && `${/^(?:sources|img)$/.test(name) ? "src" : name}=${quote(url)}`;
  }
}

const quote = (text: string): string => `"${text.replaceAll('"', "&quot;")}"`;

/** The expression in `<Code code={…} />` or `<CodeBlock>{…}</CodeBlock>`. */
function codeIn(node: JsxElement): Expression | undefined {
  const attribute = node.attributes.find((each) => "name" in each && each.name === "code");
  if (attribute) return expressionOf(attribute);
  const children: readonly Nodes[] = node.children;
  const [only, other] = children.flatMap((each): Nodes[] =>
    each.type === "paragraph" ? each.children : [each],
  );
  const isExpression = only?.type === "mdxFlowExpression" || only?.type === "mdxTextExpression";
  const [statement] = (isExpression && !other && only.data?.estree?.body) || [];
  return statement?.type === "ExpressionStatement" ? statement.expression : undefined;
}

/** Astro accepts a style as HTML writes it. */
function styleObject(style: string): Record<string, string> {
  const declarations = [...style.matchAll(/([\w-]+)\s*:\s*((?:\([^)]*\)|[^;])+)/g)];
  return Object.fromEntries(
    declarations.map(([, name = "", value = ""]) => [
      name.startsWith("--")
        ? name
        : name.replace(/-(\w)/g, (_all, letter: string) => letter.toUpperCase()),
      value.trim(),
    ]),
  );
}
