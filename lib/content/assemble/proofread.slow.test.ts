import { expect, it, vi } from "vitest";
import { diskFiles, type ContentFiles } from "../files/files";
import { readProject } from "../read/project";
import { proofread } from "./proofread";

// The example's components must not be published in this checkout's public folder.
vi.mock("../mdx/publish-images");

const example = diskFiles("examples/bank");
const file = "content/storage/durability/en.mdx";

it("lines the languages up, puts a finding at its paragraph, and renders the rest", async () => {
  const broken =
    (await example.read(file))?.replace("{#retries}\n", "{#retries}\n\nPay {amount} now.\n") ?? "";
  const files: ContentFiles = {
    ...example,
    read: async (name) => (name === file ? broken : example.read(name)),
  };
  const proof = await proofread(files, await readProject(files), "durability");
  expect(proof?.texts.map(({ folder }) => folder)).toEqual([
    "content/storage/durability",
    "labs/bank-account/instructions",
    "labs/bank-account/hints",
    // This lab has a README, and no hints.
    "labs/split-bill/instructions",
  ]);
  const { en = [], zh = [] } = proof?.texts[0]?.sections ?? {};
  expect(en).toHaveLength(zh.length);
  expect(en[3]).toMatchObject([
    { text: { code: expect.stringContaining("retries") }, issues: [] },
    { text: "Pay {amount} now.", issues: [{ code: "mdx-expression" }] },
    { text: { code: expect.stringContaining("same request") }, issues: [] },
  ]);
  expect(zh.flat().flatMap(({ issues }) => issues.map(({ code }) => code))).toEqual([
    "translation-stale",
  ]);
});

it("shows a finding in a lab's README only at its paragraph", async () => {
  const readme = "labs/split-bill/README.md";
  const files: ContentFiles = {
    ...example,
    read: async (name) => (name === readme ? "# A\n\n[a](lesson:none)\n" : example.read(name)),
  };
  const proof = await proofread(files, await readProject(files), "durability");
  const finding = expect.objectContaining({ file: readme, line: 3 });
  const passages = proof?.texts.at(-1)?.sections.en.flat();
  expect(passages?.flatMap(({ issues }) => issues)).toContainEqual(finding);
  expect(proof?.issues).not.toContainEqual(finding);
});
