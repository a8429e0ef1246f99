import { existsSync, realpathSync } from "node:fs";
import path from "node:path";
import { say } from "../../launcher/output.mjs";
import { root } from "../../launcher/root.mjs";
import { readSettings } from "./settings";

/** The launcher assumes that a course's folder has its own site. */
export function chooseSiteFolder(): void {
  const { RECONCILE_FOLDER, COURSE_DIR, DATA_DIR, DATABASE_URL } = process.env;
  const isInCourse = RECONCILE_FOLDER !== undefined && RECONCILE_FOLDER === COURSE_DIR;
  if (isInCourse && !DATA_DIR && !DATABASE_URL)
    process.env.RECONCILE_FOLDER = findSiteFolder(RECONCILE_FOLDER, root);
}

/**
 * Finds the folder with the settings and data for a command that was typed in a course. That is the
 * checkout, if its `.env` names the course, and the course has no site of its own.
 */
export function findSiteFolder(course: string, checkout: string): string {
  if (!servesCourse(checkout, course)) return course;

  const ownFile = [".env", "data/reconcile.db"].find((name) => existsSync(path.join(course, name)));
  if (!ownFile) return checkout;

  // The process that started this one has already printed the warning.
  if (!process.env.RECONCILE_SETTINGS_CHECKED) {
    say(
      `! This course has its own ${ownFile}, so commands in its folder use its own accounts and settings. For the site that ${checkout} serves, run them there.`,
    );
  }
  return course;
}

function servesCourse(checkout: string, course: string): boolean {
  const { COURSE_DIR } = readSettings(checkout, {}).values;
  const served = path.resolve(checkout, COURSE_DIR ?? "");

  return existsSync(served) && realpathSync(served) === realpathSync(course);
}
