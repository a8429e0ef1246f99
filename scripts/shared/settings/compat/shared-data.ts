/** Until release 1.5, a preview used the site's data, so `admin` and `backup` worked after `dev`. */
import { existsSync } from "node:fs";
import path from "node:path";
import { findDataFolders, separateData } from "../preview-data";

const hasDatabase = (folder: string): boolean => existsSync(path.join(folder, "reconcile.db"));

/** Selects the preview's data if the site has none. */
export function fallBackToPreviewData(): void {
  const { site, preview } = findDataFolders();
  if (process.env.DATABASE_URL || hasDatabase(site) || !hasDatabase(preview)) return;

  // Standard output may be a backup.
  console.error(`  No site has been started here, so this uses the preview's data in ${preview}.`);
  separateData();
}
