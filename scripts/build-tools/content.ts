/**
 * Checks and compiles all content into build/content, so that the server needs no compiler. Exits 1, with a line an issue, when content is bad.
 * An argument names another folder to write to, such as a release.
 */
import path from "node:path";
import { reportInputs } from "@/lib/config/bundle.mjs";
import { isInCourse } from "@/lib/content/bundle/imports";
import { projectRoot } from "@/lib/content/files/root";
import { builtFolder, contentCheckFile } from "@/lib/content/files/built-files";
import { writeFileAtomic } from "@/lib/files";
import { wholeContent } from "./check-all-content";
import { noteDrafts } from "./note-drafts";
import { openContent } from "./saved-content";
import { exitOnErrors, replaceContent } from "./write-content";

const root = projectRoot();
const [target = root] = process.argv.slice(2);
const { files: disk, cache, results } = openContent(root);
const content = await wholeContent(disk);
const { issues, built } = content;
await exitOnErrors(issues);
noteDrafts(root);
await replaceContent(content, target);
results.removeUnused();
// The step still depends on the platform's code in the bundles that this run has reused.
const platformCode = cache.fileNames.filter((file) => !isInCourse(file));
reportInputs(root, platformCode);
// In CI, check-content need not repeat a check that has trusted no earlier one.
const check = { issues, isWhole: !results.hasReusedCheck };
writeFileAtomic(path.join(target, contentCheckFile), JSON.stringify(check));
console.log(`${built.size} files in ${builtFolder}`);
