import { expect, it } from "vitest";
import { CourseText } from "./course-entry";

it.each([
  "  - node # last",
  "- id: a\n  summary: |\n    Text",
  "- id: a\n  title: { en: A }\n  lessons:\n    - { id: b }",
])("adds a module after %j, and changes no other line", (last) => {
  const before = `modules:\n${last}\n`;
  const after = "tracks: [{ id: weekend }]\n";
  const course = new CourseText(before + after);
  course.addLesson("limits", "extras");

  expect(course.moduleOf("limits")).toBe("extras");
  expect(course.toString().slice(0, before.length)).toBe(before);
  expect(course.toString().slice(-after.length)).toBe(after);
});
