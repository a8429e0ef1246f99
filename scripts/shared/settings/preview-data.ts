import path from "node:path";
import { siteFolder } from "../../launcher/site-folder.mjs";

/**
 * The site's services, URL and keys. Settings that limit access, such as `REQUIRE_SIGN_IN`, are not
 * listed, because a preview would then publish a private course.
 */
const onlyForTheSite = [
  ...["DATABASE_URL", "ROLE", "QUEUE", "BACKUP_DIR"],
  ...["NEXTAUTH_URL", "TRUST_PROXY", "NEXTAUTH_SECRET", "GRADE_SECRET"],
  ...["GITHUB_ID", "GITHUB_SECRET", "OIDC_ISSUER", "OIDC_CLIENT_ID", "OIDC_CLIENT_SECRET"],
  ...["SMTP_URL", "MAIL_FROM"],
];

/**
 * Gives the preview a database and accounts of its own. In the site's database, its graders would
 * take students' submissions from the queue, and grade them with unpublished tests.
 */
export function separateData(): void {
  const { env } = process;
  // The preview of a course with figures runs this command again, in its workspace.
  if (env.RECONCILE_PREVIEW_DATA) return;
  env.RECONCILE_PREVIEW_DATA = "1";

  const dataDir = path.resolve(siteFolder(), env.DATA_DIR || "data", "preview");
  Object.assign(env, separateSettings(dataDir));
}

/** The settings of a server that must use nothing of the site's. */
export function separateSettings(dataDir: string): Record<string, string> {
  // An empty value counts as absent, and keeps `.env` from filling it in.
  const emptied = Object.fromEntries(onlyForTheSite.map((name) => [name, ""]));
  return { ...emptied, DATA_DIR: dataDir, BACKUP_SCHEDULE: "off" };
}
