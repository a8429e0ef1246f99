import { describe, expect, it } from "vitest";
import { finaleLabs } from "@/lib/contract/finale";
import type { LabManifest } from "@/lib/contract/lab";
import { courseFor } from "../read/course";
import { parseManifest } from "../read/manifest";
import { removeExerciseSteps } from "../read/tracks";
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
  formerOrder: ["one", "two"],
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

it("accepts an exercise after the stages of one of its bugs, and counts its minutes", () => {
  const steps = ["lesson: etcd", "lab: store, stages: [one]", "break-it: store, added: true"];
  const { issues, track } = read(...steps);
  expect(issues).toEqual([]);
  expect(track?.minutes).toBe(37);
  expect(track?.steps[2]).toMatchObject({ href: "/en/labs/store/break-it", isAdded: true });
  const [without] = removeExerciseSteps({ modules: [], tracks: [track!] }).tracks;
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
  [["lesson: etcd", "lab: recut, stages: [one-a]"], /^16 track-prerequisite .*stage "two-a"/],
  [["lesson: etcd", "lab: recut, stages: [two]"], /^16 track-prerequisite .*stage "one-a"/],
  [["lesson: raft", "lesson: etcd"], /^15 track-prerequisite .*"raft" assumes lesson "etcd"/],
  [["lab: store"], /^15 track-prerequisite .*assumes lesson "etcd"/],
  [["lesson: watch", "lab: cache"], /^16 track-prerequisite .*assumes lesson "etcd"/],
  [["lesson: etcd", "lab: store, stages: [two]"], /^16 track-prerequisite .*assumes stage "one"/],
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
  const withoutInformer = finaleLabs.filter((id) => id !== "informer");

  it("is a link, and not a step", () => {
    expect(readFinale(finaleLabs)).toMatchObject({
      issues: [],
      track: { finale: "/en/labs/cluster/finale", minutes: 7, steps: [{ id: "etcd" }] },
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
    expect(track.finale).toBeUndefined();
  });
});
