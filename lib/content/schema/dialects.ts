/** The dialects that a lesson can declare. Each is GitHub's Markdown with a list of extensions. */

/** A lesson that declares no dialect has these extensions. It must keep rendering as it does, so the list is final. */
const undeclared = [
  "admonition-fences", // ```ad-note
  "admonitions", // !!! note, ??? note and === "Tab"
  "attributes", // {.class key=value} after a heading or an inline element
  "backslash-formulas", // \(x\) and \[x\] without a TeX command
  "block-attributes", // {: .class } on its own line
  "block-ids", // ^block-1
  "blocks", // /// note
  "callouts", // > [!type]- Title
  "classes", // <div class="solution">
  "containers", // ::: tip
  "critic-comments", // {>> <<}
  "definition-lists",
  "emoji",
  "hidden-rust-lines",
  "highlights", // ==text==
  "image-sizes", // ![text|300](a.png)
  "jinja-comments", // {# #}
  "kramdown-comments", // {::comment}
  "liquid", // {% tag %}
  "mdx-comments", // {/* */}
  "percent-comments", // %% %%
  "shortcodes", // {{< name >}}
  "theme-components", // <Tabs>
  "toc", // [TOC]
  "wikilinks",
  // The syntax of tools that have no dialect, such as MyST, Quarto, Hexo, HackMD and reveal.js.
  "other-tools",
] as const;

export type Extension =
  | (typeof undeclared)[number]
  | "code-notations" // // [!code highlight]
  | "escaped-formulas" // \\(x\\)
  | "inline-styles" // H~2~O, x^2^, ^^underlined^^ and ++ctrl+c++
  | "magic-comments" // // highlight-next-line
  | "shell-variables"; // ${file%%.*} is text. Every declared dialect has this one.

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

export function hasExtension(dialect: Dialect | undefined, extension: Extension): boolean {
  if (!dialect) return undeclared.some((each) => each === extension);
  return extension === "shell-variables" || extensions[dialect].includes(extension);
}
