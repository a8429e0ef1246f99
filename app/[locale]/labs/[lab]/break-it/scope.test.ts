import { describe, expect, it } from "vitest";
import { computeLabStatus } from "@/lib/contract/stage-status";
import { finishedFiles } from "@/lib/contract/partial-solution";
import { passesOf } from "@/lib/contract/testing";
import { findBreakIt } from "@/lib/site/break-it";
import { centralLabs } from "@/tests/first-track/track";
import { findWarnings, listHiddenFiles, offerBugs, type Student } from "./scope";

/** A student on the first track, who has done its stages of this lab. */
async function setUp(id: string, changes: Partial<Student> = {}, stageCount = Infinity) {
  const { manifest, stages } = centralLabs.find((lab) => lab.id === id)!;
  const done = stages.slice(0, stageCount);
  const evidence = passesOf({ stages: done.map((stage) => `${id}/${stage}`) });
  const status = computeLabStatus({ id, stages: manifest.groups }, evidence);
  const student = { status, isOnTrack: true, hasMilestone: false, isAssigned: false, ...changes };
  const exercise = (await findBreakIt(id))!;
  return { manifest, done, student, exercise, offer: offerBugs(exercise.bugs, student) };
}

it.each(["workqueue", "informer", "scheduler", "admission-chain", "raft-election"])(
  "offers several bugs of %s on the first track, and only finished files",
  async (id) => {
    const { manifest, done, student, exercise, offer } = await setUp(id);
    const finished = finishedFiles(manifest, done);
    const unfinished = manifest.files
      .filter(({ path, readonly }) => !readonly && !finished.includes(path))
      .map(({ path }) => path);
    expect(offer.bugs.length).toBeGreaterThanOrEqual(5);
    for (const bug of offer.bugs) {
      const hidden = listHiddenFiles(exercise.stagesByFile, bug, student);
      const shown = Object.keys(exercise.starter).filter((file) => !hidden.includes(file));
      expect(shown.filter((file) => unfinished.includes(file))).toEqual([]);
      expect(shown).toEqual(expect.arrayContaining(Object.keys(bug.files)));
    }
  },
);

describe("the informer's bug 3, which is in the indexes of a later stage", () => {
  const numbersOf = (bugs: readonly { number: number }[]) => bugs.map(({ number }) => number);

  it("is not offered on the track, and neither is a drawn bug, which could be that one", async () => {
    const { offer } = await setUp("informer");
    expect([numbersOf(offer.bugs), offer.hasOwn]).toEqual([[1, 2, 4, 5, 6], false]);
  });

  it("stays available with all files to a student whose assignment has it", async () => {
    const { offer, exercise, student } = await setUp("informer", { isAssigned: true });
    expect(offer.hasOwn).toBe(true);
    expect(listHiddenFiles(exercise.stagesByFile, exercise.bugs[2]!, student)).toEqual([]);
  });

  it("is offered outside a track", async () => {
    const { offer } = await setUp("informer", { isOnTrack: false });
    expect(numbersOf(offer.bugs)).toContain(3);
  });
});

it("offers nothing on a track before the stages of a bug are done", async () => {
  expect((await setUp("workqueue", {}, 2)).offer).toEqual({ bugs: [], hasOwn: false });
});

it.each<[string, string, boolean, boolean, boolean]>([
  ["who has done nothing", "", false, true, true],
  ["who was assigned the exercise too early", "", true, true, false],
  ["whose assigned stages are verified", "a", true, false, false],
  ["who can also choose a bug in an unverified stage", "a", false, false, true],
  ["with the stages of all bugs verified", "ab", false, false, false],
])("warns a student %s only of what applies", (_, verified, isAssigned, spoils, isRecorded) => {
  const lab = { id: "lab", stages: [..."abc"].map((id) => ({ id })) };
  const evidence = passesOf({ verified: [...verified].map((id) => `lab/${id}`) });
  const status = computeLabStatus(lab, evidence);
  const student = { status, isOnTrack: false, hasMilestone: false, isAssigned };

  const bugs = [{ neededStages: ["a"] }, { neededStages: ["a", "b"] }];
  expect(findWarnings(bugs, student)).toEqual({ spoils, isRecorded });
});
