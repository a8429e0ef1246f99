import { expect, it } from "vitest";
import { parse } from "yaml";
import { builtInModules } from "@/lib/content/schema/built-in";
import { expandId } from "@/lib/content/schema/entry";
import { CourseText } from "./course-entry";

const ids = Object.keys(builtInModules.orientation!);

it.each([
  "modules: [orientation]\n",
  "modules:\n  # Ours.\n  - orientation\n",
  `modules:\n  - id: orientation\n    lessons: [${ids.join(", ")}]\n`,
  `modules:\n  - id: orientation\n    lessons: [{ id: ${ids.join(" }, { id: ")} }]\n`,
  `modules:\n  - id: orientation\n    lessons:\n      - id: ${ids.slice(0, -1).join("\n      - ")}\n      - { id: dockershim }\n`,
  "builtIn: before\n",
])("adds a lesson and a lab to the built-in module in %j", (source) => {
  const withLesson = new CourseText(source);
  const withLab = new CourseText(source);
  withLesson.addLesson("mine", "orientation");
  withLab.addLab("mine", "dockershim", ["runtime-adapter"]);
  const lessonsIn = (course: CourseText): unknown => parse(course.toString()).modules[0].lessons;
  expect(lessonsIn(withLesson)).toEqual([...ids, "mine"].map((id) => ({ id })));
  expect(lessonsIn(withLab)).toEqual([
    ...ids.slice(0, -1).map((id) => ({ id })),
    { id: "dockershim", labs: ["runtime-adapter", "mine"] },
  ]);
});

it.each(["before", "after"])("keeps the order of the modules with builtIn: %s", (place) => {
  const course = new CourseText(
    `builtIn: ${place}\nmodules:\n  - id: own\n    lessons:\n      - id: ledger\n`,
  );
  course.addLab("mine", "etcd");
  const { modules } = parse(course.toString()) as { modules: (string | { id: string })[] };
  const builtIn = Object.keys(builtInModules);
  expect(modules.map((module) => expandId(module).id)).toEqual(
    place === "before" ? [...builtIn, "own"] : ["own", ...builtIn],
  );
});

it("keeps the comments on entries that it rewrites", () => {
  const course = new CourseText(
    "modules:\n  - capstone\n  # Week 2.\n  - orientation # Short.\n  - id: state\n    lessons:\n      - etcd # Long.\n",
  );
  course.addLesson("mine", "orientation");
  course.addLab("mine", "etcd");
  expect(course.toString().match(/#.*/g)).toEqual(["# Week 2.", "# Short.", "# Long."]);
  expect(parse(course.toString()).modules[2].lessons).toEqual([{ id: "etcd", labs: ["mine"] }]);
});
