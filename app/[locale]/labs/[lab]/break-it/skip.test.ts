import { expect, it } from "vitest";
import { readBuiltInCourse } from "@/tests/helpers/built-in-course";
import { studyPlan } from "../../../_progress/study-plan";
import { finish, newLearner } from "../../../_progress/testing";
import { findSkipTarget } from "./skip";

const plan = studyPlan(await readBuiltInCourse(), "en");

it("leads to the first later step that is left, or else to the summary", () => {
  const learner = finish({ ...newLearner, track: "operators" }, "mission:scaling-ignored");
  expect(findSkipTarget(plan, learner, 3)).toBe("/en/learn/etcd");
  expect(findSkipTarget(plan, learner, 11)).toBe("/en/tracks/operators/summary");
});
