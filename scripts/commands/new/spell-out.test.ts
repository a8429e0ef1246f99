import { expect, it } from "vitest";
import { parse } from "yaml";
import { CourseText } from "./course-entry";

it.each([
  "modules: [orientation]\n",
  "modules:\n  # Ours.\n  - orientation\n",
  "modules:\n  - id: orientation\n    lessons: [why-kubernetes, dockershim]\n",
])("adds a lesson and a lab to the built-in module in %j", (source) => {
  const [withLesson, withLab] = [new CourseText(source), new CourseText(source)];
  withLesson.addLesson("mine", "orientation");
  withLab.addLab("mine", "dockershim", ["runtime-adapter"]);
  const lessonsIn = (course: CourseText): unknown => parse(course.toString()).modules[0].lessons;
  expect(lessonsIn(withLesson)).toEqual([
    { id: "why-kubernetes" },
    { id: "dockershim" },
    { id: "mine" },
  ]);
  expect(lessonsIn(withLab)).toEqual([
    { id: "why-kubernetes" },
    { id: "dockershim", labs: ["runtime-adapter", "mine"] },
  ]);
});
