import { existsSync, realpathSync } from "node:fs";
import path from "node:path";
import { readSettings } from "./settings";

/**
 * Finds the folder with the settings and data for a command that was typed in a course. That is the
 * checkout, if its `.env` names the course, and the course has no site of its own.
 */
export function findSiteFolder(course: string, checkout: string): string {
  const hasOwnSite = [".env", "data/reconcile.db"].some((name) =>
    existsSync(path.join(course, name)),
  );
  if (hasOwnSite) return course;

  const { COURSE_DIR } = readSettings(checkout, {}).values;
  const served = path.resolve(checkout, COURSE_DIR ?? "");
  const isServed = existsSync(served) && realpathSync(served) === realpathSync(course);
  return isServed ? checkout : course;
}
