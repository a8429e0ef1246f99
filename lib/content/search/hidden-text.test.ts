import { describe, expect, it } from "vitest";
import { memoryFiles } from "../files/files";
import { readLessonText } from "../document/lesson-document";
import { readOwnLesson } from "../testing/own-lesson";
import { plainSections } from "./sections";

const folder = "content/time/clocks";
const parts = `import { Children, useState } from "react";
import styles from "./parts.module.css";
export const Box = ({ children }) => <div>{children}</div>;
export const Answer = ({ children }) => (useState(false)[0] ? children : <button>Show</button>);
export const Tabs = ({ children }) => Children.toArray(children)[0].props.children;
export const Tab = () => null;
export const Details = ({ children }) => <details><summary>Show</summary>{children}</details>;
export const Hidden = ({ children }) => <div hidden>{children}</div>;
export const Blurred = ({ children }) => <div className={styles.blurred}>{children}</div>;
export const Wide = ({ children }) => window.innerWidth > 0 && children;`;

async function readIndexed(text: string): Promise<string> {
  const file = `${folder}/en.mdx`;
  const source = `# A\n\nimport { Answer, Blurred, Box, Details, Hidden, Tab, Tabs, Wide } from "./parts";\n\n${text}`;
  const files = memoryFiles({
    [file]: source,
    [`${folder}/parts.jsx`]: parts,
    [`${folder}/parts.module.css`]: ".blurred:not(:hover), .blurred { filter: blur(4px) }",
  });
  const { tree } = (await readLessonText(files, file, "en", source)).text!;
  return plainSections(tree)
    .map(({ title, text }) => title + text)
    .join("");
}

it.each([
  "<Box>Shown<Answer>SECRET</Answer></Box>",
  "Shown\n\n<Answer>\n## SECRET\n\n`SECRET`\n\n```sh\nSECRET\n```\n</Answer>",
  "<Tabs>\n<Tab>\nShown\n</Tab>\n<Tab>\nSECRET\n</Tab>\n</Tabs>",
  "Shown <Details>SECRET</Details><Hidden>SECRET</Hidden><Blurred>*SECRET*</Blurred>",
  "Shown <Wide>SECRET</Wide>",
  "export default Box;\n\nShown <Answer>SECRET</Answer>",
  "export default (props) => <Wide {...props} />;\n\nShown <Answer>SECRET</Answer>",
  '<Box>\n<Fold id="a" title="Shown">\n</Fold>\n</Box>',
  '<style>{".key { display: none }"}</style>\n\nShown <b className="key">SECRET</b>',
  'Shown <span style={{ color: "white" }}>SECRET</span>',
  '<div style={{ background: "black" }}><b style={{ color: "white" }}>Shown</b></div>',
])("search has only the shown text of %j", async (text) => {
  expect(await readIndexed(text)).toBe("Shown");
});

describe("MDX hides what Markdown hides", () => {
  const read = (text: string, settings = "markdown: docusaurus") =>
    readOwnLesson({ "en.mdx": `# A\n\n${text}`, "a.css": ".notes { color: red }" }, "en", settings);

  it.each([
    '<p style={{ display: "none" }}>SECRET</p>',
    '<div id="key" style={{ visibility: "hidden" }}>SECRET</div>',
    "A <span hidden>SECRET</span>",
    '<aside className="instructor-notes">SECRET</aside>',
    "<template>SECRET</template>",
  ])("and leaves out %j, with a warning", async (text) => {
    const { lesson, issues } = await read(text);
    expect(lesson!.code).not.toContain("SECRET");
    expect(issues).toMatchObject([{ level: "warning", line: 3 }]);
  });

  it.each([
    '<aside className="instructor-notes">SECRET</aside>',
    '<div className="solution">SECRET</div>',
    "```css hidden\nSECRET\n```",
  ])("and refuses %j if no dialect is declared", async (text) => {
    expect((await read(text, "")).issues).toMatchObject([{ level: "error", line: 3 }]);
  });

  it("and leaves no empty paragraph behind", async () => {
    expect((await read("A\n\n<div hidden>SECRET</div>\n\nB")).html).toBe("<p>A</p><p>B</p>");
  });

  it("and keeps a solution out of the search", async () => {
    const source =
      '---\ntitle: A\nmarkdown: docusaurus\n---\nShown\n\n<div className="solution">SECRET</div>';
    const { text } = await readLessonText(memoryFiles({}), `${folder}/en.mdx`, "en", source);
    expect(plainSections(text!.tree).map((section) => section.text)).toEqual(["Shown"]);
  });

  it("and folds a solution", async () => {
    const { html, issues } = await read('<div className="solution">A</div>');
    expect([html, issues]).toEqual(['<details><div class="solution">A</div></details>', []]);
  });

  it.each([
    [
      '<p id="key" hidden>Kept</p>\n\n<button onClick={() => (document.getElementById("key").hidden = false)} />',
      "",
    ],
    ['<svg style={{ display: "none" }}><symbol id="a"><text>Kept</text></symbol></svg>', ""],
    ['import "./a.css";\n\n<p className="notes">Kept</p>', ""],
    ['<p className="notes">Kept</p>', "markdown: github"],
  ])("but keeps %j, which works as its author wrote it", async (text, settings) => {
    expect((await read(text, settings)).html).toContain("Kept");
  });
});
