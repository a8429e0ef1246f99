import { describe, expect, it } from "vitest";
import { readBuiltInCourse } from "@/tests/helpers/built-in-course";
import { breakItId, createRefusal } from "@/lib/contract/break-it";
import { stepKey } from "@/lib/contract/track";
import { readManifest } from "@/scripts/shared/built-labs";
import { positionsOf } from "../_tracks/positions";
import { nextOnTrack, type Learner, type PlanTrack } from "./next-step";
import { labOnTrack, linkAfterEnding, nextAction } from "./on-track";
import { planWithFormerSteps, studyPlan } from "./study-plan";
import { computeTrackStatus, suggestTrack } from "./track-status";
import { finish, follow, newLearner } from "./testing";

const course = await readBuiltInCourse();
const plan = studyPlan(course, "en");
const stepsOn = (track: string) => follow({ ...plan, path: [] }, { ...newLearner, track });

/** A learner who has done these steps of a track. */
const having = (track: string, steps: readonly { key: string }[]): Learner =>
  steps.map(({ key }) => key).reduce(finish, { ...newLearner, track });

describe.each(course.tracks)("on the track $id", (track) => {
  const steps = stepsOn(track.id);

  it("the steps count up from 1, and are named as on the track's page", () => {
    const numbers = steps.map((step, index) => {
      const learner = having(track.id, steps.slice(0, index));
      const [position] = positionsOf([track], step, "en");
      const { number } = step.kind === "lab" ? labOnTrack(plan, learner, step.id)! : position!;
      expect(nextAction(plan, learner)?.label).toContain(track.steps[number - 1]!.title);
      return number;
    });
    expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
    expect([...new Set(numbers)]).toEqual(track.steps.map((_, index) => index + 1));
  });

  it("the last step leads to its demonstration or finale, or else to the summary", () => {
    const { ending } = track;
    const summary = `/en/tracks/${track.id}/summary`;
    expect(nextAction(plan, having(track.id, steps), steps.at(-1))).toMatchObject({
      finished: `You have finished the track “${track.title}”.`,
      href: ending && ending.kind !== "mission" ? ending.href : summary,
    });
  });

  it("a new student who goes in order is not finished before the end", () => {
    const almost = having(track.id, steps.slice(0, -1));
    const status = computeTrackStatus(planWithFormerSteps(course, "en"), almost, track.id);
    expect(status).toMatchObject({ isFinished: false, minutesLeft: steps.at(-1)!.minutes });
  });
});

describe("an ending", () => {
  const withEnding = (id: string, ending: NonNullable<PlanTrack["ending"]>) => ({
    ...plan,
    tracks: { [id]: { ...plan.tracks[id]!, ending } },
  });

  it("that is a mission is announced by the step before it", () => {
    const steps = stepsOn("on-call");
    const { href } = steps.at(-1)!;
    const ended = withEnding("on-call", { label: "Final incident", href, isStep: true });
    const action = nextAction(ended, having("on-call", steps.slice(0, -1)), steps.at(-2));
    expect(action).toEqual({ label: "Final incident", href });
  });

  it("that is a demonstration leads to the summary only at the track's end", () => {
    const steps = stepsOn("consensus");
    const href = "/en/labs/cluster?lab=raft-log";
    const ended = withEnding("consensus", { label: "Watch", href });
    const finished = having("consensus", steps);
    expect(linkAfterEnding(ended, finished, href)?.href).toBe("/en/tracks/consensus/summary");
    expect(linkAfterEnding(ended, finished, "/en/labs/cluster?lab=dns")).toBeUndefined();
    expect(linkAfterEnding(ended, having("consensus", steps.slice(0, -1)), href)).toBeUndefined();
  });
});

