import { expect, it } from "vitest";
import { lessonOfMission, missionsOf } from "@/lib/content";
import { nextStep } from "../../_progress/next-step";
import { studyPlan } from "../../_progress/study-plan";
import { finish, newLearner } from "../../_progress/testing";
import { anotherMission, fittingMissions } from "./after-mission";
import { readBuiltInCourse } from "@/tests/helpers/built-in-course";

const course = await readBuiltInCourse();
const missions = missionsOf(course);

it.each([
  ["deploy", "easy"],
  ["locked-out", "hard"],
])("offers a newcomer who has solved %s another %s mission", (id, difficulty) => {
  const learner = finish(newLearner, `mission:${id}`);
  const plan = studyPlan(course, "en");
  const offered =
    anotherMission(plan, learner, fittingMissions(missions, id)) ?? nextStep(plan, learner);
  expect(missions.find((one) => one.id === offered?.id)?.difficulty).toBe(difficulty);
});

it("gives a mission at the start of the path a lesson that comes before it", () => {
  const lessons = ["deploy", "bad-release", "pod-vanishes", "on-call", "locked-out"].map((id) =>
    lessonOfMission(course, id),
  );
  expect(lessons).toEqual([
    "kubectl-basics",
    "rolling-update",
    "why-kubernetes",
    "capstone",
    "flow-control",
  ]);
});
