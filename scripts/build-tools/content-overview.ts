/**
 * Builds the content that a site needs before it can serve: everything except the compiled texts of
 * lessons and labs. content.ts adds those later, and content-part.ts when a visitor is earlier.
 */
import { byPlace, distinctIssues } from "@/lib/content/issues/issue";
import { readOverview } from "@/lib/content/assemble/overview";
import { projectRoot } from "@/lib/content/files/root";
import { readProject } from "@/lib/content/read/project";
import { builtFile } from "@/lib/content/files/built-files";
import { openContent } from "./saved-content";
import { exitOnErrors, replaceContent } from "./write-content";

const { files } = openContent(projectRoot());
const project = await readProject(files);
const overview = await readOverview(files, project, true);
await exitOnErrors(distinctIssues(overview.issues).sort(byPlace));

const uncompiled = Object.fromEntries(
  project.languages.flatMap((locale) => [
    ...[...project.lessons.keys()].map((id) => [builtFile.lesson(id, locale), id] as const),
    ...[...project.known.labs].map((id) => [builtFile.labTexts(id, locale), id] as const),
  ]),
);
await replaceContent({
  ...overview,
  built: new Map([...overview.built, [builtFile.uncompiled, uncompiled]]),
});
