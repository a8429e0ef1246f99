/** Checks the features whose files or packages an image could lack. */
import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { gunzipSync } from "node:zlib";
import { writeFileAtomic } from "@/lib/files";
import { docker } from "./engine";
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

/** The students' commands can be downloaded. */
export async function expectStudentPackage(site: Site): Promise<void> {
  const response = await site.request("/reconcile-student.tgz");
  const archive = gunzipSync(await response.arrayBuffer());
  assert.ok(archive.includes("package/build/grader/child.mjs"), "The package has the grader");
}

/** The preview listens beyond its container's loopback address, so that its published port works. */
export async function expectPreview(course: Site): Promise<void> {
  await course.compose("up", "--detach", "preview");
  const deadline = Date.now() + 15 * 60_000;
  for (let log = ""; !log.includes("The preview is ready"); await setTimeout(1000)) {
    log = await course.compose("logs", "preview");
    const isRunning = (await course.compose("ps", "--quiet", "--status=running", "preview")).trim();
    const isStarting = isRunning && !log.includes("✗") && Date.now() < deadline;
    assert.ok(isStarting, `The preview did not start:\n${log}`);
  }

  const response = await fetch("http://127.0.0.1:3001/en/learn/durability");
  assert.equal(response.status, 200);
  await response.body?.cancel();
  await course.compose("rm", "--stop", "--force", "preview");
}

/** An image runs its own commands, although a mounted folder has a published release. */
export async function expectToIgnoreReleases(course: Site): Promise<void> {
  const releases = path.join(course.folder, ".releases");
  writeFileAtomic(path.join(releases, "published"), "release-1");
  writeFileAtomic(path.join(releases, "release-1/scripts/launcher/launch.mjs"), "process.exit(9);");

  const mounted = [`--volume=${releases}:/app/.releases`, "reconcile"];
  assert.match(await docker("run", "--rm", ...mounted, "node", "scripts/admin.mjs"), /Usage:/);
  assert.match(await course.compose("run", "--rm", "-T", "author", "admin", "--help"), /Usage:/);
  await assert.rejects(course.compose("run", "--rm", "-T", "author", "update"), /An image serves/);
  rmSync(releases, { recursive: true });
}
