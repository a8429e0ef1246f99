import { expect, it } from "vitest";
import { readOwnLesson } from "../testing/own-lesson";

const picture = '<svg xmlns="http://www.w3.org/2000/svg" width="4" height="2"></svg>';
const image = /^<img src="\/_reconcile\/images\/\w+\.svg" alt="A"/;

const read = (text: string, others = {}) =>
  readOwnLesson({ "en.mdx": `# Clocks\n\n${text}`, "a.svg": picture, ...others });

it.each([
  [
    'import T from "@theme/Tabs";\nimport I from "@theme/TabItem";\n\n<T><I value="a">b</I></T>',
    /^<details><p>b<\/p><\/details>$/,
  ],
  [
    'import { Callout } from "nextra/components";\n\n<Callout type="error" emoji="!">a</Callout>',
    /^<aside><p>a<\/p><\/aside>$/,
  ],
  ["export const Callout = () => <b />;\n\n:::tip\na\n:::", /^<aside><p>a<\/p><\/aside>$/],
  [
    'import Link from "@docusaurus/Link";\n\nSee <Link to="../locks">locks</Link>.',
    /^<p>See <a href="lesson:locks">locks<\/a>.<\/p>$/,
  ],
  [
    'import { LinkCard } from "@astrojs/starlight/components";\n\n<LinkCard title="A" href="../locks" description="B" />',
    /^<p><a href="lesson:locks">A<\/a><br\/>B<\/p>$/,
  ],
  [
    'import Image from "next/image";\nimport a from "./a.svg";\n\n<Image src={a} alt="A" priority />',
    image,
  ],
  [
    'import Image from "@theme/ThemedImage";\nimport url from "@docusaurus/useBaseUrl";\n\n<Image alt="A" sources={{ light: url("a.svg"), dark: "b.svg" }} />',
    image,
  ],
])("shows %j as ours, with no script", async (text, html) => {
  const shown = await read(text);
  expect(shown.issues.filter(({ code }) => code !== "file-unexpected")).toEqual([]);
  expect(shown.html).toMatch(html);
  expect(shown.lesson?.bundle?.script).toBeUndefined();
});

it("lets an author's component use them", async () => {
  const own = `import Link from "next/link";
import Image from "next/image";
import { Callout, Tabs } from "nextra/components";
import a from "./a.svg";
export default () => (
  <Tabs items={["A"]}>
    <Tabs.Tab><Callout><Link href="/en"><Image src={a} alt="" /></Link></Callout></Tabs.Tab>
  </Tabs>
);`;
  const { issues, lesson } = await read('import Own from "./own";\n\n<Own />', { "own.tsx": own });
  expect(issues).toEqual([]);
  expect(lesson?.bundle?.script?.code).toContain('"summary"');
});

it.each([
  ['import Code from "@theme/CodeBlock";\n\n<Code />', '"@theme/CodeBlock" works only in the site'],
  ['import Own from "@site/src/Own";\n\n<Own />', '"@site/src/Own" works only in the site'],
  ['import { Steps } from "@astrojs/starlight/components";\n\n<Steps />', 'import "Steps"'],
])("names what %j lacks, and no package to install", async (text, message) => {
  const errors = (await read(text)).issues.filter(({ level }) => level === "error");
  expect(errors).toMatchObject([{ line: 3, message: expect.stringContaining(message) }]);
  expect(errors[0]!.message).not.toContain("npm install");
});
