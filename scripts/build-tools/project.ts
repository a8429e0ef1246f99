/** The folder that a command works on: the platform itself, or the workspace of a course (docs/own-course.md). */
import path from "node:path";
import { ownFilesRecord } from "@/lib/content/check/strictness";
import { diskFiles } from "@/lib/content/files/files";
import { readText } from "@/lib/files";
import type { Locale } from "@/lib/i18n/locales";
import { root as platform } from "../launcher/root.mjs";
import { findLabIds } from "@/lib/contract/lab-layout";

export const root = process.env.RECONCILE_ROOT ?? platform;

/** The parts of a workspace that the course's author wrote. */
export interface OwnParts {
  readonly files: readonly string[];
  readonly labs: readonly string[];
  readonly missions: readonly string[];
}

/** Undefined if the folder is not a workspace. */
export function readOwnParts(workspace: string): OwnParts | undefined {
  const record = readText(path.join(workspace, ownFilesRecord));
  if (record === undefined) return undefined;
  const files = JSON.parse(record) as string[];
  const ids = (pattern: RegExp) => files.flatMap((file) => pattern.exec(file)?.[1] ?? []);
  return {
    files,
    labs: findLabIds(files),
    missions: ids(/\/missions\/([^/]+)\/mission\.yaml$/),
  };
}

/** Defined if the command works on a course. A workspace that runs its own copy of the scripts counts as a platform. */
export const course = root === platform ? undefined : readOwnParts(root);

/** Whether a lab is built here. A course takes the built-in labs from the platform's finished build. */
export const isOwnLab = (id: string): boolean => course?.labs.includes(id) ?? true;

/** The language of a course that has only one. */
export async function onlyLanguage(): Promise<Locale | undefined> {
  if (!course) return undefined;
  // The YAML parser would slow down the start of commands that have no course.
  const { readLanguages } = await import("@/lib/content/course/languages");
  const [first, second] = await readLanguages(diskFiles(root));
  return second ? undefined : first;
}

/** A file that tools.ts writes. */
export const toolFile = (name: string): string => path.join(platform, "build", "tools", name);
