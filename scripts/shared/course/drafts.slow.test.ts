import { describe, expect, it } from "vitest";
import { draftsRecord } from "@/lib/content/course/left-out-drafts";
import { buildGlossary } from "@/lib/content/search/explanations";
import { combine } from "./combine";
import { withoutDrafts } from "./drafts";
import { textIn, type Tree } from "./mirror";
import { platform, readSite, treeOf } from "./testing";

const mark = "---\ndraft: true\n---\n";
const manifest = `languages: [en]
modules:
  - id: now
    title: Now
    lessons:
      - { id: locks, assumes: [next], labs: [shared] }
      - { id: inner, path: later/next/inner }
  - id: later
    title: SECRET
    lessons: [{ id: next, short: SECRET, labs: [shared, secret, unwritten] }]
tracks:
  - id: mixed
    title: Mixed
    audience: All
    steps: [{ lesson: next }, { lesson: locks }, { mission: outage }]
    ending: { mission: outage }
  - { id: ahead, title: SECRET, audience: All, steps: [{ lesson: next }] }
path: { start: [{ lesson: next }, { lesson: locks }], order: [{ mission: outage }] }
`;
const links = ["lesson:next#x", "lab:secret", "/en/missions/outage", "../../later/next/en.mdx"];
const ownFiles = {
  "content/course.yaml": manifest,
  "content/glossary.yaml": `terms:
  - { id: used, term: SECRET, definition: SECRET }
  - { id: explained, term: SECRET, definition: SECRET, explainedIn: next }
  - { id: lock, term: Lock, definition: One owner., explainedIn: next }
`,
  "content/now/locks/en.mdx": `# Locks\n\n<Term id="lock">A lock</Term> ${links.map((url) => `[a](${url})`).join(" ")}`,
  "content/later/next/inner/en.md": "# Inner",
  "content/later/next/en.mdx": '# SECRET <Term id="used">a</Term> <Figure name="secret-plot"> {',
  "content/later/next/zh.md": mark,
  "content/later/next/quiz.yaml": "SECRET: [",
  "content/later/next/missions/outage/mission.yaml": "SECRET",
  "content/later/unlisted/en.md": `${mark}SECRET`,
  "labs/shared/lab.ts": "",
  "labs/secret/lab.ts": "SECRET",
  "labs/older/lab.ts": 'lessons: ["next"], SECRET',
  "labs/figure-room.json": '{ "secret-plot": {} }',
  "labs/views.ts": `export const views = {
  secret: {
    figure: () => import("./secret/view/figure"),
    lens: () => import("./secret/view/lens"),
  },
  "secret-plot": { figure: () => import("./plots/secret"), wide: true },
  shared: { figure: () => import("./secret/view/other"), lens: () => import("./shared/view/lens") },
};
`,
};
const course = combine(treeOf({ "labs/figure-room.json": "{}" }, platform), treeOf(ownFiles));

const findMarker = (tree: Tree): string[] =>
  [...tree.keys()].filter((file) => textIn(tree, file).includes("SECRET"));

describe("a course without its drafts", () => {
  it("has none of their files, and no view that Next would compile", () => {
    const published = withoutDrafts(course);

    expect(findMarker(published).sort()).toEqual(["content/course.yaml", "content/glossary.yaml"]);
    expect(textIn(published, "labs/views.ts")).toContain("./shared/view/lens");
    expect(textIn(published, "labs/views.ts")).not.toMatch(/\.\/secret\/|secret-plot/);
    expect(textIn(published, "labs/figure-room.json")).toBe("{}");
    expect(JSON.parse(textIn(published, draftsRecord))).toMatchObject({
      figures: ["secret", "secret-plot"],
    });
    expect(published.has("labs/shared/lab.ts")).toBe(true);
  });

  it("has a checkout's list of views as it was before the draft, so that Next need not build again", () => {
    const views = textIn(platform, "labs/views.ts");
    const entry = '  secret: { figure: () => import("./secret/view/figure") },\n';
    const checkout = treeOf({ "labs/views.ts": views.replace(/^\};/m, `${entry}};`) }, course);

    expect(textIn(checkout, "labs/views.ts")).toContain(entry);
    expect(textIn(withoutDrafts(checkout), "labs/views.ts")).toBe(views);
  });

  it("is read without an issue, although the draft is broken and others refer to it", async () => {
    const { project, course: map, errors, warnings } = await readSite(withoutDrafts(course));
    const glossary = buildGlossary(project, "en");

    expect([...errors, ...warnings]).toEqual([]);
    expect(JSON.stringify([map, glossary])).not.toMatch(/SECRET|"next"|outage/);
    expect(map.modules.flatMap(({ lessons }) => lessons.map(({ id }) => id))).toEqual([
      "locks",
      "inner",
    ]);
    expect(map.tracks).toMatchObject([{ id: "mixed", steps: [{ id: "locks" }] }]);
    expect(glossary.find(({ id }) => id === "lock")?.explainedIn?.title).toBe("Locks");
    expect(project.lessons.get("locks")?.links.en).toEqual(
      Object.fromEntries(links.map((url) => [url, null])),
    );
  });

  it("loses a built-in lesson that a remix overrides as a draft, but keeps its lab's code", async () => {
    const remix = treeOf({
      "content/course.yaml": "modules: [{ id: state, lessons: [etcd, raft-election] }]",
      "content/state/etcd/zh.md": `${mark}# SECRET`,
      "labs/mvcc-store/hints/en.md": "SECRET",
    });
    const published = withoutDrafts(combine(platform, remix));
    const { project, errors } = await readSite(published);

    expect(errors).toEqual([]);
    expect([...project.lessons.keys()]).toEqual(["raft-election"]);
    expect([...published.keys()].filter((file) => file.includes("/etcd/"))).toEqual([]);
    expect(published.has("labs/mvcc-store/lab.ts")).toBe(true);
    expect(published.has("labs/mvcc-store/hints/en.md")).toBe(false);
  });

  it("keeps the lesson of a refused lab, and the lab's code", async () => {
    const withCode = treeOf({ "labs/shared/solution/lock.ts": "" }, course);
    const published = withoutDrafts(withCode, { shared: "It passes wrong code." });
    const { project, errors, warnings } = await readSite(published);

    expect([...errors, ...warnings]).toEqual([]);
    expect(project.manifest.modules[0]?.lessons[0]).toMatchObject({ id: "locks", labs: [] });
    expect(published.has("labs/shared/lab.ts")).toBe(false);
    expect(published.has("labs/shared/solution/lock.ts")).toBe(true);
  });

  it("lets a remix list a lesson that is a draft in the checkout", async () => {
    const checkout = withoutDrafts(treeOf({ "content/state/etcd/en.mdx": mark }, platform));
    const remix = treeOf({
      "content/course.yaml": "modules: [{ id: state, lessons: [etcd, raft-election] }]",
    });
    const { project, errors } = await readSite(withoutDrafts(combine(checkout, remix)));

    expect(errors).toEqual([]);
    expect([...project.lessons.keys()]).toEqual(["raft-election"]);
  });
});

it("shows an author the draft, with its mark and its errors", async () => {
  const { course: map, errors } = await readSite(course);

  expect(map.modules[1]?.lessons).toMatchObject([{ isDraft: true, short: "Draft: SECRET" }]);
  expect(errors.join()).toContain("content/later/next/quiz.yaml");
});
