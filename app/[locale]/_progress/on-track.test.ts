import { describe, expect, it } from "vitest";
import { openBuilt } from "@/lib/content/store/built";
import { breakItId, createRefusal } from "@/lib/contract/break-it";
import { positionsOf } from "../_tracks/positions";
import { nextOnTrack, type Learner } from "./next-step";
import { labOnTrack, nextAction } from "./on-track";
import { studyPlan } from "./study-plan";
import { finish, follow, newLearner } from "./testing";

const course = await openBuilt().course("en");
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

  it("the last step leads to an ending, and the whole course is a second choice", () => {
    expect(nextAction(plan, having(track.id, steps), steps.at(-1))).toMatchObject({
      finished: `You have finished the track “${track.title}”.`,
      href: track.id === "five-components" ? "/en/labs/cluster/finale" : "/en/course#tracks",
      other: { label: "Continue with the whole course" },
    });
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
});

it("follows the whole course on a page outside a finished track", () => {
  const learner = having("five-components", stepsOn("five-components"));
  const action = nextAction(plan, learner, { kind: "lab", id: "helm" });
  expect(action).toEqual({ href: expect.any(String), label: expect.stringMatching(/^Next/) });
});

it("offers a skipped step and the finale after the last step", () => {
  const steps = stepsOn("five-components");
  const learner = having(
    "five-components",
    steps.filter(({ id }) => id !== "etcd"),
  );
  expect(nextAction(plan, learner, steps.at(-1))).toMatchObject({
    href: "/en/learn/etcd",
    other: { href: "/en/labs/cluster/finale" },
  });
  expect(nextAction(plan, learner, steps[0])?.other).toBeUndefined();
});

it("keeps a lab's earlier step until the reader gets to the later one", () => {
  const steps = stepsOn("operators");
  const placeAfter = (key: string) => {
    const done = steps.slice(0, steps.findIndex((step) => step.key === key) + 1);
    return labOnTrack(plan, having("operators", done), "reconcile-loop");
  };
  expect(placeAfter("lab:reconcile-loop/scaling")).toMatchObject({ number: 2, isDone: true });
  expect(placeAfter("lesson:admission")).toMatchObject({ number: 15, isDone: false });
  expect(placeAfter("lab:reconcile-loop/bounded")).toMatchObject({ number: 15, isDone: true });
});

it.each(["", "removed", "constructor"])("has no place and no ending on the track %j", (track) => {
  const learner = { ...newLearner, track };
  expect(nextOnTrack(plan, learner)).toBeUndefined();
  expect(labOnTrack(plan, learner, "reconcile-loop")).toBeUndefined();
  expect(nextAction(plan, learner)?.href).toBe("/en/learn/why-kubernetes");
});
