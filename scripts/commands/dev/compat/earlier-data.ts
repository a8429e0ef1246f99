/** Until release 1.5, a preview used the site's database. Somebody who has only ever previewed has their accounts there. */
import { existsSync } from "node:fs";
import path from "node:path";
import { releasesOf } from "../../../shared/site/releases";

/** Whether the data folder has a database, although no site has been started from any of `homes`. */
export function hasOnlyPreviewsData(homes: readonly string[], siteData: string): boolean {
  if (process.env.DATABASE_URL || homes.some((home) => existsSync(releasesOf(home)))) return false;
  if (existsSync(path.join(siteData, "preview"))) return false;

  return existsSync(path.join(siteData, "reconcile.db"));
}
