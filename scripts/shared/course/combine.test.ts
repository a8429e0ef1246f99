import { expect, it } from "vitest";
import { readFigureNames } from "@/lib/content/read/figures";
import { memoryFiles } from "@/lib/content/files/files";
import { parseManifest } from "@/lib/content/course/manifest";
import { findLabIds } from "@/lib/contract/lab-layout";
import { combine } from "./combine";
import { readTree, type Tree } from "./mirror";

const platform = readTree(".", [
  "content/course.yaml",
  "content/glossary.yaml",
  "labs/views.ts",
  "labs/workqueue",
]);
const example = readTree("examples/bank", ["content", "labs"]);
const manifest = String(example.get("content/course.yaml"));
const siteWith = (file: string, text: string) =>
  combine(platform, new Map(example).set(file, Buffer.from(text)));
const modulesOf = (site: Tree) =>
  parseManifest(String(site.get("content/course.yaml"))).value?.modules.map(({ id }) => id) ?? [];
const labsOf = (site: Tree) => [...site.keys()].filter((file) => file.endsWith("/lab.ts"));

it("replaces the built-in course", () => {
  const site = combine(platform, example);
  expect(modulesOf(site)).toEqual(["storage"]);
  expect(labsOf(site)).toEqual(["labs/bank-account/lab.ts"]);
});

it("keeps the built-in course before or after its own modules", () => {
  const before = siteWith("content/course.yaml", `builtIn: before\n${manifest}`);
  expect(modulesOf(before)).toEqual([...modulesOf(platform), "storage"]);
  expect(labsOf(before)).toHaveLength(2);
  const after = siteWith(
    "content/course.yaml",
    `\ufeffbuiltIn: after\n${manifest}`.replaceAll("\n", "\r\n"),
  );
  expect(modulesOf(after)).toEqual(["storage", ...modulesOf(platform)]);
});

it("gives a remix the built-in link for reporting a problem, unless it has its own", () => {
  const reportOf = (site: Tree) =>
    parseManifest(String(site.get("content/course.yaml"))).value?.report;
  const remix = `builtIn: before\n${manifest}`;
  expect(reportOf(siteWith("content/course.yaml", remix))).toMatch(/^mailto:\?/);
  const own = "mailto:help@example.org";
  expect(reportOf(siteWith("content/course.yaml", `report: ${own}\n${remix}`))).toBe(own);
});

it("has a lab that was added to the checkout only in a remix that lists it", () => {
  const files = ["labs/added/1-basics.test.ts", "labs/added/solution/added.ts"];
  const checkout = new Map([...platform, ...files.map((file) => [file, Buffer.of()] as const)]);
  const remix = `builtIn: before\n${manifest}`;

  function labsWith(text: string): string[] {
    const course = new Map(example).set("content/course.yaml", Buffer.from(text));
    return findLabIds([...combine(checkout, course).keys()]);
  }

  expect(labsWith(manifest)).not.toContain("added");
  expect(labsWith(remix)).not.toContain("added");
  expect(labsWith(remix.replace("split-bill", "added"))).toContain("added");
});

it("refuses a lab at the cluster's address", () => {
  expect(() => siteWith("labs/cluster/lab.ts", "")).toThrow(
    "labs/cluster is also part of Reconcile",
  );
});

it("adds the course's figures to the platform's", async () => {
  const site = siteWith(
    "labs/views.ts",
    'export const views = {\n  ledger: { figure: () => import("./x") },\n};\n',
  );
  const names = await readFigureNames(memoryFiles(Object.fromEntries(site)));
  expect([...names]).toEqual(expect.arrayContaining(["ledger", "workqueue"]));
});

it("refuses a lab with the name of a built-in one", () => {
  expect(() => siteWith("labs/workqueue/lab.ts", "")).toThrow(
    "labs/workqueue is also part of Reconcile",
  );
});

it("reports a mistake at the line of the author's own file", () => {
  expect(() => siteWith("content/course.yaml", `\nbuiltIn: beside\n${manifest}`)).toThrow(
    /^content\/course.yaml:2 /,
  );
});
