/** Fixtures for the tests of the tools. Not part of the product. */
import type { Files } from "../testing";

export const secret = "# Exam\n\nThe answer is heliotrope.";

/** @param fields the front matter, with `; ` between its lines */
export const page = (fields: string): string =>
  `---\n${fields.replaceAll("; ", "\n")}\n---\nText of ${fields}.`;

export const nextra: Files = { "next.config.mjs": 'import nextra from "nextra";' };

export const starlight = (settings = ""): Files => ({
  "astro.config.mjs": `import starlight from "@astrojs/starlight";
export default { integrations: [starlight({ title: "Notes", ${settings} })] };`,
});

/** The folder of Starlight's pages. */
export const docs = "src/content/docs/";
