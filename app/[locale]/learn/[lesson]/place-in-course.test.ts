import { expect, test } from "vitest";
import type { Course, CourseLesson } from "@/lib/content";
import { placeInCourse } from "./place-in-course";

const lesson = (id: string, status: "ready" | "planned" = "ready"): CourseLesson => ({
  id,
  title: id,
  status,
  summary: "",
  minutes: 0,
  questions: 0,
  assumes: [],
  missions: [],
  labs: [],
});
const course: Course = {
  tracks: [],
  modules: [
    {
      id: "one",
      number: 1,
      title: "One",
      summary: "",
      lessons: [lesson("a"), lesson("b", "planned")],
    },
    { id: "two", number: 2, title: "Two", summary: "", lessons: [lesson("c"), lesson("d")] },
  ],
};

test("a lesson is in its module", () => {
  expect(placeInCourse(course, "c").module).toEqual({ id: "two", number: 2, title: "Two" });
});

test("a lesson's follower can be opened, also in the next module", () => {
  expect(placeInCourse(course, "a").follower).toBe("c");
  expect(placeInCourse(course, "d").follower).toBeUndefined();
});

test("a lesson that the course does not have stands nowhere", () => {
  expect(placeInCourse(course, "x")).toEqual({
    module: null,
    assumes: [],
    isSkippable: false,
    isDraft: false,
    missions: [],
    labs: [],
  });
});
