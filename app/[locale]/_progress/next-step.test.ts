import { describe, expect, it } from "vitest";
import type { Course, CourseLesson } from "@/lib/content";
import type { OpenWork } from "@/lib/contract/classwork";
import { passesOf } from "@/lib/contract/testing";
import { stepKey } from "@/lib/contract/track";
import { stepsAfterLesson } from "./after-lesson";
import { withCompleted, nextOwnStep, nextStep, type Learner } from "./next-step";
import { nextAction } from "./on-track";
import { stepLink } from "./step-link";
import { studyPlan } from "./study-plan";
import { finish, follow, newLearner } from "./testing";

/** Its lab has the same id, and stages of 20 minutes. */
function lesson(id: string, stages: number, more: Partial<CourseLesson> = {}): CourseLesson {
  const lab = {
    id,
    title: id,
    summary: "",
    minutes: 20 * stages,
    points: 1,
    assumes: [id],
    hasOpening: id === "loop",
    stages: Array.from({ length: stages }, (_, n) => ({
      id: `${n + 1}`,
      name: `Stage ${n + 1}`,
      minutes: 20,
    })),
  };
  const facts = { status: "ready", summary: "", minutes: 10, questions: 0 } as const;
  return {
    id,
    title: id,
    ...facts,
    assumes: [],
    labs: stages > 0 ? [lab] : [],
    missions: [],
    ...more,
  };
}
const mission = (id: string, needsCode = false) =>
  ({ id, title: id, summary: "", minutes: 5, difficulty: "easy", needsCode }) as const;
const courseOf = (lessons: CourseLesson[], more: Partial<Course> = {}): Course => ({
  modules: [{ id: "all", number: 1, title: "All", summary: "", lessons }],
  tracks: [],
  ...more,
});
const walk = (course: Course) =>
  follow(studyPlan(course, "en"))
    .map(({ key }) => key)
    .join(" ");

describe("the path of a course", () => {
  it("puts missions between the stages of a lab, and one that shows its source after it", () => {
    const store = lesson("store", 4, { missions: [mission("bug", true), mission("full")] });
    expect(walk(courseOf([store, lesson("raft", 1)]))).toBe(
      "lesson:store lab:store/1 lab:store/2 mission:full lab:store/3 lab:store/4 mission:bug lesson:raft lab:raft/1",
    );
  });

  it("reaches unlisted lessons, moves assumed ones ahead, and leaves out optional and planned ones", () => {
    const lessons = [
      lesson("a", 0),
      lesson("extra", 1, { optional: true }),
      lesson("b", 0),
      lesson("added", 0),
      lesson("c", 0, { assumes: ["a", "extra"] }),
      lesson("later", 0, { status: "planned" }),
    ];
    const order = ["c", "b", "a"].map((id) => ({ kind: "lesson", id }) as const);
    expect(walk(courseOf(lessons, { path: { start: [], order } }))).toBe(
      "lesson:a lesson:c lesson:b lesson:added",
    );
  });

  it("has a lab once if two lessons list it, and survives lessons that assume each other", () => {
    const first = lesson("a", 1, { assumes: ["b"] });
    expect(walk(courseOf([first, lesson("b", 0, { assumes: ["a"], labs: first.labs })]))).toBe(
      "lesson:b lab:a/1 lesson:a",
    );
  });
});

