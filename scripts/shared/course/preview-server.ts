/**
 * The prebuilt site, reading the content's files instead of compiled content. preview.ts starts it
 * for a course's workspace, and `dev --content` for a checkout. Both set NODE_ENV to "production",
 * because React reads it while the imports below load.
 */
import { processState } from "@/lib/config/process-state";
import { diskFiles } from "@/lib/content/files/files";
import { projectRoot } from "@/lib/content/files/root";
import { WatchedContent } from "@/lib/content/files/watch";
import { readLanguages } from "@/lib/content/course/languages";
import { openWatched } from "@/lib/content/store/live";
import { tellHost } from "@/lib/server/process";
import { importFromServer } from "../../launcher/load.mjs";
import { course } from "../../build-tools/project";
import { savedResults } from "../../build-tools/saved-content";
import { localAddress } from "../local-address";

const content = new WatchedContent(projectRoot(), { findsEdits: !course });
process.on("message", (message) => {
  if (message === "refresh") content.announce();
});

const store = openWatched(content, savedResults(projectRoot()));
processState.watchedContent = content;
processState.preview = {
  store: Promise.resolve(store),
  languages: () => readLanguages(diskFiles(projectRoot())),
};
// Further web processes would not have the object above.
process.env.WEB_PROCESSES = "1";
process.env.GRADER_SIZE ||= "1";
await importFromServer("serve.mjs");
const { HOST = "", PORT = "" } = process.env;
tellHost(
  `The preview is ready: ${localAddress(HOST, PORT)}\n  (open pages follow your edits; stop it with Ctrl+C)`,
);
// The course is read while the author opens a browser. If that fails, the first page says why.
store.missions().catch(() => {});
