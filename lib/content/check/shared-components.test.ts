import { expect, it } from "vitest";
import { memoryFiles } from "../files/files";
import { builtFile } from "../files/built-files";
import type { Lesson } from "../model/types";
import { checkContent } from "../assemble/check-content";
import { formatIssue } from "../issues/issue";

async function check(components: string, texts: Record<string, string>) {
  const ids = Object.keys(texts);
  const { issues, built } = await checkContent(
    memoryFiles({
      "content/course.yaml": `languages: [en]\nmodules:\n  - { id: time, title: Time, lessons: [${ids}] }`,
      "content/mdx-components.tsx": `import "./shared/a.css";
const Badge = () => <b>shared badge</b>;
export const useMDXComponents = (given) => ({ ...given, ${components} });`,
      "content/shared/a.css": "b { color: red }",
      "content/shared/unused.ts": "",
      "content/shared/_part.mdx": "<Badge />",
      ...Object.fromEntries(ids.map((id) => [`content/time/${id}/en.mdx`, `# A\n\n${texts[id]}`])),
    }),
  );
  const bundles = ids.map((id) => (built.get(builtFile.lesson(id, "en")) as Lesson)?.bundle);
  return { issues: issues.map(formatIssue), bundles };
}

it("gives its components to the lessons that use them, and nothing to the others", async () => {
  const { issues, bundles } = await check("Badge", {
    direct: "<Badge />",
    included: 'import Part from "../../shared/_part.mdx";\n\n<Part />',
    own: 'export const Badge = () => "own";\n\n<Badge />',
    plain: '<Callout kind="tip">A</Callout>',
  });
  expect(issues).toEqual([]);
  const hasBadge = bundles.map((bundle) => bundle?.script?.code.includes("shared badge"));
  expect(hasBadge).toEqual([true, true, false, undefined]);
  expect(bundles.map((bundle) => Boolean(bundle?.styles))).toEqual([true, true, false, false]);
});

it("names what it cannot replace, and what it lacks", async () => {
  const { issues } = await check("Badge, h2: Badge, Callout: Badge", { clocks: "<Bagde />" });
  expect(issues).toEqual([
    expect.stringMatching(/^content\/mdx-components.tsx:1 warning .*ignored: h2, Callout\./),
    expect.stringMatching(/en.mdx:3 error component-unknown .*<Bagde>/),
  ]);
});

it("reports its errors although no lesson uses it", async () => {
  const { issues } = await check("Missing", { clocks: "A" });
  expect(issues).toEqual([expect.stringMatching(/^content\/mdx-components.tsx:3 error .*Missing/)]);
});
