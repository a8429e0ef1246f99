/** The values of `--from`, in the order in which they are tried. */
export const toolNames = [
  "docusaurus",
  "starlight",
  "nextra",
  "vitepress",
  "mkdocs",
  "mdbook",
  "hugo",
  "gitbook",
  "obsidian",
  "jekyll",
  "next",
  "plain",
] as const;

export type ToolName = (typeof toolNames)[number];
