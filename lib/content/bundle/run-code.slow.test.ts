import { symlinkSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { formatIssue } from "../issues/issue";
import { FileCache } from "../files/file-cache";
import { memoryFiles } from "../files/files";
import { reusingFiles } from "../files/reusing-files";
import { readLessonText } from "../document/lesson-document";
import { plainSections } from "../search/sections";
import { readOwnLesson } from "../testing/own-lesson";
import { temporaryProject } from "../testing/temporary-project";
import { courseRecordFile } from "./course-record";

const folder = "content/time/clocks";
const file = `${folder}/en.mdx`;
const picture = '<svg xmlns="http://www.w3.org/2000/svg" width="4" height="2"></svg>';

/** The text starts on line 3. */
async function read(text: string, others: Record<string, string> = {}) {
  const result = await readOwnLesson({ "en.mdx": `# Clocks\n\n${text}`, ...others });
  const issues = result.issues.map((issue) => formatIssue(issue).replace(`${folder}/`, ""));
  return { ...result, issues };
}

describe("a text without a component of its own", () => {
  it.each([
    ["export const n = 5;\n\n{n} survive {(n - 1) / 2}.", "<p>5 survive 2.</p>"],
    ["<ul>{[1, 2].map((n) => <li key={n}>{n}</li>)}</ul>", "<ul><li>1</li><li>2</li></ul>"],
    ["<div style={{ top: 1 }} hidden={false}>a</div>", '<div style="top:1px">a</div>'],
    ["Run {`echo 'a'`}{props.a ?? null}{!props}.", "<p>Run echo &#x27;a&#x27;.</p>"],
    ['{1 < 2 && <Fold id={"a" + 1} title="A">b</Fold>}', "<details>b</details>"],
    ["<my-note>*a*</my-note>", "<my-note><em>a</em></my-note>"],
    ["<p>\n  a\n</p>", "<p>a</p>"],
    [
      "<details>\n<summary>a</summary>\nb\n</details>",
      "<details><summary>a</summary><p>b</p></details>",
    ],
    [
      "<table>\n<tr><td>a</td></tr>\n</table>",
      "<figure><table><tbody><tr><td>a</td></tr></tbody></table></figure>",
    ],
    ["It costs ${2 + 3} or ${4 + 5}.", "<p>It costs $5 or $9.</p>"],
    ['Is {1<Infinity ? "less" : "more"}.', "<p>Is less.</p>"],
    ["Path: {process.env.PATH}", "<p>Path: </p>"],
    [
      ":::tip\n\nexport const n = 5;\n\n{n} s\n\n:::\n\n{n} m",
      "<aside><p>5 s</p></aside><p>5 m</p>",
    ],
    ["<div>\n\nexport const n = 5;\n\n{n} s\n\n</div>", "<div><p>5 s</p></div>"],
  ])("shows %s with no script", async (text, html) => {
    expect(await read(text)).toMatchObject({ html, issues: [], published: [] });
  });

  it("reads data and its front matter, also in a heading", async () => {
    const { lesson, issues } = await readOwnLesson({
      "en.mdx":
        '---\ntitle: A\n---\nimport data from "./a.json";\n\n## {frontmatter.title} of {data.n}',
      "a.json": '{ "n": 3 }',
    });
    expect([issues, lesson?.headings]).toEqual([[], [{ id: "a-of-3", level: 2, text: "A of 3" }]]);
  });

  it.each(["{frontmatter.version}", "{Object.values(frontmatter)[1]}"])(
    "reads its front matter as it was typed, in %s",
    async (expression) => {
      const text = `---\ntitle: A\nversion: 1.30\nn: 2\n---\nKubernetes ${expression}, {frontmatter.n + 1}`;
      expect((await readOwnLesson({ "en.mdx": text })).html).toBe("<p>Kubernetes 1.30, 3</p>");
    },
  );

  it("publishes an <img> like Markdown's image, and links to a remote frame", async () => {
    const { html, issues } = await read(
      'import a from "./a.svg";\n\n<img src={a} style={{ top: 1 }} />\n\n<iframe src="https://a.example/v" title="Talk" />',
      { "a.svg": picture },
    );
    expect(html).toMatch(
      /<img src="\/_reconcile\/images\/\w+\.svg"[^>]* style="top:1px" width="4"/,
    );
    expect(html).toContain('<p><a href="https://a.example/v">Talk</a></p>');
    expect(issues).toEqual([expect.stringMatching(/^en.mdx:7 warning .*other servers/)]);
  });

  it("imports a .txt file as text, also with ?raw", async () => {
    const result = await read('import a from "./a.txt?raw";\n\nIs {a}.', { "a.txt": "b" });
    expect(result).toMatchObject({ html: "<p>Is b.</p>", issues: [] });
  });

  it("lists a source file, and does not run it", async () => {
    const result = await read(
      'import source from "./a.ts?raw";\n\n<pre title="a.ts">\n  <code className="language-ts">{source}</code>\n</pre>',
      { "a.ts": 'throw "No";\n' },
    );
    const block = await read('```ts title="a.ts"\nthrow "No";\n```');
    expect(result).toMatchObject({ html: block.html, issues: [], published: [] });
  });

  it("shows an SVG that is written as a component", async () => {
    const { html, issues } = await read('import A from "./a.svg";\n\n<A title="Map" />', {
      "a.svg": picture,
    });
    expect([html, issues]).toEqual([expect.stringMatching(/^<img [^>]*alt="Map"/), []]);
  });

  it("never runs the code of a .md file", async () => {
    const { html } = await readOwnLesson({ "en.md": "# A\n\nexport const n = 1;\n\nIs {6 * 7}." });
    expect(html).toContain("Is {6 * 7}.");
  });
});

describe("an included text", () => {
  const text =
    'import Day from "./parts/day.mdx";\n\n[See](#on-monday)\n\n<Day name="Monday">**Knock**</Day>\n\n{["Friday"].map((name) => <Day name={name} />)}';
  const day = "## On {props.name}\n\nRoom 7. {props.children}\n\n![Map](a.svg)\n";

  it("gets props and children, and is part of the lesson", async () => {
    const parts = { "parts/day.mdx": day, "parts/a.svg": picture };
    const { lesson, html, issues, published } = await read(text, parts);
    expect(issues).toEqual([]);
    expect(lesson?.headings.map(({ id }) => id)).toEqual(["on-monday", "on-friday"]);
    expect(html).toContain("<p>Room 7. <strong>Knock</strong></p>");
    expect(published.map((one) => one.file)).toEqual([`${folder}/parts/a.svg`]);
  });

  it("finds a member tag among the components that it is given", async () => {
    const text = 'import A from "./a.mdx";\n\n<A components={{ Theme: { Box: "b" } }} />';
    const result = await read(text, { "a.mdx": "A <Theme.Box>box</Theme.Box>" });
    expect(result).toMatchObject({ html: "<p>A <b>box</b></p>", issues: [] });
  });

  it("is searched", async () => {
    const files = memoryFiles({ [file]: text, [`${folder}/parts/day.mdx`]: day });
    const lesson = await readLessonText(files, file, "en", text);
    expect(plainSections(lesson.text!.tree).at(-1)).toMatchObject({
      id: "on-friday",
      text: "Room 7.",
    });
  });
});

it.each([
  ['import "react";\nimport A from "./b";', {}, /^en.mdx:4 error mdx-import cannot find "\.\/b"/],
  ['import a from "./quiz.yaml?raw";', {}, /^en.mdx:3 error .*exam material/],
  ['import a from "./en.mdx?raw";', {}, /^en.mdx:3 error .*comments and front matter/],
  ['import a from "../locks/en.md?raw";', {}, /^en.mdx:3 error .*comments and front matter/],
  ['import A from "no-such-package";', {}, /^en.mdx:3 error mdx-import .*npm install/],
  ['\nimport { B } from "./a";\n\n<B />', { "a.ts": "export {}" }, /^en.mdx:4 error .*"B"/],
  ['import "./a";', { "a.tsx": "\nconst = 1" }, /^a.tsx:2 error mdx-syntax/],
  ['import "./a";', { "a.tsx": "\n\nmissing();" }, /^a.tsx:3 error .*missing is not defined/],
  ["export const a = {\n  b: 1 2,\n};", {}, /^en.mdx:4 error mdx-import/],
  ["export const a = 1;\nexport const b = c();", {}, /^en.mdx:4 error .*c is not defined/],
  ["Get /pods/{name}.", {}, /^en.mdx:3 error mdx-expression .*name is not defined.*Write \\\{/],
  ["Get {URL}.", {}, /^en.mdx:3 error mdx-expression .*Write \\\{/],
  ['<p style="top: 0">a</p>', {}, /^en.mdx:3 error component-props/],
  ['import A from "./a.mdx";\n\n<A />', { "a.mdx": "\nA {b}" }, /^a.mdx:2 error mdx-expression/],
  ['import A from "./a.md";\n\n<A />', { "a.md": "\n[a](lesson:b)" }, /^a.md:2 error reference/],
  [
    'import A from "./a.mdx";\n\n<A />',
    { "a.mdx": 'import A from "./a.mdx";\n\n<A /><A />' },
    /includes itself/,
  ],
  [
    'import A from "./a";\n\n<A />',
    { "a.jsx": "export default () => {\n  throw new Error('No');\n}" },
    /^a.jsx:2 warning component-failed Error: No/,
  ],
  [
    'import A from "./a";\n\n<A />',
    { "a.js": "window.a = 1;\nexport default () => <b />" },
    /^a.js:1 warning component-failed .*window/,
  ],
  ["export const A = () => useState(1);\n\n<A />", {}, /^en.mdx:3 error .*Import useState/],
  ["export const A = () => <Callout />;\n\n<A />", {}, /^en.mdx:3 error .*cannot use <Callout>/],
  ["export const A = () => <b>{{}}</b>;\n\n<A />", {}, /^en.mdx:5 error .*Objects are not valid/],
  [
    "export const A = () => matchMedia('').media;\n\n<A />",
    {},
    /^en.mdx:3 warning component-failed/,
  ],
  [
    'import A from "./a";\n\n<A />',
    { "a.jsx": '\nexport default () => <b onClick={() => new URL("a", import.meta.url)} />' },
    /^a.jsx:2 error .*import.meta is empty/,
  ],
  ['import "./a.css";', { "a.css": "a {}\nb { top: 0" }, /^a.css:2 warning .*Expected "}"/],
  ['import "./a.css";', { "a.css": "\n@tailwind base;" }, /^a.css:2 warning .*Tailwind is not run/],
  [
    'export const A = () => <b className="p-4" />;\n\n<A />',
    {},
    /^en.mdx:5 warning .*"p-4". Tailwind/,
  ],
  [
    'export const A = ({ id }) => <iframe src={`https://a.org/${id}`} />;\n\n<A id="b" />',
    {},
    /^en.mdx:5 warning .*<iframe> with https:..a.org.b stays empty/,
  ],
  ['<p className="a text-red-500">a</p>', {}, /^en.mdx:3 warning .*"text-red-500". Tailwind/],
  [
    "export const meta = {};\n\n{meta.titel}",
    {},
    /^en.mdx:5 warning .*\{meta.titel\} is undefined/,
  ],
  ["export const Counter = () => 1;\n\n<counter />", {}, /^en.mdx:5 warning .*capital letter/],
  [
    'export const A = ({ to }) => <a href={to} />;\n\n<A to="/en/learn/locks" /> <A to="lesson:locks" /> <A to="/docs/b" />',
    {},
    /^en.mdx:5 warning reference-unknown .*"\/docs\/b"/,
  ],
])("reports %s with %o", async (text, others, issue) => {
  expect((await read(text, others)).issues).toEqual([expect.stringMatching(issue)]);
});

it("shows a lesson whose component has only a warning of the bundler", async () => {
  const { html, issues } = await read('import A from "./a";\n\nBefore.\n\n<A />', {
    "a.jsx": "export default () => <b style={{ top: 1, top: 2 }} />;",
  });
  expect(issues).toEqual([expect.stringMatching(/^a.jsx:1 warning .*Duplicate key/)]);
  expect(html).toContain("Before.");
});

describe("an import through another file", () => {
  async function importIndirectly(statement: string, references?: string, others = {}) {
    const policy = references ? `references: ${references}` : "";
    const text = '# A\n\nimport "./a";';
    const files = memoryFiles({
      "content/course.yaml": `languages: [en]\n${policy}\nmodules:\n  - { id: time, title: Time, lessons: [clocks] }`,
      [file]: text,
      [`${folder}/a.ts`]: `\n${statement}`,
      [`${folder}/quiz.yaml`]: "",
      [`${folder}/generators/a.ts`]: "",
      [`${folder}/missions/a/_cause.mdx`]: "",
      "labs/a/solution/index.ts": "",
      "labs/a/hidden.ts": "",
      "labs/a/mutants.yaml": "",
      "labs/a/hidden.test.ts": "",
      ...others,
    });
    return (await readLessonText(files, file, "en", text)).issues.map(formatIssue);
  }

  it.each([
    ["@/labs/a/solution", "a withheld solution"],
    ["../../../labs/a/hidden", "hidden tests"],
    ["@/labs/a/hidden.test.ts", "hidden tests"],
    ["@/labs/a/hidden.ts?raw", "hidden tests"],
    ["./missions/a/_cause.mdx?raw", "a mission's answer"],
    ["@/labs/a/mutants.yaml?raw", "parts of a solution"],
    ["./quiz.yaml", "exam material"],
    ["./generators/a", "exam material"],
    ["./missions/a/_cause.mdx", "a mission's answer"],
    ["../../../.env", "the site's settings"],
    ["@/../data/secrets.json", "the site's data"],
  ])("is refused for %s", async (name, secret) => {
    expect(await importIndirectly(`import "${name}";`, "after-pass")).toEqual([
      expect.stringMatching(`a.ts:2 error mdx-import .*would publish ${secret}`),
    ]);
  });

  it("is refused for a solution if the course leaves the policy to its host", async () => {
    expect(await importIndirectly('import "@/labs/a/solution";')).toEqual([
      expect.stringMatching(/a.ts:2 error .*references: always/),
    ]);
  });

  it("is refused for a workspace's copy of a link to a secret", async () => {
    const { root } = temporaryProject({ [file]: "", "labs/a/solution/index.ts": "" });
    symlinkSync(`${root}/labs/a/solution`, `${root}/${folder}/code`, "junction");
    const workspace = {
      [courseRecordFile]: JSON.stringify({ folder: root }),
      [`${folder}/code/index.ts`]: "",
    };
    expect(await importIndirectly('import "./code";', "never", workspace)).toEqual([
      expect.stringMatching(/a.ts:2 error .*a withheld solution/),
    ]);
  });

  it("gets a warning for a solution that the course shows", async () => {
    expect(await importIndirectly('import "@/labs/a/solution";', "always")).toEqual([
      expect.stringMatching(/a.ts:2 warning .*readers can download/),
    ]);
  });

  it("gives the text of a solution that the course shows, with ?raw", async () => {
    const statement = 'import text from "@/labs/a/solution/index.ts?raw"; text.trim();';
    expect(await importIndirectly(statement, "always")).toEqual([
      expect.stringMatching(/a.ts:2 warning .*readers can download/),
    ]);
  });
});

describe("a hidden element", () => {
  const readWith = (target: string) =>
    read(
      `export const A = ({ q }) => <button onClick={(event) => (${target}.hidden = false)} />;\n\n<A />\n\n<p hidden className="hint">Later</p>`,
    );

  it.each([
    ['document.querySelector("p.hint")', []],
    ['document.getElementsByClassName("hint")[0]', []],
    ["event.target.nextElementSibling", [expect.stringContaining("readers can download")]],
  ])("stays for %s", async (target, expected) => {
    const { html, issues } = await readWith(target);
    expect(html).toMatch(/<\/div><p hidden="" class="hint">Later<\/p>$/);
    expect(issues).toEqual(expected);
  });

  it("is left out if only a property has the name of its class", async () => {
    const { html } = await readWith('document.querySelector("b", q.hint, "c")');
    expect(html).not.toContain("Later");
  });
});

it("refuses the image of an exam's question", async () => {
  const options =
    "[{ id: a, text: A, correct: true, explanation: A }, { id: b, text: B, explanation: B }]";
  const quiz = `questions:\n  - { id: q, examOnly: true, prompt: "![Map](a.svg)", options: ${options} }`;
  const { issues } = await read('import "./a.svg";', { "a.svg": picture, "quiz.yaml": quiz });
  expect(issues).toEqual([expect.stringContaining("an exam question's image")]);
});

it.each([
  ["children(1)", "{/* A comment is no child. */}\n{(n) => n}"],
  ["children.trim()", '{"a"}'],
])("lets a component call %s on the server", async (call, children) => {
  const { issues } = await read(
    `export const A = ({ children }) => ${call};\n\n<A>\n${children}\n</A>`,
  );
  expect(issues).toEqual([]);
});

it("gives the components of each line a block, except inside the author's own elements", async () => {
  const { html } = await read(
    "export const A = () => 1;\n\n<A /> <A />\n\n<A></A> <A></A>\n<A></A>\n\n<nav>\n<A />\n</nav>",
  );
  expect(html.replaceAll("<slot></slot>", "A").replaceAll(' data-islands="true"', "")).toBe(
    "<div>A A</div><div>A A</div><div>A</div><nav>A</nav>",
  );
});

it("leaves only the failing component to the browser, not the one around it", async () => {
  const code = "export const Box = (props) => props.children;\nexport const Bad = () => window.a;";
  const { issues } = await read(`${code}\n\n<Box>\n<Box>a</Box>\n<Bad />\n</Box>`);
  expect(issues).toEqual([expect.stringMatching(/^en.mdx:4 warning .*component at .*en.mdx:8,/)]);
});

it("follows edits in the preview, and keeps the script when only the prose changes", async () => {
  const text = '# A\n\nimport A from "./a";\n\n<A>Prose</A>';
  const project = temporaryProject({ [file]: text });
  const cache = new FileCache(project.root);
  const files = reusingFiles(cache);
  async function save(name: string, content: string) {
    project.write({ [`${folder}/${name}`]: content });
    cache.refresh();
    const lesson = await readLessonText(files, file, "en", (await files.read(file))!);
    return lesson.text?.tree.data?.bundle?.script?.code;
  }
  expect(await save("en.mdx", text)).toBeUndefined();
  expect(await save("a.tsx", "export default () => 'first'")).toContain("first");
  expect(await save("a.tsx", "export default (")).toBeUndefined();
  const script = await save("a.tsx", "export default () => 'second'");
  expect(script).toContain("second");
  expect(await save("en.mdx", text.replace("Prose", "Other prose"))).toBe(script);
});

describe("an imported file that is not UTF-8", () => {
  const inGbk = (text: string) => Buffer.from(text.replace("节点", "\xbd\xda\xb5\xe3"), "latin1");

  it.each([
    ["a.csv", "节点", "{A}"],
    ["a.go?raw", "节点", "{A}"],
    ["a.json", '"节点"', "{A}"],
    ["a.ts", 'export default "节点";', "{A}"],
    ["_a.mdx", "节点", "<A />"],
    ["_a.md", "节点", "<A />"],
  ])("is refused by name: %s", async (name, content, use) => {
    const imported = name.replace("?raw", "");
    const { issues } = await readOwnLesson({
      "en.mdx": `# Clocks\n\nimport A from "./${name}";\n\n${use}`,
      [imported]: inGbk(content),
    });
    expect(issues).toMatchObject([
      { level: "error", code: "file-encoding", file: `${folder}/${imported}` },
    ]);
  });

  it("is refused at the line of a damaged character", async () => {
    const { issues } = await readOwnLesson({
      "en.mdx": '# Clocks\n\nimport a from "./a.txt";\n\n{a}',
      "a.txt": Buffer.concat([Buffer.from("节点和队列\n"), Buffer.from([0xe8])]),
    });
    expect(issues).toMatchObject([{ code: "file-encoding", line: 2 }]);
  });
});

it("says how to use a Sass file", async () => {
  const { issues } = await read('import "./a.scss";\n\nText.', { "a.scss": "" });
  expect(issues).toEqual([expect.stringMatching(/^en.mdx:3 error mdx-import .*Compile it to CSS/)]);
});

it("warns that an imported image has no src", async () => {
  const text = 'import logo from "./logo.svg";\n\n<img alt="Logo" src={logo.src} />';
  const { issues } = await read(text, { "logo.svg": "<svg/>" });
  expect(issues).toContainEqual(expect.stringMatching(/^en.mdx:3 warning .*Remove \.src/));
});
