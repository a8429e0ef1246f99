import { appendFileSync, cpSync } from "node:fs";
import path from "node:path";
import { root } from "@/scripts/launcher/root.mjs";

/** The built-in course in its checkout, a course of one lesson, and that with all built-in ones. */
export const kinds = ["checkout", "small", "remix"] as const;
export type Kind = (typeof kinds)[number];

/** This lesson is longer than most, and has scenes, predictions and a terminal. */
const builtInLesson = "content/client-go/workqueue/en.mdx";

export interface Prepared {
  /** The course's folder, unless it is the built-in one. */
  readonly course?: string;
  /** The id of the lesson to edit, and its file. */
  readonly lesson: string;
  readonly file: string;
  /** The file of a component that the lesson imports. */
  readonly component?: string;
}

export function prepare(kind: Kind, folder: string, checkout: string = root): Prepared {
  if (kind === "checkout") return { lesson: "workqueue", file: path.join(checkout, builtInLesson) };
  const course = path.join(folder, "course");
  for (const part of ["content", "labs"]) {
    cpSync(path.join(checkout, "examples", "bank", part), path.join(course, part), {
      recursive: true,
    });
  }
  if (kind === "small") {
    const file = path.join(course, "content/storage/durability/en.mdx");
    return { course, lesson: "durability", file, component: path.join(file, "../power-cut.tsx") };
  }
  appendFileSync(path.join(course, "content/course.yaml"), "builtIn: before\n");
  cpSync(path.join(checkout, builtInLesson), path.join(course, builtInLesson));
  return { course, lesson: "workqueue", file: path.join(course, builtInLesson) };
}
