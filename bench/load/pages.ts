/** The pages that the benchmark's students open, and the static files that a browser loads for each. */
import { readdirSync } from "node:fs";
import path from "node:path";
import { send } from "./http";
import type { Person } from "./people";

export const homePage = "/en";
export const lesson = "workqueue";
export const lessonPage = `/en/learn/${lesson}`;
export const labPage = (lab: string): string => `/en/labs/${lab}`;

/** A running site, as the students of one class see it. */
export interface ClassSite {
  readonly url: string;
  readonly classPage: string;
  /** The static files of each page. */
  readonly files: ReadonlyMap<string, readonly string[]>;
}

/** The files that the editor loads in English. */
const editorFiles = new Set([
  ...["monaco.js", "monaco.css", "monaco.worker.js", "codicon.ttf"],
  ...["type-checker.js", "standard-library.json"],
  // A checkout of 1.6 has these. Its folder also has those of other programming languages.
  ...["loader.js", "nls.messages-loader.js", "index.js", "editor.js", "editorWorkerHost.js"],
  ...["editor/editor.main.css", "editor/editor.main.js", "toggleHighContrast.js"],
  ...["monaco.contribution.js", "basic-languages/monaco.contribution.js"],
  ...["typescript.js", "tsMode.js", "workers.js", "assets/editor.worker.js", "assets/ts.worker.js"],
  ...["css.worker.js", "html.worker.js", "json.worker.js", "ts.worker.js"],
]);

/** Removes the hash from the name of one of the editor's files. */
export const withoutHash = (file: string): string => file.replace(/-[\w-]{8}\.js$/, ".js");

/**
 * Reads each page once, to learn the names of its files in the build of `checkout`. The few small
 * chunks that only a page's scripts name are left out.
 */
export async function readPages(
  { url, classPage }: Pick<ClassSite, "url" | "classPage">,
  checkout: string,
  { cookie }: Person,
  labs: readonly string[],
): Promise<ClassSite> {
  const files = new Map<string, string[]>();
  const labPages = labs.map(labPage);
  for (const page of [homePage, classPage, lessonPage, ...labPages]) {
    const { status, text } = await send(new URL(url), page, "GET", { cookie });
    if (status !== 200) throw new Error(`${page} was answered with ${status}.`);

    const ofWorkspace = labPages.includes(page) ? listWorkspaceFiles(text, checkout) : [];
    files.set(page, [...new Set([...listNextFiles(text), ...ofWorkspace])]);
  }
  return { url, classPage, files };
}

function listNextFiles(html: string): string[] {
  // Only old browsers load a script with `noModule`.
  return html.match(/\/_next\/static\/[^"\\]+(?=\\?")(?!" noModule)/g) ?? [];
}

/** Lists the files of the editor, the API's types, the sandbox and the lab's tests. */
function listWorkspaceFiles(html: string, checkout: string): string[] {
  const named = html.match(/\/(?:_reconcile\/(?:api|labs|sandbox)|sandbox)\/[\w./-]+/g) ?? [];
  // The lab's known mistakes are loaded after a failure.
  const mistakes = named
    .filter((file) => file.startsWith("/_reconcile/labs/"))
    .map((bundle) => bundle.replace(/\.js$/, ".mistakes.json"));

  const folder = /\/_reconcile\/monaco\/[\w./]+/.exec(html)?.[0];
  if (!folder) throw new Error("A lab's page does not name the editor's folder.");

  const all = readdirSync(path.join(checkout, "public", folder), {
    recursive: true,
    encoding: "utf8",
  });
  const ofEditor = all
    .map((file) => file.replaceAll(path.sep, "/"))
    .filter((file) => editorFiles.has(withoutHash(file)));
  return [...named, ...mistakes, ...ofEditor.map((file) => `${folder}/${file}`)];
}
