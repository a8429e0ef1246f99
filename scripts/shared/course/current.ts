import path from "node:path";
import { typedPath } from "../typed-path";

export interface Course {
  readonly folder: string;
  /** The folder in which its files are combined with the platform's, and built. */
  readonly workspace: string;
}

/** Where a command runs if there is a course. `RECONCILE_ROOT` then names that folder. */
export type CourseUse =
  /** In the workspace, on top of the platform's build. */
  | "built"
  /** Like "built", but the package can also run it without a course. */
  | "optional"
  /** Like "optional", in the copy without drafts from which the course is published. */
  | "published"
  /** Like "built", and its changes to the author's files and labs are copied back. */
  | "edit-built"
  /** In the workspace without a build, and its changes are copied back. */
  | "edit-combined"
  /** In the course's own folder. */
  | "edit-own"
  /** Where it was started. It builds or serves the course by itself. */
  | "site";

/** The course that the command was typed in, or that COURSE_DIR names. */
export function currentCourse(): Course | undefined {
  const { COURSE_DIR, COURSE_WORKSPACE } = process.env;
  if (!COURSE_DIR) return undefined;
  const folder = typedPath(COURSE_DIR);
  return { folder, workspace: path.resolve(folder, COURSE_WORKSPACE || ".reconcile") };
}
