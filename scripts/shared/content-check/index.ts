/** Checks the texts of a course, for the commands `check` and `check-content`. */
import { existsSync, readFileSync } from "node:fs";
import { type ContentIssue, formatIssues } from "@/lib/content/issues/issue";
import type { ContentFiles } from "@/lib/content/files/files";
import { projectPath, projectRoot } from "@/lib/content/files/root";
import { isTextFile } from "@/lib/content/files/text-file";
import { course, isOwnLab } from "../../build-tools/project";
import { buildCluster, BuildFailed, ensureLabsBuilt, manifestOf } from "../built-labs";
import { findIssues } from "./find-issues";
import { openChecks, reuseCheck, type SavedChecks } from "./saved-checks";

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
  const checks = openChecks(projectRoot());
  const { languages, labsOfTracks } = await readCourse(checks);
  const labsFailure = await prepareTracks(labsOfTracks);
  const buildFailure = await prepareTours(checks.files, named);
  const found = await findIssues(checks, named, buildFailure ? [] : targets);
  const { files, unknown, skipped } = found;
  const issues = [...found.issues, ...(named.length > 0 ? [] : await checkDocs())];
  if (issues.length > 0) console.log(formatIssues(issues, languages));
  if (skipped)
    console.log(`Skipped: the optional replay of commands on a real API server: ${skipped}`);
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

  return {
    passed: files.filter((file) => !failed.has(file)).length,
    failed: failed.size,
    warnings: issues.filter(({ level }) => level === "warning").length,
    unknown,
  };
}

/** Reads the course's languages, and the labs that its tracks and its default path name. */
function readCourse(checks: SavedChecks) {
  return reuseCheck(checks, "course", async (files) => {
    const { readCourseList } = await import("@/lib/content/course/course-list");
    const { readLanguages } = await import("@/lib/content/course/languages");
    const { tracks = [], path } = (await readCourseList(files)).value ?? {};
    const steps = [...tracks.flatMap((track) => track.steps), ...(path?.start ?? [])];
    const labsOfTracks = [...new Set(steps.flatMap(({ lab }) => lab ?? []))];
    return { languages: await readLanguages(files), labsOfTracks, issues: [] };
  });
}

/** A tour runs on the built cluster. Returns the failure of that build, if any. */
async function prepareTours(
  files: ContentFiles,
  named: readonly string[],
): Promise<BuildFailed | undefined> {
  const isChecked = (file: string) =>
    isTextFile(file) && (named.length === 0 || named.some((id) => file.includes(`/${id}/`)));
  const texts = (await files.list("content")).filter(isChecked).map((file) => files.read(file));
  if (!(await Promise.all(texts)).some((text) => text?.includes("<Tour"))) return undefined;
  // A mistake in a mission can stop this build, and the check explains it better.
  return failureOf(buildCluster());
}

/** Tracks and the default path name stages, which only a built lab lists. Returns the failure of that build, if any. */
async function prepareTracks(labs: readonly string[]): Promise<BuildFailed | undefined> {
  // The built-in labs take long to build, so a checkout uses its last build of them.
  const needsBuild = (lab: string) => (course ? isOwnLab(lab) : !existsSync(manifestOf(lab)));
  return labs.some(needsBuild) ? failureOf(ensureLabsBuilt()) : undefined;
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

/** Only in a checkout of the platform: a course's workspace has no README. */
async function checkDocs(): Promise<ContentIssue[]> {
  const read = (file: string) => readFileSync(projectPath(file), "utf8");
  if (!existsSync(projectPath("README.md"))) return [];
  const { compareDocTranslation, translatedDocs } =
    await import("@/lib/content/check/doc-translations");
  return Object.entries(translatedDocs).flatMap(([file, translation]) =>
    compareDocTranslation(
      file,
      read(file),
      existsSync(projectPath(translation)) ? read(translation) : "",
    ),
  );
}
