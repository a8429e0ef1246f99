/**
 * A release is a folder with all that a site runs and serves. One file names the published release,
 * and every running site follows that file. In all functions, `releases` is the folder of releases.
 */
import { accessSync, constants, existsSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { messageOf } from "@/lib/contract/message-of";
import { writeFileAtomic } from "@/lib/files";
import { stopSignal } from "../../launcher/children.mjs";
import { say } from "../../launcher/output.mjs";
import { findPublished, pointerIn } from "../../launcher/site-folder.mjs";
import { forgetEnded, listRunning, register } from "./activities";

const pollMs = 250;

/** Creates the folder of releases. False if this user cannot write there. */
export function prepareReleases(releases: string): boolean {
  try {
    if (!existsSync(releases)) mkdirSync(releases);
    accessSync(releases, constants.W_OK);
  } catch {
    return false;
  }
  // The folder may be in a course's own repository.
  writeFileAtomic(path.join(releases, ".gitignore"), "*\n");
  return true;
}

/** Names the folder for a new release. */
export function newRelease(releases: string): string {
  return path.join(releases, `release-${Date.now()}`);
}

/** The folders of all releases, also those that a killed command left unfinished. */
export function listReleases(releases: string): string[] {
  const names = existsSync(releases) ? readdirSync(releases) : [];
  return names
    .filter((name) => name.startsWith("release-"))
    .map((name) => path.join(releases, name));
}

/** The release of each running site. One site may be served on several ports. */
export function listServedReleases(releases: string): string[] {
  return listRunning(releases, "site").map((name) => path.join(releases, name));
}

export function publish(release: string): void {
  writeFileAtomic(pointerIn(path.dirname(release)), path.basename(release));
}

/** Resolves to true once every running site serves the release, and to false if one could not start it. */
export async function waitUntilServed(release: string): Promise<boolean> {
  const releases = path.dirname(release);

  while (findPublished(releases) === release) {
    if (listServedReleases(releases).every((each) => each === release)) return true;
    await setTimeout(pollMs);
  }
  return false;
}

/**
 * Switches a site to each release that is published. If one does not start, the served one is published again.
 * @param switchTo resolves to whether the release started
 */
export async function followPublished(
  first: string,
  switchTo: (release: string, served: string) => Promise<boolean>,
): Promise<void> {
  const releases = path.dirname(first);
  const failed = new Set<string>();
  let served = first;
  let recorded: string | undefined;
  let lastProblem: string | undefined;

  async function follow(): Promise<void> {
    if (recorded !== served) register(releases, "site", path.basename(served));
    recorded = served;

    const published = findPublished(releases);
    if (!published || published === served || failed.has(published)) return;
    if (await switchTo(published, served)) {
      served = published;
    } else if (!stopSignal()) {
      failed.add(published);
      if (findPublished(releases) === published) publish(served);
    }
  }

  while (!stopSignal()) {
    // A site must serve on a full disk, and follows again once there is room.
    await follow().catch((error: unknown) => {
      const { code = messageOf(error) } = error as NodeJS.ErrnoException;
      if (code !== lastProblem)
        say(`! This site cannot follow updates for now. ${messageOf(error)}`);
      lastProblem = code;
    });
    await setTimeout(pollMs, undefined, { ref: false });
  }
}

/** Removes the releases that are neither published nor served. The caller must hold the lock. */
export function removeUnusedReleases(releases: string, candidates = listReleases(releases)): void {
  const used = [findPublished(releases), ...listServedReleases(releases)];

  for (const release of candidates)
    if (!used.includes(release)) rmSync(release, { recursive: true, force: true });
  forgetEnded(releases);
}