describe("the first track's exercises", () => {
  const track = "five-components";
  const steps = stepsOn(track);
  const isExercise = ({ kind }: { kind: string }) => kind === "break-it";
  const beforeFirst = having(track, steps.slice(0, steps.findIndex(isExercise)));

  it("each follow their lab's last stage", () => {
    const before = steps.filter((_, index) => steps[index + 1]?.kind === "break-it");
    const labs = ["workqueue", "informer", "scheduler", "admission-chain", "raft-election"];
    expect(steps.filter(isExercise).map(({ id }) => id)).toEqual(labs);
    expect(before.map(({ kind, id }) => `${kind} ${id}`)).toEqual(labs.map((id) => `lab ${id}`));
  });

  it("are passed over once they have been refused", () => {
    expect(nextAction(plan, beforeFirst)?.href).toBe("/en/labs/workqueue/break-it");
    const evidence = { ...beforeFirst.evidence, [breakItId("workqueue")]: [createRefusal()] };
    expect(nextAction(plan, { ...beforeFirst, evidence })?.href).toBe("/en/learn/etcd");
  });

  it("leave the track finished for a student who did it without them, and are offered as new", () => {
    const earlierSteps = steps.filter((step) => !isExercise(step));
    // Those versions also had the stages whose code is now given.
    const given = readManifest("raft-log")!.givenStages!.map((stage) => ({
      key: stepKey("lab", "raft-log", stage),
    }));
    const learner = having(track, [...earlierSteps, ...given]);
    expect(nextAction(planWithFormerSteps(course, "en"), learner)).toMatchObject({
      finished: expect.stringContaining("You have finished"),
      href: "/en/labs/cluster/finale",
      other: { label: expect.stringMatching(/^New step/), href: "/en/labs/workqueue/break-it" },
    });
  });
});

it("follows the whole course on a page outside a finished track", () => {
  const learner = having("five-components", stepsOn("five-components"));
  const action = nextAction(plan, learner, { kind: "lab", id: "helm" });
  expect(action).toEqual({ href: expect.any(String), label: expect.stringMatching(/^Next/) });
});

it("leads from the last step to the finale, and to the summary that lists a skipped step", () => {
  const steps = stepsOn("five-components");
  const learner = having(
    "five-components",
    steps.filter(({ id }) => id !== "etcd"),
  );
  expect(nextAction(plan, learner, steps.at(-1))).toMatchObject({
    href: "/en/labs/cluster/finale",
    other: { href: "/en/tracks/five-components/summary" },
  });
  expect(nextAction(plan, learner, steps[0])?.other).toBeUndefined();
});

describe("the suggested track", () => {
  /** The tracks of a student who finishes one, and then each that is suggested. */
  function followSuggestions(first: string, learner = newLearner): string[] {
    const after = stepsOn(first)
      .map(({ key }) => key)
      .reduce(finish, learner);
    const next = suggestTrack(plan, after, first);
    return next ? [next, ...followSuggestions(next, after)] : [];
  }

  it.each(course.tracks)("is never the introductory tour after $id", ({ id }) => {
    const suggested = followSuggestions(id);
    expect(suggested).not.toEqual([]);
    expect(suggested).not.toContain("weekend");
  });

  it("has a final incident that the student has not solved", () => {
    const learner = finish(newLearner, "mission:locked-out");
    expect(followSuggestions("scheduler")).toContain("platform");
    expect(followSuggestions("scheduler", learner)).not.toContain("platform");
  });

  it("does not end with a chapter of a finale that the student has reached", () => {
    expect(followSuggestions("five-components")).not.toContain("consensus");
    expect(followSuggestions("consensus")).toContain("five-components");
  });
});

it.each(course.tracks)("leads forward on $id after a skipped mission or exercise", ({ id }) => {
  const steps = stepsOn(id);
  let learner = having(id, []);
  for (const [index, step] of steps.slice(0, -1).entries()) {
    if (step.kind === "mission" || step.kind === "break-it") continue;
    learner = finish(learner, step.key);
    expect(nextOnTrack(plan, learner)?.key, step.key).toBe(steps[index + 1]!.key);
  }
});

it("doesn't jump to a lab's later step if the reader has done its stages early", () => {
  const steps = stepsOn("operators");
  const early = [steps[0]!, ...steps.filter(({ id }) => id === "reconcile-loop")];
  expect(nextOnTrack(plan, having("operators", early))?.key).toBe("lesson:workqueue");
});

it("keeps a lab's earlier step until the reader gets to the later one", () => {
  const steps = stepsOn("operators");
  const placeAfter = (key: string) => {
    const done = steps.slice(0, steps.findIndex((step) => step.key === key) + 1);
    return labOnTrack(plan, having("operators", done), "reconcile-loop");
  };
  expect(placeAfter("lab:reconcile-loop/scaling")).toMatchObject({ number: 2, isDone: true });
  expect(placeAfter("lesson:informer")).toMatchObject({ number: 7, isDone: false });
  expect(placeAfter("lab:reconcile-loop/bounded")).toMatchObject({ number: 7, isDone: true });
});

it.each(["", "removed", "constructor"])("has no place and no ending on the track %j", (track) => {
  const learner = { ...newLearner, track };
  expect(nextOnTrack(plan, learner)).toBeUndefined();
  expect(labOnTrack(plan, learner, "reconcile-loop")).toBeUndefined();
  expect(nextAction(plan, learner)?.href).toBe("/en/learn/why-kubernetes");
});
