/**
 * Lists the classes and drafts that the release in RECONCILE_ROOT would affect. `update` runs it.
 * It exits with 0 if there are none, with 3 if there are, and with 1 if it cannot tell.
 */
import { existsSync } from "node:fs";
import { listAffected } from "@/lib/classes/course/affected";
import { environment, projectRoot } from "@/lib/config";
import { sqliteFile } from "@/lib/db/adapter";
import { readWithCurrentSchema } from "@/lib/db/current-schema";
import { classSite } from "@/lib/site/classes";

try {
  const { database } = environment();
  if (database.provider === "sqlite" && !existsSync(sqliteFile(database))) {
    throw new Error(
      `There is no database at ${sqliteFile(database)}. Use the site's DATA_DIR or DATABASE_URL.`,
    );
  }
  const root = projectRoot();
  const affected = await readWithCurrentSchema(root, database, root, async (db) =>
    listAffected({ ...(await classSite()), db }),
  );
  if (affected.length === 0) console.log("The new version affects no assignment, exam or draft.");
  else {
    console.log("\nThe new version affects this work. Publishing it changes no score.\n");
    for (const { heading, lines } of affected)
      console.log(`  ${[heading, ...lines].join("\n    - ")}\n`);
    process.exitCode = 3;
  }
} catch (error) {
  const reason = error instanceof Error ? error.message : String(error);
  console.error(`\n  ✗ Could not check whom the new version affects. ${reason}\n`);
  process.exitCode = 1;
}
