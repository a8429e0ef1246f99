import path from "node:path";
import { root } from "../../launcher/root.mjs";
import { hasOnlyPreviewsData } from "./compat/earlier-data";

/**
 * Gives the preview a database of its own. In the site's, its graders would take students'
 * submissions from the queue, and grade them with unpublished tests.
 *
 * @param home the folder in which a site keeps its releases
 */
export function separateData(home: string): void {
  const { env } = process;
  // The preview of a course with figures runs this command again, in its workspace.
  if (env.RECONCILE_PREVIEW_DATA) return;
  env.RECONCILE_PREVIEW_DATA = "1";

  const settingsFolder = env.RECONCILE_FOLDER ?? root;
  const siteData = path.resolve(settingsFolder, env.DATA_DIR || "data");
  // A checkout may still serve the built-in course from this data, while it previews another course.
  if (hasOnlyPreviewsData([home, settingsFolder], siteData)) return;

  env.DATA_DIR = path.join(siteData, "preview");
  // An empty value counts as absent, and keeps `.env` from filling it in.
  for (const name of ["DATABASE_URL", "BACKUP_DIR", "ROLE", "QUEUE"]) env[name] = "";
}
