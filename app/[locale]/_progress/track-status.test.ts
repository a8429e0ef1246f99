import { describe, expect, it } from "vitest";
import { breakItId, createRefusal } from "@/lib/contract/break-it";
import * as messages from "@/lib/i18n/messages/next-step";
import { stepsOf, type PlanLesson, type StudyPlan } from "./next-step";
import { finish, newLearner } from "./testing";
import { computeTrackStatus, findStepToOpen, suggestTrack } from "./track-status";

const lesson = (id: string, more = {}): PlanLesson => ({
  id,
  title: id,
  minutes: 10,
  assumes: [],
  labs: [],
  missions: [],
  ...more,
});
const stages = ["one", "two", "three"].map((id) => [id, id, 20] as const);
const outline = {
  locale: "en",
  words: messages.en,
  lessons: [
    lesson("basics", { skippable: true }),
    lesson("queue", { labs: [{ id: "queue", title: "Queue", stages, breakIt: "Break it" }] }),
    lesson("etcd"),
    lesson("raft"),
  ],
} as const;
const at = (...keys: string[]) =>
  keys.map((key) => stepsOf(outline).findIndex((step) => step.key === key));
const plan: StudyPlan = {
  ...outline,
  path: [],
  tracks: {
    changed: {
      title: "Changed",
      steps: [at("lesson:queue"), at("lab:queue/two", "lab:queue/three"), at("lesson:etcd")],
      formerSteps: [at("lesson:queue", "lab:queue/one"), []],
    },
    other: { title: "Other", steps: [at("lesson:raft")] },
    skips: {
      title: "Skips",
      steps: [at("lesson:basics"), at("lesson:etcd"), at("break-it:queue")],
    },
  },
};
const having = (...keys: string[]) => keys.reduce(finish, newLearner);

it("counts the minutes of the stages that are left", () => {
  expect(
    computeTrackStatus(plan, having("lesson:queue", "lab:queue/two"), "changed"),
  ).toMatchObject({
    isFinished: false,
    steps: ["done", "open", "open"],
    firstLeft: { key: "lab:queue/three" },
    minutes: 60,
    minutesLeft: 30,
  });
});

it("keeps a track finished for a student who did a former version, and calls the rest new", () => {
  const status = computeTrackStatus(plan, having("lesson:queue", "lab:queue/one"), "changed");
  expect(status).toMatchObject({ isFinished: true, steps: ["done", "new", "new"] });
});

it("finishes a track without skipped basics or a withheld exercise, and calls neither done", () => {
  const learner = having("lesson:etcd");
  const evidence = { [breakItId("queue")]: [createRefusal()] };
  expect(computeTrackStatus(plan, learner, "skips").isFinished).toBe(false);
  expect(computeTrackStatus(plan, { ...learner, evidence }, "skips")).toMatchObject({
    isFinished: true,
    steps: ["skipped", "done", "withheld"],
  });
});

it("starts a track at its first step that is not done, wherever the reader worked last", () => {
  const learner = having("lab:queue/two");
  expect(findStepToOpen(plan, learner, "changed")?.key).toBe("lesson:queue");
});

describe("the suggested track", () => {
  it("is the one of which the reader has done the most", () => {
    expect(suggestTrack(plan, newLearner, "changed")).toBe("other");
    expect(suggestTrack(plan, having("lesson:etcd"), "changed")).toBe("skips");
  });

  it("is never a finished one, even if that has new steps", () => {
    const learner = having("lesson:queue", "lab:queue/one", "lesson:raft");
    expect(suggestTrack(plan, learner, "other")).toBe("skips");
    expect(suggestTrack(plan, learner, "skips")).toBeUndefined();
  });
});
