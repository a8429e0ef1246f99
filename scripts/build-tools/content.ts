/** Checks and compiles all content into build/content, so that the server needs no compiler. Exits 1, with a line an issue, when content is bad. */
import { writeFileSync } from "node:fs";
import { projectPath } from "@/lib/content/files/root";
import { builtFolder } from "@/lib/content/store/built-files";
import { wholeContent } from "./check-all-content";
import { exitOnErrors, replaceContent } from "./write-content";

const content = await wholeContent();
const { issues, files, built } = content;
await exitOnErrors(issues);
await replaceContent(content);
// For check-content.ts, which would find the same.
writeFileSync(projectPath("build", "content-check.json"), JSON.stringify({ issues, files }));
console.log(`${built.size} files in ${builtFolder}`);
