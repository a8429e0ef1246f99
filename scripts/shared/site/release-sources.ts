/** Tells whether a folder still has the sources from which a release was built. */
import path from "node:path";
import { digest, readText } from "@/lib/files";
import { sourceDigests } from "../../build-tools/source-digests";
import { hasSources, installation, releaseRecord } from "../../launcher/root.mjs";
import type { Course } from "../course/current";
import { courseParts } from "../course/mirror";

const checkoutSources = [
  ...["app", "cluster", "content", "labs", "lib", "prisma", "public", "scripts"],
  ...["package.json", "package-lock.json", "instrumentation.ts", "next.config.mjs", "proxy.ts"],
];
/** The records of a package's build stand for its sources. */
const packageSources = ["package.json", "build/steps"];
/** Such as an editor's swap file. */
const hiddenFile = /(^|\/)\./;

export function digestSources(course: Course | undefined): string {
  const platformSources = hasSources(installation) ? checkoutSources : packageSources;

  return digest(
    sourceDigests(installation)(platformSources, hiddenFile),
    course ? sourceDigests(course.folder)(courseParts, hiddenFile) : "",
  );
}

export function hasSameSources(release: string, course: Course | undefined): boolean {
  try {
    return digestSources(course) === readText(path.join(release, releaseRecord));
  } catch {
    // The build could read every file.
    return false;
  }
}
