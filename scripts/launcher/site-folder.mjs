/** Finds the site that a command is for: its settings and data, and what it has published. */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import path from "node:path";
import { parseEnv } from "node:util";
import { say } from "./output.mjs";
import { root } from "./root.mjs";

/** The folder with the site's `.env` and data. */
export const siteFolder = () => process.env.RECONCILE_FOLDER ?? root;

/** scripts/reconcile.mjs assumes that a course's folder has its own site. */
export function chooseSiteFolder() {
  const { RECONCILE_FOLDER, COURSE_DIR, DATA_DIR, DATABASE_URL } = process.env;
  const isInCourse = RECONCILE_FOLDER !== undefined && RECONCILE_FOLDER === COURSE_DIR;
  if (isInCourse && !DATA_DIR && !DATABASE_URL)
    process.env.RECONCILE_FOLDER = findSiteFolder(RECONCILE_FOLDER, root);
}

/**
 * Finds the folder with the settings and data for a command that was typed in a course. That is the
 * checkout, if its `.env` names the course, and the course has no site of its own.
 * @param {string} course
 * @param {string} checkout
 */
export function findSiteFolder(course, checkout) {
  if (!namesCourse(checkout, course)) return course;

  const ownFile = [".env", "data/reconcile.db"].find((name) => existsSync(path.join(course, name)));
  if (!ownFile) return checkout;

  // The process that started this one has already printed the warning.
  if (!process.env.RECONCILE_SETTINGS_CHECKED) {
    say(
      `! This course has its own ${ownFile}, so commands in its folder are for a site of its own. For the site that ${checkout} serves, run them there.`,
    );
  }
  return course;
}

/**
 * The folder with the site's releases, which is beside its `.env`. One checkout can serve several
 * courses that only the shell names, so such a course keeps its releases itself.
 */
export function findReleases() {
  const { COURSE_DIR, INIT_CWD = "." } = process.env;
  const course = COURSE_DIR && path.resolve(INIT_CWD, COURSE_DIR);
  const isInSettings = !course || namesCourse(siteFolder(), course);
  return releasesIn(isInSettings ? siteFolder() : course);
}

/** @param {string} folder */
export const releasesIn = (folder) => path.join(folder, ".releases");

/**
 * The file that names the published release. Replacing it is what publishes.
 * @param {string} releases
 */
export const pointerIn = (releases) => path.join(releases, "published");

/**
 * @param {string} releases
 * @returns {string | undefined} the folder of the release that was last published
 */
export function findPublished(releases) {
  const name = readIfPossible(pointerIn(releases));
  const release = path.join(releases, name);
  return name && existsSync(release) ? release : undefined;
}

function namesCourse(folder, course) {
  const { COURSE_DIR } = parseEnv(readIfPossible(path.join(folder, ".env")));
  if (!COURSE_DIR) return false;

  const realPath = (file) => (existsSync(file) ? realpathSync(file) : file);
  return realPath(path.resolve(folder, COURSE_DIR)) === realPath(course);
}

/** Drops a byte order mark. The command itself reports a `.env` that cannot be read. */
function readIfPossible(file) {
  try {
    return new TextDecoder().decode(readFileSync(file));
  } catch {
    return "";
  }
}
