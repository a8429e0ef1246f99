import { describe, expect, it } from "vitest";
import { listFinaleLabs } from "@/lib/contract/finale";
import type { LabManifest } from "@/lib/contract/lab";
import { courseFor } from "../course/course";
import { parseManifest } from "../course/manifest";
import { removeWithheldSteps } from "../course/tracks";
import { checkTracks } from "./tracks";

const words = { en: "Words", zh: "文字" };
const lab = (id: string, buildsOn: string[]) => ({
  id,
  title: words,
  summary: words,
  minutes: 30,
  buildsOn,
  stages: { one: 10, two: 20 },
  groups: ["one", "two"].map((stage) => ({ id: stage, title: words })),
});
/** Its stages were "one" and "two". Both have been split, and "one" has moved to the end. */
const recut = {
  ...lab("recut", []),
  stages: { "two-a": 1, "one-a": 2, two: 4, one: 8 },
  groups: [
    { id: "two-a", title: words, splitFrom: "two" },
    { id: "one-a", title: words, splitFrom: "one" },
    { id: "two", title: words },
    { id: "one", title: words },
  ],
};
/** Its first bug needs the whole lab. */
const store = {
  ...lab("store", []),
  breakIt: { title: words, bugs: [{ neededStages: ["one", "two"] }, { neededStages: ["one"] }] },
};
const labs = [store, lab("cache", ["store"]), recut] as unknown as LabManifest[];

/** The first step is on line 15. */
const read = (...steps: string[]) => readWith("", steps);

/** @param more is added to course.yaml */
function readWith(more: string, steps: readonly string[]) {
  const { value, issues } = parseManifest(`modules:
  - id: basics
    title: { en: Basics, zh: 基础 }
    summary: { en: Basics, zh: 基础 }
    lessons:
      - { id: etcd, labs: [store, recut] }
      - { id: watch, labs: [cache] }
      - { id: raft, assumes: [etcd] }
      - { id: later, planned: { en: Later, zh: 以后 } }
tracks:
  - id: tour
    title: { en: Tour, zh: 速览 }
    audience: { en: Anyone, zh: 所有人 }
    steps:
${steps.map((step) => `      - { ${step} }`).join("\n")}
${more}`);
  const card = { title: "Title", summary: "", minutes: 7 };
  const course =
    value &&
    courseFor(
      "en",
      value,
      () => card,
      (id) => labs.find((each) => each.id === id) ?? null,
    );
  const found = value && course ? checkTracks(value, course) : issues;
  return {
    track: course?.tracks[0],
    issues: found.map((it) => `${it.line} ${it.code} ${it.message}`),
  };
}

it("accepts a track that splits a lab, and adds up only the listed stages", () => {
  const steps = ["lesson: etcd", "lab: store, stages: [one]", "lesson: raft"];
  expect(read(...steps)).toMatchObject({ issues: [], track: { minutes: 24 } });
  expect(read(...steps, "lab: store, stages: [two]")).toMatchObject({
    issues: [],
    track: { minutes: 44 },
  });
});

it("accepts a step without its lab's first stages", () => {
  expect(read("lesson: etcd", "lab: store, stages: [two]")).toMatchObject({
    issues: [],
    track: { minutes: 27, steps: [{}, { stages: [{ id: "two", number: 2 }] }] },
  });
});

it("accepts an exercise after the stages of one of its bugs, and counts its minutes", () => {
  const steps = ["lesson: etcd", "lab: store, stages: [one]", "break-it: store"];
  const { issues, track } = read(...steps);
  expect(issues).toEqual([]);
  expect(track?.minutes).toBe(37);
  expect(track?.steps[2]).toMatchObject({ href: "/en/labs/store/break-it" });
  const [without] = removeWithheldSteps({ modules: [], tracks: [track!] }, [], "never").tracks;
  expect(without).toMatchObject({ minutes: 17, steps: track!.steps.slice(0, 2) });
});