describe("the next step", () => {
  const start = [
    { kind: "lesson", id: "loop" },
    { kind: "lab", id: "loop", stages: [{ id: "1" }] },
    { kind: "lesson", id: "basics" },
    { kind: "lab", id: "loop", stages: [{ id: "2" }, { id: "3" }] },
    { kind: "mission", id: "deploy" },
  ] as const;
  const steps = ["basics", "raft"].map(
    (id) => ({ kind: "lesson", id, title: id, href: "", minutes: 10 }) as const,
  );
  const lessons = [
    lesson("loop", 4, { missions: [mission("deploy")] }),
    lesson("basics", 0, { skippable: true }),
    lesson("store", 2, { assumes: ["loop"] }),
    lesson("raft", 2, { assumes: ["store"], missions: [mission("split")] }),
    lesson("last", 0, { assumes: ["store"] }),
  ];
  const tracks = [{ id: "short", title: "", audience: "", minutes: 20, needsCode: false, steps }];
  const plan = studyPlan(courseOf(lessons, { path: { start, order: [] }, tracks }), "en");
  const having = (keys: string, more: Partial<Learner> = {}): Learner => ({
    ...keys.split(" ").filter(Boolean).reduce(finish, newLearner),
    ...more,
  });

  describe("of a class's student", () => {
    const assign = (kind: OpenWork["kind"], id: string, isDue = true): OpenWork => ({
      assignment: id,
      kind,
      id,
      title: { en: id, zh: id },
      path: `/assigned/${id}`,
      isDue,
    });
    const work = [assign("lab", "raft", false), assign("break-it", "raft"), assign("lab", "store")];
    const classwork = { work, locked: ["break-it:raft", "mission:deploy"], labs: {} };

    it.each([
      ["is the unread lesson of the first work that counts and opens", "", "/en/learn/store"],
      ["is the lab after its lesson", "lesson:store", "/en/assigned/store"],
      ["stays in a lab that they have begun", "lab:store/1", "/en/assigned/store"],
    ])("%s", (_name, done, href) => {
      expect(nextStep(plan, having(done, { classwork }))?.href).toBe(href);
    });

    it("has their track beside it, and comes before the track's ending", () => {
      const learner = having("", { classwork, track: "short" });
      expect(nextAction(plan, learner)?.other?.href).toBe("/en/learn/basics");
      const cards = stepsAfterLesson(plan, learner, "store");
      expect(cards.map(({ href }) => href)).toEqual(["/en/assigned/store", "/en/learn/basics"]);

      const finished = having("lesson:basics lesson:raft", { classwork, track: "short" });
      expect(nextAction(plan, finished)?.href).toBe("/en/learn/store");
    });

    it("passes over an assigned lesson as soon as it is read", () => {
      const reading = {
        work: [assign("lesson", "last"), assign("exam", "final")],
        locked: [],
        labs: {},
      };
      const [next] = stepsAfterLesson(plan, having("", { classwork: reading }), "last");
      expect(stepLink(plan, next)).toEqual({ label: "Exam: final", href: "/en/assigned/final" });
    });

    it("is their own when nothing is due, but never a page that refuses them", () => {
      const done = "lesson:loop lab:loop/1 lesson:basics lab:loop/2 lab:loop/3";
      const free = having(done, { classwork: { work: [], locked: [], labs: {} } });
      expect(nextStep(plan, free)?.key).toBe("mission:deploy");
      const refused = having(done, { classwork: { ...classwork, work: [] } });
      expect(nextStep(plan, refused)?.key).toBe("lab:loop/4");
    });
  });

  it.each([
    ["is the lesson below the opening", "lab:loop/1", "lesson:loop"],
    ["is a break in the lab", "lab:loop/1 lesson:loop", "lesson:basics"],
    ["stays in the lab after a declined break", "lesson:loop lab:loop/1 lab:loop/2", "lab:loop/3"],
    [
      "offers that break again later",
      "lesson:loop lab:loop/1 lab:loop/2 lab:loop/3",
      "lesson:basics",
    ],
    ["goes on from a lesson that was jumped to", "lesson:raft", "lab:raft/1"],
    ["goes on in a lab that was jumped to", "lab:raft/1", "lab:raft/2"],
    ["is the lesson of a mission that was jumped to", "mission:split", "lesson:raft"],
    [
      "returns when the rest assumes a skipped lesson",
      "lesson:raft lab:raft/1 lab:raft/2 mission:split",
      "lesson:loop",
    ],
    [
      "is not a lesson on basics after a later mission",
      "mission:deploy lesson:loop lab:loop/1",
      "lab:loop/2",
    ],
  ])("%s", (_name, done, expected) => {
    expect(nextOwnStep(plan, having(done))?.key).toBe(expected);
  });

  it("leads past the opening once that is done", () => {
    expect(nextOwnStep(plan, having(""))?.href).toBe("/en/learn/loop");
    expect(nextOwnStep(plan, having("lab:loop/1"))?.href).toBe("/en/learn/loop#lesson-text");
  });

  it("does not call a lesson the next one if the reader has come from it", () => {
    const step = nextOwnStep(plan, having("lab:loop/1"));
    expect(stepLink(plan, step)?.label).toBe("Finish reading: loop");
  });

  it("stays with an unfinished stage until something else is finished", () => {
    const atWork = having("lesson:loop", { lab: "store", editedAt: 1.5 });
    expect(nextOwnStep(plan, atWork)?.key).toBe("lab:store/1");
    expect(nextOwnStep(plan, finish(atWork, "lab:loop/1"))?.key).toBe("lesson:basics");
    expect(nextOwnStep(plan, withCompleted(atWork, "lesson", "raft"))?.key).toBe("lab:raft/1");
  });

  it("counts a passed lab's stages as done, and comes back last to its unmarked lesson", () => {
    const keys = follow(plan, having("", { evidence: passesOf({ verified: ["store"] }) })).map(
      ({ key }) => key,
    );
    expect(keys.filter((key) => key.includes("store"))).toEqual([stepKey("lesson", "store")]);
    expect(keys.at(-1)).toBe("lesson:store");
  });

  it("follows the chosen track, and the whole course after it", () => {
    const keys = follow(plan, having("", { track: "short" })).map(({ key }) => key);
    expect(keys.slice(0, 3)).toEqual(["lesson:basics", "lesson:raft", "lab:raft/1"]);
    expect(nextOwnStep(plan, having("", { track: "removed" }))?.key).toBe("lesson:loop");
  });

  it("suggests an optional lesson only on a track that lists it", () => {
    const listed = [lesson("intro", 0), lesson("basics", 0, { optional: true }), lesson("raft", 0)];
    const withOptional = studyPlan(courseOf(listed, { tracks }), "en");
    expect(nextOwnStep(withOptional, having("", { track: "short" }))?.key).toBe("lesson:basics");
    expect(follow(withOptional).map(({ id }) => id)).toEqual(["intro", "raft"]);
  });

  it("does not wait for a lesson on basics that is no longer suggested", () => {
    const listed = [
      lesson("intro", 0),
      lesson("basics", 0, { skippable: true }),
      lesson("tour", 0, { assumes: ["intro"] }),
      lesson("last", 0, { missions: [mission("first")] }),
    ];
    const start = [
      { kind: "lesson", id: "intro" },
      { kind: "lesson", id: "basics" },
      { kind: "mission", id: "first" },
    ] as const;
    const short = studyPlan(courseOf(listed, { path: { start, order: [] } }), "en");
    expect(nextOwnStep(short, having("lesson:tour lesson:intro"))?.key).toBe("mission:first");
  });

  it("can be limited to one kind", () => {
    expect(nextOwnStep(plan, having(""), "mission")?.key).toBe("mission:deploy");
    expect(nextOwnStep(plan, having("lesson:loop"), "lesson")?.key).toBe("lesson:basics");
  });
});

