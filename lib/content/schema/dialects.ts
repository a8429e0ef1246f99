/** The dialects that a lesson can declare. Each is GitHub's Markdown with a list of extensions. */

export type Extension =
  | "admonition-fences" // ```ad-note
  | "admonitions" // !!! note, ??? note and === "Tab"
  | "attributes" // {.class key=value} after a heading or an inline element
  | "backslash-formulas" // \(x\) and \[x\] without a TeX command
  | "block-attributes" // {: .class } on its own line
  | "block-ids" // ^block-1
  | "blocks" // /// note
  | "callouts" // > [!type]- Title
  | "classes" // <div class="solution">
  | "code-notations" // // [!code highlight]
  | "containers" // ::: tip
  | "critic-comments" // {>> <<}
  | "definition-lists"
  | "emoji"
  | "escaped-formulas" // \\(x\\)
  | "hidden-rust-lines"
  | "highlights" // ==text==
  | "image-sizes" // ![text|300](a.png)
  | "inline-styles" // H~2~O, x^2^, ^^underlined^^ and ++ctrl+c++
  | "jinja-comments" // {# #}
  | "kramdown-comments" // {::comment}
  | "liquid" // {% tag %}
  | "magic-comments" // // highlight-next-line
  | "mdx-comments" // {/* */}
  | "percent-comments" // %% %%
  | "shortcodes" // {{< name >}}
  | "theme-components" // <Tabs>
  | "toc" // [TOC]
  | "wikilinks"
  // The syntax of MyST, Quarto, HackMD, reveal.js and others. No dialect has it, so it is only reported.
  | "other-tools";

export const dialects = [
  "github",
  "obsidian",
  "gitbook",
  "mdbook",
  "mkdocs",
  "docusaurus",
  "vitepress",
  "hugo",
  "jekyll",
] as const;

export type Dialect = (typeof dialects)[number];

const extensions: Readonly<Record<Dialect, readonly Extension[]>> = {
  github: ["backslash-formulas", "emoji"],
  obsidian: [
    "admonition-fences",
    "block-ids",
    "callouts",
    "highlights",
    "image-sizes",
    "percent-comments",
    "wikilinks",
  ],
  gitbook: ["emoji", "jinja-comments", "liquid"],
  mdbook: ["attributes", "classes", "definition-lists", "escaped-formulas", "hidden-rust-lines"],
  mkdocs: [
    "admonitions",
    "attributes",
    "backslash-formulas",
    "block-attributes",
    "blocks",
    "classes",
    "critic-comments",
    "definition-lists",
    "emoji",
    "highlights",
    "inline-styles",
    "jinja-comments",
    "toc",
  ],
  docusaurus: [
    "classes",
    "containers",
    "emoji",
    "magic-comments",
    "mdx-comments",
    "theme-components",
  ],
  vitepress: [
    "attributes",
    "callouts",
    "classes",
    "code-notations",
    "containers",
    "emoji",
    "theme-components",
    "toc",
  ],
  hugo: [
    "attributes",
    "backslash-formulas",
    "callouts",
    "classes",
    "definition-lists",
    "emoji",
    "escaped-formulas",
    "shortcodes",
  ],
  jekyll: [
    "attributes",
    "block-attributes",
    "classes",
    "definition-lists",
    "emoji",
    "escaped-formulas",
    "kramdown-comments",
    "liquid",
  ],
};

/** The dialect of a text that declares none. */
export const defaultDialect: Dialect = "github";

export function hasExtension(dialect: Dialect | undefined, extension: Extension): boolean {
  return extensions[dialect ?? defaultDialect].includes(extension);
}
