/** Checks the features whose files or packages an image could lack. */
import assert from "node:assert/strict";
import { gunzipSync } from "node:zlib";
import type { Site } from "./site";

/** Returns the URLs of the components' scripts and styles that a page names, and their text. */
async function fetchComponents(
  site: Site,
  page: string,
): Promise<{ urls: string[]; code: string }> {
  const urls = [...new Set(page.match(/\/_reconcile\/components\/[\w/-]+\.(?:js|css)/g))];
  const files = await Promise.all(urls.map((url) => site.text(url)));
  return { urls, code: files.join() };
}

/** The example course's component is rendered, and its script and styles are served. */
export async function expectOwnComponent(site: Site): Promise<void> {
  const page = await site.text("/en/learn/durability");
  assert.match(page, /<button>Cut the power</);
  const { urls, code } = await fetchComponents(site, page);
  assert.match(code, /PowerCut/);
  assert.ok(
    urls.some((url) => url.endsWith(".css")),
    "The page has the component's styles",
  );
}

/** Both imported notes are lessons, and the MDX note has kept its component. */
export async function expectImportedNotes(site: Site): Promise<void> {
  assert.match(await site.text("/en/learn/queues"), /A queue keeps its order/);
  const page = await site.text("/en/learn/counting");
  assert.match(page, /<button>Tally 41</);
  assert.match((await fetchComponents(site, page)).code, /"Tally "/);
}

/** The example course's Vitest lab has a page, and is graded. It needs a signed-in account. */
export async function expectVitestLab(site: Site): Promise<void> {
  assert.match(await site.text("/en/labs/split-bill"), /without losing a cent/);
  await site.expectToGrade("split-bill");
}

/** The students' commands can be downloaded. It needs a signed-in account. */
export async function expectStudentPackage(site: Site): Promise<void> {
  const response = await site.request("/api/student-package");
  const archive = gunzipSync(await response.arrayBuffer());
  assert.ok(archive.includes("package/build/grader/child.mjs"), "The package has the grader");
}
