import { describe, expect, it } from "vitest";
import { labsOf, missionsOf, readyLessons } from "@/lib/content";
import { stepKeysOf } from "@/lib/content/course/default-path";
import { placeInCourse } from "../learn/[lesson]/place-in-course";
import { stepsAfterLesson } from "./after-lesson";
import { stepsOf, type Step } from "./next-step";
import { studyPlan } from "./study-plan";
import { finish, follow, newLearner } from "./testing";
import { readBuiltInCourse } from "@/tests/helpers/built-in-course";

const course = await readBuiltInCourse();
const lessons = readyLessons(course)
  .filter(({ optional }) => !optional)
  .map((lesson) => ({ ...lesson, labs: lesson.labs.filter(({ isPractice }) => !isPractice) }));
const plan = studyPlan(course, "en");
const minutesOf = (steps: readonly Step[]) => steps.reduce((sum, { minutes }) => sum + minutes, 0);

/** The steps, cut wherever their kind changes. */
function runsOf(steps: readonly Step[]): Step[][] {
  const runs: Step[][] = [];
  for (const step of steps) {
    if (runs.at(-1)?.[0]?.kind === step.kind) runs.at(-1)?.push(step);
    else runs.push([step]);
  }
  return runs;
}

describe("following the next step through the built-in course", () => {
  const steps = follow(plan);
  const keys = steps.map(({ key }) => key);
  const at = (key: string) => keys.findIndex((each) => each === key || each.startsWith(`${key}/`));
  const tooLong = (some: readonly Step[], count: number, minutes: number) =>
    runsOf(some)
      // The path cannot interrupt a single lesson or stage.
      .filter((run) => run.length > count || (run.length > 1 && minutesOf(run) > minutes))
      .map((run) => run.map(({ key }) => key));

  it("reaches every lesson, stage and mission once, except for the labs that are practice in depth", () => {
    const all = lessons.flatMap(({ id, labs, missions }) => [
      `lesson:${id}`,
      ...labs.flatMap((lab) => lab.stages.map((stage) => `lab:${lab.id}/${stage.id}`)),
      ...missions.map((mission) => `mission:${mission.id}`),
    ]);
    expect(all.length).toBeGreaterThan(300);
    expect(labsOf(readyLessons(course)).filter(({ isPractice }) => isPractice)).toHaveLength(13);
    expect(keys.toSorted()).toEqual(all.toSorted());
  });

  it("reaches nothing before what it builds on", () => {
    // tests/tracks proves that the stages of the path's start need no others.
    const start = course.path!.start.flatMap((step) => stepKeysOf(step, lessons));
    const pairs = [
      ...lessons.flatMap(({ id, assumes }) =>
        assumes.map((need) => [`lesson:${need}`, `lesson:${id}`]),
      ),
      ...labsOf(lessons).flatMap(({ id, assumes, stages }) => [
        ...assumes.map((need) => [`lesson:${need}`, `lab:${id}`]),
        ...stages
          .slice(1)
          .map((stage, n) => [`lab:${id}/${stages[n]?.id}`, `lab:${id}/${stage.id}`])
          .filter(([before = "", key = ""]) => start.includes(before) || !start.includes(key)),
        ...labsOf(
          lessons.filter(
            (each) => assumes.includes(each.id) && !each.labs.some((lab) => lab.id === id),
          ),
        ).map((earlier) => [`lab:${earlier.id}/${earlier.stages.at(-1)?.id}`, `lab:${id}`]),
      ]),
    ];
    expect(pairs.filter(([first = "", second = ""]) => at(first) > at(second))).toEqual([]);
  });

  it("shows the whole system before any one component", () => {
    const before = steps
      .slice(0, at("lesson:kubectl-apply"))
      .filter(({ kind }) => kind === "lesson");
    expect(before.filter(({ id, lesson }) => id !== "why-kubernetes" && !lesson.skippable)).toEqual(
      [],
    );
  });

  it("changes the kind of step at least every 25 minutes in the first three hours", () => {
    const first = steps.filter((_step, index) => minutesOf(steps.slice(0, index)) < 180);
    expect(tooLong(first, 2, 25)).toEqual([]);
  });

  it("never has more than 10 steps or 140 minutes of one kind in a row", () => {
    expect(tooLong(steps, 10, 140)).toEqual([]);
  });

  it("leaves ZooKeeper and the community to the end", () => {
    const last = steps.filter(({ kind }) => kind === "lesson").slice(-4);
    expect(last.map(({ id }) => id)).toEqual([
      "zookeeper",
      "asking-questions",
      "contributing",
      "open-source-business",
    ]);
  });

  it("leaves Raft to the second half", () => {
    expect(minutesOf(steps.slice(0, at("lesson:raft-election")))).toBeGreaterThan(
      minutesOf(steps) / 2,
    );
  });
});

it.each(course.tracks)("follows the track $id in its order", ({ id, steps }) => {
  const followed = follow({ ...plan, path: [] }, { ...newLearner, track: id }).map(
    (step) => `${step.kind}:${step.id}`,
  );
  const listed = new Set(steps.map((step) => `${step.kind}:${step.id}`));
  expect([...new Set(followed)]).toEqual([...listed]);
});

it("needs no code on the on-call track, which does not open with an editor", () => {
  const steps = follow({ ...plan, path: [] }, { ...newLearner, track: "on-call" });
  const withCode = missionsOf(course).flatMap(({ id, needsCode }) => (needsCode ? [id] : []));
  expect(withCode.length).toBeGreaterThan(0);
  expect(steps.filter(({ kind, id }) => kind === "lab" || withCode.includes(id))).toEqual([]);
  expect(steps[0]).toMatchObject({ key: "lesson:kubectl-basics", lesson: { labs: [] } });
  expect(course.tracks.flatMap(({ id, needsCode }) => (needsCode ? [] : [id]))).toEqual([
    "on-call",
  ]);
});

it("leads a reader who begins with the basics of kubectl to a mission, and then to the first lesson", () => {
  const [first, second] = follow(plan, finish(newLearner, "lesson:kubectl-basics"));
  expect([first?.key, second?.key]).toEqual(["mission:deploy", "lesson:why-kubernetes"]);
});

it("says so when the next mission needs code", () => {
  const marked = stepsOf(plan).filter(({ name }) => name.endsWith("(needs code)"));
  expect(marked.map(({ id }) => id)).toEqual(
    missionsOf(course).flatMap(({ id, needsCode }) => (needsCode ? [id] : [])),
  );
});

describe("the end of a lesson", () => {
  const after = (lesson: string, learner: typeof newLearner) =>
    stepsAfterLesson(plan, learner, lesson, placeInCourse(course, lesson).follower);

  it("offers a newcomer the next lesson of the contents and no other lesson's exercise, also once it is read", () => {
    for (const [index, { id }] of lessons.slice(0, -1).entries()) {
      for (const learner of [newLearner, finish(newLearner, `lesson:${id}`)]) {
        const elsewhere = after(id, learner).filter((step) => step.lesson?.id !== id);
        expect(elsewhere.map(({ key }) => key)).toEqual([`lesson:${lessons[index + 1]?.id}`]);
      }
    }
  });

  it("keeps a reader with earlier progress on the path", () => {
    const steps = after("admission", finish(newLearner, "lesson:kubectl-basics"));
    expect(steps.find(({ kind }) => kind === "lesson")?.id).toBe("node-health");
  });
});