describe("the end of a lesson", () => {
  const lessons = [
    lesson("first", 0),
    lesson("store", 2),
    lesson("deep", 0, { assumes: ["first"] }),
    lesson("last", 0, { assumes: ["first"] }),
  ];
  const steps = [
    { kind: "lesson", id: "store" },
    { kind: "lesson", id: "last" },
  ];
  const course = courseOf(lessons, { tracks: [{ id: "short", title: "Short", steps } as never] });
  const after = (id: string, learner = newLearner) =>
    stepsAfterLesson(studyPlan(course, "en"), learner, id).map(({ key }) => key);

  it("offers one exercise and one lesson", () => {
    expect(after("store")).toEqual(["lab:store/1", "lesson:deep"]);
  });

  it("leads a new reader on, and back to the start only from the last lesson", () => {
    expect(after("deep")).toEqual(["lesson:last"]);
    expect(after("last")).toEqual(["lesson:first"]);
  });

  it("leads from an optional lesson to the one that follows it in the contents", () => {
    const steps = stepsAfterLesson(studyPlan(course, "en"), newLearner, "optional", "deep");
    expect(steps.map(({ key }) => key)).toEqual(["lesson:deep"]);
  });

  it("puts a track's next step first", () => {
    const onTrack = { ...newLearner, track: "short" };
    expect(after("store", onTrack)).toEqual(["lesson:last", "lab:store/1"]);
  });
});