it.each([
  [
    ["[one]", "[two]"],
    ["one-a one", "two-a two"],
  ],
  [
    ["[two-a, one-a]", "[two]"],
    ["two-a one-a", "two"],
  ],
])("includes the stages that were split from those of the steps %j", (lists, expected) => {
  const { issues, track } = read(
    "lesson: etcd",
    ...lists.map((list) => `lab: recut, stages: ${list}`),
  );
  expect(issues).toEqual([]);
  const stages = track?.steps.slice(1).map((step) => step.stages?.map(({ id }) => id).join(" "));
  expect(stages).toEqual(expected);
});

it.each([
  [["lab: store, stages: [two]"], /^15 track-prerequisite .*assumes lesson "etcd"/],
  [["lesson: raft", "lesson: etcd"], /^15 track-prerequisite .*"raft" assumes lesson "etcd"/],
  [["lab: store"], /^15 track-prerequisite .*assumes lesson "etcd"/],
  [["lesson: watch", "lab: cache"], /^16 track-prerequisite .*assumes lesson "etcd"/],
  [["lesson: etcd", "lab: store, stages: [ten]"], /^16 reference-unknown .*stages are one, two/],
  [["lesson: etcd", "lesson: etcd"], /^16 id-duplicate/],
  [["lesson: later"], /^15 reference-unknown .*no written lesson "later"/],
  [["lab: nope"], /^15 reference-unknown .*no lab "nope"/],
  [["break-it: stor"], /^15 reference-unknown .*no lab "stor".*"store"/],
  [["break-it: cache"], /^15 reference-unknown .*no exercise .*labs\/cache\/break-it/],
  [["lesson: etcd", "break-it: store"], /^16 track-prerequisite .*assumes stage "one"/],
  [["lab: store, break-it: store"], /^15 field-invalid .*exactly one/],
  [["mission: nope"], /^15 reference-unknown .*no mission "nope"/],
  [["lesson: etcd, lab: store"], /^15 field-invalid .*exactly one/],
])("refuses %j", (steps, issue) => {
  expect(read(...steps).issues).toEqual([expect.stringMatching(issue)]);
});

it.each([
  ["start: [{ lesson: raft }]", /^16 track-prerequisite path.start: .*assumes lesson "etcd"/],
  ["order: [{ lesson: raft }, { lesson: etdc }]", /^16 reference-unknown path.order: .*"etdc"/],
  ["order: [{ lab: store }]", /^16 field-invalid .*only lessons and missions/],
])("refuses the default path %j", (path, issue) => {
  expect(readWith(`path: { ${path} }`, ["lesson: etcd"]).issues).toEqual([
    expect.stringMatching(issue),
  ]);
});

describe("a track's former version", () => {
  const former = (steps: string, id = "tour") => `formerTracks: [{ id: ${id}, steps: [${steps}] }]`;
  const steps = ["lesson: etcd", "lesson: raft", "lab: store, stages: [two]"];

  it.each([
    "{ lesson: etcd }, { lab: store, stages: [two] }",
    "{ lesson: etcd }, { lesson: watch }",
  ])("may have the last step, or one that was dropped: %s", (listed) => {
    const { issues, track } = readWith(former(listed), steps);
    expect(issues).toEqual([]);
    expect(track?.formerSteps).toMatchObject([[{ kind: "lesson", id: "etcd" }, {}]]);
  });

  it("gets a warning if a new student completes it before the end", () => {
    expect(readWith(former("{ lesson: etcd }, { lesson: gone }"), steps).issues).toEqual([
      expect.stringMatching(/^17 track-finished-early/),
    ]);
  });

  it("needs the id of a track", () => {
    expect(readWith(former("{ lesson: etcd }", "tuor"), steps).issues).toEqual([
      expect.stringMatching(/^18 reference-unknown .*no track "tuor".*"tour"/),
    ]);
  });
});

