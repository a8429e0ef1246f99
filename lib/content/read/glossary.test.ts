import { expect, it } from "vitest";
import { memoryFiles } from "../files/files";
import { stampedProject } from "../testing/stamped";
import { glossaryFile } from "../schema/glossary";
import { readProject } from "./project";

const term = (id: string, more = "") =>
  `  - id: ${id}\n    term: { en: A, zh: 甲 }\n    definition: { en: B., zh: 乙。 }\n${more}`;

async function issuesWith(...terms: string[]): Promise<string[]> {
  const files = { ...stampedProject(), [glossaryFile]: `terms:\n${terms.join("")}` };
  const { issues } = await readProject(memoryFiles(files));
  return issues.map(({ code, file, line }) => `${code} ${file}:${line}`);
}

it("reports the errors of all terms at once, and none for the lessons that use them", async () => {
  expect(
    await issuesWith(
      term("key", "    colour: red\n"),
      term("twice"),
      term("twice"),
      term("lost", "    explainedIn: nowhere\n"),
    ),
  ).toEqual([
    `field-invalid ${glossaryFile}:5`,
    `id-duplicate ${glossaryFile}:9`,
    `reference-unknown ${glossaryFile}:12`,
  ]);
});

it("reports a syntax error once, and still finds the terms that are really missing", async () => {
  const broken = "\tcolour: red\n";
  expect(await issuesWith(term("key", broken))).toEqual([`yaml-syntax ${glossaryFile}:5`]);
  expect(await issuesWith(term("other", broken))).toContainEqual(
    expect.stringMatching(/^reference-unknown .*en\.mdx/),
  );
});
