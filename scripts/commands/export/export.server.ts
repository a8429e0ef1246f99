/** The process that writes an export. main.ts starts its bundle in the server's folder, with the task as JSON. */
import { messageOf } from "@/lib/contract/message-of";
import { fail, say } from "../../launcher/output.mjs";
import { writeOutputFolder } from "./output-folder";
import { SavedRenders } from "./saved-renders";
import type { ExportTask } from "./settings";
import { writeSite } from "./write-site";

const task = JSON.parse(process.argv[2]!) as ExportTask;

try {
  const saved = new SavedRenders(task.savedFolder);
  const { pages, files, bytes, warnings } = await writeOutputFolder(task.folder, (target) =>
    writeSite(target, task, saved).finally(() => saved.refuseChanges()),
  );
  saved.removeUnused();

  for (const warning of warnings) say(`! ${warning}`);
  const size = `${files} files, ${(bytes / 1e6).toFixed(1)} MB`;
  console.log(
    `Exported ${pages} pages to ${task.folder}: ${size}, in ${Math.round(process.uptime())} s.`,
  );
  console.log(
    "Static files use no database, and have no accounts or verified passes. For those, run a server.",
  );
} catch (error) {
  fail(`The export failed. ${messageOf(error)}`);
}

// Next leaves timers running.
process.exit(0);
