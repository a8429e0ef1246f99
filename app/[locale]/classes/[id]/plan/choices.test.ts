import { expect, it } from "vitest";
import { catalogOf, lab } from "@/lib/classes/testing";
import { labWith } from "@/lib/classes/testing/course";
import type { Course, CourseLesson } from "@/lib/content";
import type { TrackStep } from "@/lib/contract/track";
import { planModules, planTrack } from "./choices";

it("offers a track's lessons, stages and missions in its order, with points for their minutes", () => {
  const step = (kind: TrackStep["kind"], id: string) => ({
    kind,
    id,
    title: id,
    href: "",
    minutes: 20,
  });
  const steps = [
    step("lesson", "intro"),
    {
      ...step("lab", "queue"),
      stages: [{ id: "two", number: 2, minutes: 15 }],
    },
    step("mission", "outage"),
  ];
  const track = { id: "short", title: "Short", audience: "", minutes: 60, steps, needsCode: true };
  expect(planTrack(track, catalogOf(lab), "en").lessons).toEqual([
    [
      { item: "lesson:intro", title: "intro", minutes: 20 },
      { item: "stage:queue:two", title: "Queue · stage 2", minutes: 15, points: 3 },
    ],
    [{ item: "mission:outage", title: "outage", minutes: 20, points: 4 }],
  ]);
});

it("makes a step's stages of one lab one assignment", () => {
  const stages = ["one", "two"].map((id, index) => ({ id, number: index + 1, minutes: 10 }));
  const step: TrackStep = { kind: "lab", id: "queue", title: "", href: "", minutes: 20, stages };
  const track = { id: "t", title: "", audience: "", minutes: 20, steps: [step], needsCode: true };
  expect(planTrack(track, catalogOf(labWith(["one", "two", "three"])), "en").lessons).toEqual([
    [{ item: "lab:queue:one,two", title: "Queue · stages 1–2", minutes: 20, points: 4 }],
  ]);
});

it("offers a track's exercise as an assignment of its own", () => {
  const step: TrackStep = { kind: "break-it", id: "queue", title: "Bug", href: "", minutes: 20 };
  const track = { id: "t", title: "", audience: "", minutes: 20, steps: [step], needsCode: true };
  const breakIt = { ...lab, id: "queue--break-it", points: 3 };
  expect(planTrack(track, catalogOf({ ...lab, breakIt }), "en").lessons).toEqual([
    [{ item: "break-it:queue", title: "Bug", minutes: 20, points: 4 }],
  ]);
});

it("leaves an optional lesson out of a module's plan", () => {
  const lesson = (id: string): CourseLesson => ({
    id,
    title: id,
    status: "ready",
    summary: "",
    minutes: 20,
    questions: 0,
    assumes: [],
    labs: [],
    missions: [],
  });
  const lessons = [{ ...lesson("primer"), optional: true }, lesson("intro")];
  const module = { id: "one", number: 1, title: "One", summary: "", lessons };
  const course: Course = { modules: [module], tracks: [] };
  expect(planModules(course, catalogOf(lab))[0]?.lessons).toEqual([
    [{ item: "lesson:intro", title: "intro", minutes: 20 }],
  ]);
});
