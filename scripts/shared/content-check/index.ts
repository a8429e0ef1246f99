/** Checks the texts of a course, for the commands `check` and `check-content`. */
import { existsSync, readFileSync } from "node:fs";
import { compareDocTranslation, translatedDocs } from "@/lib/content/check/doc-translations";
import { type ContentIssue, formatIssues, hasErrors } from "@/lib/content/issues/issue";
import { contentCheckFile } from "@/lib/content/files/built-files";
import { diskFiles } from "@/lib/content/files/files";
import { projectPath, projectRoot } from "@/lib/content/files/root";
import { readCourseList } from "@/lib/content/course/course-list";
import { readLanguages } from "@/lib/content/course/languages";
import { isTextFile } from "@/lib/content/files/text-file";
import type { WholeContent } from "@/lib/content/assemble/check-content";
import { course, isOwnLab } from "../../build-tools/project";
import { outdatedSteps } from "../../build-tools/run-steps";
import { openContent } from "../../build-tools/saved-content";
import {
  buildCluster,
  BuildFailed,
  ensureLabsBuilt,
  projectSteps,
  readManifest,
} from "../built-labs";
import { addCourseIssues } from "./course-issues";
import { replayLessons } from "./replay/lessons";

type Checked = Pick<WholeContent, "issues" | "files">;

const disk = diskFiles(projectRoot());

export interface ContentResult {
  /** The numbers of files without and with errors. Warnings fail nothing. */
  readonly passed: number;
  readonly failed: number;
  readonly warnings: number;
  /** The named ids that have no texts. */
  readonly unknown: readonly string[];
}

/**
 * Prints a line for each issue.
 * @param named ids of lessons, labs and missions; the whole course if empty
 */
export async function checkTexts(
  named: readonly string[],
  replay?: "none" | "simulated",
): Promise<ContentResult> {
  const targets = replay && (replay === "none" ? [] : [replay]);
  const labsFailure = await prepareTracks();
  const buildFailure = await prepareTours(named);
  const content = await (named.length > 0 ? checkNamed(named) : checkAll());
  const { files } = content;
  const ownFiles = files.filter((file) => course?.files.includes(file) ?? true);
  const replayed = await replayLessons(disk, ownFiles, buildFailure ? [] : targets);
  const saved = openContent(projectRoot()).files;
  const textIssues = await addCourseIssues(saved, content.issues, named);
  const issues = [...textIssues, ...replayed.issues, ...(named.length > 0 ? [] : checkDocs())];
  if (issues.length > 0) console.log(formatIssues(issues, await readLanguages(disk)));
  if (replayed.skipped) {
    console.log(
      `Skipped: the optional replay of commands on a real API server: ${replayed.skipped}`,
    );
  }
  const failed = new Set(
    issues.filter((issue) => issue.level === "error").map((issue) => issue.file),
  );
  if (labsFailure) {
    console.error(`The tracks need the labs, which could not be built:\n${labsFailure.output}`);
    failed.add("labs");
  }
  if (buildFailure) {
    console.error(`The tours need the cluster, which could not be built:\n${buildFailure.output}`);
    failed.add("cluster");
  }

  const unknown = named.filter((id) => !files.some((file) => file.includes(`/${id}/`)));
  return {
    passed: files.filter((file) => !failed.has(file)).length,
    failed: failed.size,
    warnings: issues.filter(({ level }) => level === "warning").length,
    // A course.yaml that cannot be read has no lessons, and that is what to report.
    unknown: hasErrors(content.issues) ? [] : unknown,
  };
}

/** A tour runs on the built cluster. Returns the failure of that build, if any. */
async function prepareTours(named: readonly string[]): Promise<BuildFailed | undefined> {
  const isChecked = (file: string) =>
    isTextFile(file) && (named.length === 0 || named.some((id) => file.includes(`/${id}/`)));
  const texts = (await disk.list("content")).filter(isChecked).map((file) => disk.read(file));
  if (!(await Promise.all(texts)).some((text) => text?.includes("<Tour"))) return undefined;
  // A mistake in a mission can stop this build, and the check explains it better.
  return failureOf(buildCluster());
}

/** Tracks and the default path name stages, which only a built lab lists. Returns the failure of that build, if any. */
async function prepareTracks(): Promise<BuildFailed | undefined> {
  const { tracks = [], path } = (await readCourseList(disk)).value ?? {};
  const steps = [...tracks.flatMap((track) => track.steps), ...(path?.start ?? [])];
  // The built-in labs take long to build, so a checkout uses its last build of them.
  const needsBuild = (lab: string) => (course ? isOwnLab(lab) : !readManifest(lab));
  return steps.some(({ lab }) => lab && needsBuild(lab)) ? failureOf(ensureLabsBuilt()) : undefined;
}

async function failureOf(build: Promise<void>): Promise<BuildFailed | undefined> {
  try {
    await build;
    return undefined;
  } catch (error) {
    if (error instanceof BuildFailed) return error;
    throw error;
  }
}

async function checkNamed(named: readonly string[]): Promise<WholeContent> {
  const { partOfContent } = await import("../../build-tools/check-all-content");
  return partOfContent(named);
}

/** Only in a checkout of the platform: a course's workspace has no README. */
function checkDocs(): ContentIssue[] {
  const read = (file: string) => readFileSync(projectPath(file), "utf8");
  if (!existsSync(projectPath("README.md"))) return [];
  return Object.entries(translatedDocs).flatMap(([file, translation]) =>
    compareDocTranslation(
      file,
      read(file),
      existsSync(projectPath(translation)) ? read(translation) : "",
    ),
  );
}

/**
 * Checks all content. If an up-to-date build has made the same check without reusing saved results,
 * its result is returned.
 */
async function checkAll(): Promise<Checked> {
  if (outdatedSteps(projectRoot(), projectSteps("lessons")).length === 0) {
    const record = readFileSync(projectPath(contentCheckFile), "utf8");
    const buildResult = JSON.parse(record) as Checked & { readonly isWhole?: boolean };
    if (buildResult.isWhole) return buildResult;
  }
  const { wholeContent } = await import("../../build-tools/check-all-content");
  return wholeContent();
}
