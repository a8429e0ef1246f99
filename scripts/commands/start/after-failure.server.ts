/**
 * Runs in a release that did not start. If it was killed or crashed after migrating the database, the
 * release that the argument names is still serving from that database, and must be able to start again.
 */
import { environment, projectRoot } from "@/lib/config";
import { handOverMigrations } from "@/lib/db/applied-migrations";

const applied = await handOverMigrations(projectRoot(), process.argv[2]!, environment().database);
for (const name of applied) console.log(`  The database keeps the new migration ${name}.`);
