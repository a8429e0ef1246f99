import { describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { memoryFiles } from "@/lib/content/files/files";
import { readCourseList } from "@/lib/content/course/course-list";
import { readLabTexts } from "@/lib/content/read/lab-texts";
import { parseManifest } from "@/lib/content/course/manifest";
import { buildGlossary } from "@/lib/content/search/explanations";
import { combine } from "./combine";
import { readTree, textIn, type Tree } from "./mirror";
import { platform, readSite, treeOf } from "./testing";

const manifest = "content/course.yaml";
const example = readTree("examples/bank", ["content", "labs/bank-account"]);
const ownModule = `  - id: storage
    title: { en: Storage, zh: 存储 }
    summary: { en: Disks., zh: 磁盘。 }
    lessons:
`;
const durability = "      - { id: durability, labs: [bank-account] }\n";
const siteOf = (course: string, files: Record<string, string> = {}) =>
  combine(platform, treeOf({ [manifest]: course, ...files }, example));
const withEtcd = `modules:\n${ownModule}${durability}      - etcd\n`;

/** Each module as `id: lesson(lab lab) …`. */
function outline(site: Tree): string[] {
  return parseManifest(textIn(site, manifest)).value!.modules.map(
    ({ id, lessons }) =>
      `${id}: ${lessons.map((lesson) => `${lesson.id}(${lesson.labs.join(" ")})`).join(" ")}`,
  );
}

describe("a course in its own folder", () => {
  it("lists built-in modules, lessons and labs among its own, and passes the check", async () => {
    const site = siteOf(
      `name: { en: Systems, zh: 系统 }
logo: logo.svg
modules:
  - id: api-server
    lessons: [{ id: crd-operator, labs: [crd] }, watch-cache]
${ownModule}      - { id: durability, labs: [bank-account, mvcc-store], assumes: [etcd] }
      - dockershim
  - orientation
`,
      { "content/logo.svg": '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"/>' },
    );
    expect(outline(site)).toEqual([
      "api-server: crd-operator(crd) watch-cache(watch-cache)",
      "storage: durability(bank-account mvcc-store) dockershim(runtime-adapter)",
      "orientation: why-kubernetes(reconcile-loop) kubectl-basics() typescript() kubectl-apply()",
    ]);
    const { files, project, course, errors } = await readSite(site);
    expect(errors).toEqual([]);
    expect(course).toMatchObject({ name: "Systems", logo: { width: 40, height: 20 }, tracks: [] });
    expect(course.modules[0]?.title).toBe("The API server");
    expect(course.modules[0]?.lessons[0]?.assumes).toEqual(["why-kubernetes"]);
    expect(project.known.labs.has("operator")).toBe(false);
    expect((await readLabTexts(files, "mvcc-store", "en", project.known))?.issues).toEqual([]);

    const linked = [
      ...JSON.stringify(project.missions).matchAll(/"href":"lesson:([a-z-]+)/g),
      ...JSON.stringify(buildGlossary(project, "en")).matchAll(/\/learn\/([a-z-]+)/g),
    ];
    expect(new Set(linked.map(([, id]) => id)).size).toBeGreaterThan(3);
    expect(linked.map(([, id = ""]) => id).filter((id) => !project.lessons.has(id))).toEqual([]);
  });

  it("gets no other lesson of a module whose lessons it lists one by one", () => {
    const site = siteOf("modules: [{ id: orientation, lessons: [why-kubernetes, dockershim] }]");
    expect(outline(site)).toEqual([
      "orientation: why-kubernetes(reconcile-loop) dockershim(runtime-adapter)",
    ]);
  });

  it("inherits the default path only if it begins with the whole built-in course", () => {
    const pathOf = (course: string) => parse(textIn(siteOf(course), manifest)).path;
    const own = `modules:\n${ownModule}${durability}`;
    expect(pathOf(`builtIn: before\n${own}`)).toEqual(parse(textIn(platform, manifest)).path);
    expect(pathOf(`builtIn: after\n${own}`)).toBeUndefined();
    expect(pathOf(`builtIn: before\n${withEtcd}`)).toBeUndefined();
    expect(pathOf(`${withEtcd}path: { order: [{ lesson: etcd }] }`)).toEqual({
      order: [{ lesson: "etcd" }],
    });
  });

  it("adds the unlisted modules with builtIn, which needs no modules of its own", () => {
    expect(outline(siteOf("builtIn: before\n"))).toEqual(outline(platform));
    const moved = outline(siteOf(`builtIn: after\n${withEtcd}`));
    expect(moved[0]).toBe("storage: durability(bank-account) etcd(mvcc-store)");
    expect(moved[2]).toMatch(/^state: raft-election/);
  });

  it("keeps its own lesson that has the id of a built-in one", () => {
    const own = [...example].map(
      ([file, bytes]) => [file.replace("durability", "etcd"), bytes] as const,
    );
    const course = `modules:\n${ownModule}      - { id: etcd, labs: [bank-account] }\n`;
    const site = combine(platform, treeOf({ [manifest]: course }, new Map(own)));
    expect(textIn(site, manifest)).toBe(course);
    expect([...site.keys()].filter((file) => file.includes("/missions/"))).toEqual([]);
    expect(textIn(site, "content/glossary.yaml")).not.toContain("explainedIn");
  });

  it("does not take the built-in lesson for the translation of its own", () => {
    const course = `modules:\n${ownModule}      - id: service\n`;
    const site = siteOf(course, {
      "content/storage/service/en.mdx": "",
      "content/storage/service/quiz.yaml": "",
    });
    expect(site.has("content/storage/service/zh.mdx")).toBe(false);
  });

  it("replaces a built-in text with Markdown, and keeps the rest of the lesson", async () => {
    const site = combine(
      platform,
      treeOf({
        [manifest]: "languages: [en]\nmodules: [{ id: state, lessons: [etcd] }]",
        "content/state/etcd/en.md": "# Our etcd\n\nSets such as {a, b}.",
      }),
    );
    const { course, errors, warnings } = await readSite(site);
    expect(errors).toEqual([]);
    expect(warnings).toEqual([expect.stringMatching(/etcd\/en\.md:1 warning override-unrecorded/)]);
    expect(course.modules[0]?.lessons[0]).toMatchObject({ title: "Our etcd", summary: "" });
    expect(course.modules[0]?.lessons[0]?.questions).toBeGreaterThan(0);
  });

  it("replaces a built-in lab's or mission's text with Markdown", () => {
    const story = [...platform.keys()].find((file) =>
      /^content\/state\/.*\/missions\/.*en\.mdx$/.test(file),
    )!;
    for (const original of [story, "labs/mvcc-store/hints/en.mdx"]) {
      const own = original.replace(".mdx", ".md");
      const site = combine(platform, treeOf({ [manifest]: "modules: [state]", [own]: "## Ours" }));
      expect([site.has(original), textIn(site, own)]).toEqual([false, "## Ours"]);
    }
  });

  it.each(["{ id: dns }", "dns"])("keeps its own Markdown lesson that is listed as %s", (entry) => {
    const course = `modules: [{ id: networks, title: Networks, lessons: [${entry}] }]`;
    const site = combine(
      platform,
      treeOf({ [manifest]: course, "content/networks/dns/en.md": "# DNS" }),
    );
    expect(textIn(site, manifest)).toBe(course);
  });

  it("keeps the lab of a lesson that it replaces in a renamed built-in module", () => {
    const site = siteOf("modules: [{ id: state, title: Ours, lessons: [{ id: etcd }] }]", {
      "content/state/etcd/en.mdx": "",
      "content/state/etcd/zh.mdx": "",
      "content/state/etcd/quiz.yaml": "",
    });
    expect(outline(site)).toEqual(["state: etcd(mvcc-store)"]);
  });

  it("has only the tracks that it lists, cut down to its lessons", async () => {
    const { course, errors } = await readSite(siteOf(`${withEtcd}tracks: [consensus]\n`));
    expect(errors).toEqual([]);
    expect(course.tracks.map(({ id }) => id)).toEqual(["consensus"]);
    expect(course.tracks[0]?.steps[0]).toMatchObject({ kind: "lesson", id: "etcd" });
  });

  it("inherits a track's ending and former versions only with its steps", () => {
    const read = (track: string) => {
      const site = siteOf(`${withEtcd}tracks: [${track}]\n`);
      const { ending, formerSteps } = parseManifest(textIn(site, manifest)).value!.tracks[0]!;
      return [ending?.finale, formerSteps.length];
    };
    expect(read("five-components")).toEqual(["components", 1]);
    expect(read("{ id: five-components, finale: false }")).toEqual([undefined, 1]);
    expect(read("{ id: five-components, ending: { finale: node } }")).toEqual(["node", 1]);
    expect(read("{ id: five-components, steps: [{ lesson: etcd }] }")).toEqual([undefined, 0]);
  });

  it("does not offer a track whose last lab is left out", async () => {
    const without = "  - id: api-server\n    lessons:\n      - { id: crd-operator, labs: [crd] }\n";
    const site = siteOf(`builtIn: before\nmodules:\n${without}`);
    const { value } = await readCourseList(memoryFiles(Object.fromEntries(site)));
    const offered = value?.tracks.map(({ id }) => id);
    expect(offered).toContain("scheduler");
    expect(offered).not.toContain("operators");
  });

  it("reports a misspelled id at the author's line, with a suggestion", async () => {
    expect(() => siteOf("modules:\n  - orientation\n  - schedular\n")).toThrow(
      /^content\/course.yaml:3 .*Did you mean "scheduler"\?/,
    );
    const { errors } = await readSite(
      siteOf(`${withEtcd}      - raft-logs
      - { id: dockershim, labs: [runtime-adaptor], assumes: [ectd] }
tracks:
  - id: tour
    title: { en: Tour, zh: 速览 }
    audience: { en: Anyone, zh: 所有人 }
    steps:
      - lesson: kubelet
`),
    );
    expect(errors).toEqual([
      expect.stringMatching(/^content\/course.yaml:8 .*Did you mean "raft-log"\?/),
      expect.stringMatching(/^content\/course.yaml:9 .*Did you mean "runtime-adapter"\?/),
      expect.stringMatching(/^content\/course.yaml:9 .*Did you mean "etcd"\?/),
      expect.stringMatching(/^content\/course.yaml:15 .*no written lesson "kubelet"/),
    ]);
  });

  it.each(["state", "storage"])(
    "replaces a lesson in one language from content/%s",
    async (module) => {
      const file = `content/${module}/etcd/en.mdx`;
      const text = `---
title: Our etcd
summary: Shorter.
minutes: 1
updated: 2026-11-20
objectives: [Read it]
---

## Only this {#only}

See [the next lesson](lesson:raft-election).
`;
      const site = siteOf(`${withEtcd}      - raft-election\n`, { [file]: text });
      const { project, course, errors, warnings } = await readSite(site);
      expect(errors).toEqual([]);
      expect(warnings).toEqual([expect.stringContaining(`${file}:1 warning override-unrecorded`)]);
      expect(course.modules[0]?.lessons[1]?.title).toBe("Our etcd");
      expect(project.lessons.get("etcd")?.documents.zh).toBeDefined();
    },
  );

  it("reports an error in its glossary at the author's line, and still has the built-in terms", async () => {
    const glossary = "terms:\n  - id: ledger\n    term: { en: ledger, zh: 账本 }\n";
    const { errors } = await readSite(siteOf(withEtcd, { "content/glossary.yaml": glossary }));
    expect(errors).toEqual([expect.stringMatching(/^content\/glossary.yaml:2 .*definition/)]);
  });

  it("reports a wrong link in a valid glossary, and an untranslated title, at the author's lines", async () => {
    const glossary = `terms:
  - id: ledger
    term: { en: ledger, zh: 账本 }
    definition: { en: A list., zh: 一份清单。 }
    explainedIn: durability#nowhere
`;
    const course = `${withEtcd}  - { id: capstone, title: Finale }\n`;
    const { errors, warnings } = await readSite(
      siteOf(course, { "content/glossary.yaml": glossary }),
    );
    expect(errors).toEqual([expect.stringMatching(/^content\/glossary.yaml:2 .*nowhere/)]);
    expect(warnings).toEqual([expect.stringMatching(/^content\/course.yaml:8 .*Finale/)]);
  });

  it("explains a lab among the lessons, and shows a repeated lab once", async () => {
    const site = siteOf(
      `modules:\n${ownModule}      - { id: durability, labs: [bank-account, crd, crd] }\n      - rbac\n`,
    );
    expect(outline(site)[0]).toContain("durability(bank-account crd)");
    expect((await readSite(site)).errors).toEqual([
      expect.stringMatching(/:7 .*It is a lab: list its lesson "access-control"/),
    ]);
  });

  it("reads no-break spaces, as text that is pasted from a web page has them", () => {
    expect(outline(siteOf(withEtcd.replaceAll(": ", ":\u00a0")))).toEqual(
      outline(siteOf(withEtcd)),
    );
  });

  it.each(["../../elsewhere", "state/etcd/", "/state", "state\\etcd"])(
    "refuses the lesson path %s",
    (path) => {
      const course = `modules:\n  - id: state\n    lessons: [{ id: etcd, path: '${path}' }]\n`;
      expect(() => siteOf(course)).toThrow(/^content\/course.yaml:3 .*folder below content/);
    },
  );

  it("has no tracks with an empty list, even with builtIn", () => {
    expect(parse(textIn(siteOf("builtIn: before\ntracks: []\n"), manifest)).tracks).toEqual([]);
  });

  it("checks the steps that it writes for a track with a built-in id", async () => {
    const track = "tracks:\n  - id: weekend\n    steps:\n      - mission: etcd-partitio\n";
    const { errors } = await readSite(siteOf(withEtcd + track));
    expect(errors).toEqual([expect.stringMatching(/:11 .*no mission "etcd-partitio"/)]);
  });

  it("keeps the built-in labs for a mission that puts a bug into one", () => {
    const site = siteOf(`modules:\n${ownModule}${durability}`, {
      "content/storage/durability/missions/lost/mission.yaml": "bug: workqueue/never-processed\n",
    });
    expect(site.has("labs/workqueue/lab.ts")).toBe(true);
  });

  it("replaces a lab's hints, but not its code", () => {
    const hints = "labs/mvcc-store/hints/en.mdx";
    expect(textIn(siteOf(withEtcd, { [hints]: "## Think" }), hints)).toBe("## Think");
    expect(() => siteOf(withEtcd, { "labs/mvcc-store/tests.ts": "" })).toThrow(
      "only the instructions and hints",
    );
  });
});

describe("a checkout", () => {
  it("may delete, move and reorder the entries of course.yaml", async () => {
    type Module = { id: string; lessons: { id: string }[] };
    const written = parse(textIn(platform, manifest)) as { modules: Module[] };
    const [state, orientation] = ["state", "orientation"].map((name) =>
      written.modules.find(({ id }) => id === name)!,
    );
    orientation!.lessons = [state!.lessons.pop()!, orientation!.lessons[0]!];
    const edited = stringify({ ...written, modules: [state, orientation] });

    const { course, errors } = await readSite(treeOf({ [manifest]: edited }, platform));
    expect(errors).toEqual([]);
    expect(course.modules[1]?.lessons.map(({ id, status }) => `${id} ${status}`)).toEqual([
      "high-availability ready",
      "why-kubernetes ready",
    ]);
    expect(course.tracks.map(({ id }) => id)).toEqual(["consensus"]);
  });

  it("cannot inherit a module's fields", async () => {
    const site = treeOf({ [manifest]: "modules:\n  - capstone\n" }, platform);
    expect((await readSite(site)).errors).toEqual([expect.stringMatching(/:2 .*needs title/)]);
  });
});
