/** Compiles the texts of one lesson and its labs, for a server whose build has not reached them (lib/content/store/read-built.ts). */
import { checkContent } from "@/lib/content/assemble/check-content";
import { projectPath, projectRoot } from "@/lib/content/files/root";
import { builtFile } from "@/lib/content/files/built-files";
import { readText } from "@/lib/files";
import { openContent } from "./saved-content";
import { addContent, exitOnErrors } from "./write-content";

// The list is gone if the build has just finished.
const uncompiled = JSON.parse(readText(projectPath(builtFile.uncompiled)) ?? "{}") as object;
// A visitor is waiting, so the trial rendering is left to content.ts.
const skipRendering = () => undefined;
const ids = process.argv.slice(2);
const { files } = openContent(projectRoot());
const { issues, built, images } = await checkContent(files, skipRendering, ids);
await exitOnErrors(issues);
// The other files, such as the course map, would cover only this part of the course.
await addContent({ built: new Map([...built].filter(([file]) => file in uncompiled)), images });