describe("a track's ending", () => {
  function readEnding(ending: string, { hasMission = true } = {}) {
    const { value, issues } = parseManifest(`languages: [en]
modules: [{ id: all, title: All, lessons: [{ id: etcd, labs: [gpus, store] }] }]
tracks:
  - id: tour
    title: Tour
    audience: Anyone
    steps: [{ lesson: etcd }, { lab: gpus }, { lab: store }${hasMission ? ", { mission: drain }" : ""}]
    ending: ${ending}`);
    if (!value) return { issues: issues.map(({ message }) => message) };
    const card = { title: "Title", summary: "", minutes: 7 };
    const labOf = (id: string) => lab(id, []) as unknown as LabManifest;
    const drain = { id: "drain", lesson: "etcd", kind: "mission", title: words, summary: words };
    const course = courseFor("en", value, () => card, labOf, (hasMission ? [drain] : []) as never);
    const found = checkTracks(value, course).map((it) => `${it.line} ${it.message}`);
    return { ending: course.tracks[0]?.ending, issues: found };
  }

  it.each([
    ["{ mission: drain }", "mission", "/en/missions/drain"],
    ["{ demonstration: gpus }", "demonstration", "/en/labs/cluster?lab=gpus"],
  ])("can be %s", (written, kind, href) => {
    expect(readEnding(written)).toMatchObject({ issues: [], ending: { kind, href } });
  });

  it.each([
    ["{ mission: flood }", /^8 .*"flood". Make that its last step/],
    ["{ demonstration: dns }", /^8 .*"dns". Add that lab as a step/],
    ["{ demonstration: store }", /^8 .*"store" has no demonstration/],
    ["{ finale: node }", /^8 .*course lacks: kubelet/],
    ["{ finale: nodes }", /components.*operator.*node/],
    ["{ finale: components, chapter: etcd }", /^8 .*course lacks: raft-election, raft-log\./],
    ["{ finale: node, chapter: etcd }", /needs the `finale` that has it/],
    ["{ mission: drain, chapter: etcd }", /needs the `finale` that has it/],
    ["{ finale: node, mission: drain }", /exactly one/],
    ["{ mission: drain }\n    finale: true", /one ending/],
  ])("cannot be %j", (written, issue) => {
    const { ending, issues } = readEnding(written);
    expect(issues).toEqual([expect.stringMatching(issue)]);
    expect(ending).toBeUndefined();
  });

  it("is no demonstration in a course without the cluster's page", () => {
    expect(readEnding("{ demonstration: gpus }", { hasMission: false }).issues).toEqual([
      expect.stringMatching(/cluster's page/),
    ]);
  });
});

describe("a track's finale", () => {
  function readFinale(ids: readonly string[], { adapted = false } = {}) {
    const value = parseManifest(`languages: [en]
modules: [{ id: all, title: All, lessons: [{ id: etcd, labs: [${ids.join()}] }] }]
tracks:
  - { id: tour, title: Tour, audience: Anyone, steps: [{ lesson: etcd }], finale: true }`).value!;
    const manifest = { ...value, tracks: value.tracks.map((track) => ({ ...track, adapted })) };
    const card = { title: "Title", summary: "", minutes: 7 };
    const labOf = (id: string) => lab(id, []) as unknown as LabManifest;
    const course = courseFor("en", manifest, () => card, labOf);
    const issues = checkTracks(manifest, course).map((it) => `${it.line} ${it.message}`);
    return { track: course.tracks[0]!, issues };
  }
  const finaleLabs = listFinaleLabs("components");
  const withoutInformer = finaleLabs.filter((id) => id !== "informer");

  it("is a link, and not a step", () => {
    expect(readFinale(finaleLabs)).toMatchObject({
      issues: [],
      track: { ending: { href: "/en/labs/cluster/finale" }, minutes: 7, steps: [{ id: "etcd" }] },
    });
  });

  it("is refused in a course that lacks one of its labs", () => {
    expect(readFinale(withoutInformer).issues).toEqual([
      expect.stringMatching(
        /^4 track "tour": the finale needs labs that the course lacks: informer\./,
      ),
    ]);
  });

  it("is left out of a built-in track in such a course, without an error", () => {
    const { track, issues } = readFinale(withoutInformer, { adapted: true });
    expect(issues).toEqual([]);
    expect(track.ending).toBeUndefined();
  });
});
