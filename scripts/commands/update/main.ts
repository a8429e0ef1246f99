/** `npm run update`: builds the checkout or the course beside the running site, then switches to them. */
import { rmSync } from "node:fs";
import { constants, getPriority, setPriority } from "node:os";
import { serverFolder } from "../../launcher/load.mjs";
import { fail, say } from "../../launcher/output.mjs";
import { root, startCommand } from "../../launcher/root.mjs";
import { currentCourse } from "../../shared/course/current";
import { finished, startNode } from "../../launcher/children.mjs";
import { releaseCourse } from "../../shared/course/run";
import {
  isRunning,
  keepOldAssets,
  listServedReleases,
  newRelease,
  offerRelease,
  readSiteFolder,
  register,
  removeOtherReleases,
} from "../../shared/site/releases";
import { confirm } from "../../shared/confirm";
import { waitForStartBuild } from "../../shared/site/build";
import { buildCheckout } from "./checkout";
import { guessServedFolders } from "./compat/served-folders";

export default async function main({ dryRun: isDryRun = false, yes = false }): Promise<void> {
  const mayAsk = process.stdin.isTTY && process.stdout.isTTY && !yes;
  const course = currentCourse();
  const home = course?.workspace ?? root;
  if (!isRunning(home, "site"))
    fail(`No site is running from here. Run ${startCommand}: it builds what has changed.`);
  if (isRunning(home, "update")) fail("Another update is running. Wait for it to finish.");
  register(home, "update");
  await waitForStartBuild();
  // The build gets a lower priority, so that it does not slow down the running site.
  setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));

  say("Building the new version. The site keeps running …");
  const release = course ? await releaseCourse(course) : newRelease(root);
  // A course's workspace keeps its build by itself.
  const keepBuild = course ? () => undefined : await buildCheckout(release);
  if (!keepBuild) giveUp(release, "The build failed (see above).");
  const affected = await listAffected(home, release);
  if (isDryRun) {
    remove(release);
    say("This was a dry run. The site was not switched.");
    process.exit(affected === "unknown" ? 1 : 0);
  }
  if (affected !== "none" && mayAsk && !(await confirm("Switch to the new version? [y/N] ")))
    giveUp(release, "The update was canceled.");
  const served = listServedReleases(home);
  for (const old of served.length > 0 ? served : guessServedFolders(course, release))
    keepOldAssets(old, release, { isCourse: Boolean(course) });
  if (!(await offerRelease(home, release)))
    giveUp(release, "The new version did not start; the site's log says why.");
  say("The new version is running. Cleaning up …");

  await keepBuild();
  removeOtherReleases(home, release);
  say("Done.");
}

async function listAffected(home: string, folder: string): Promise<"none" | "some" | "unknown"> {
  const siteFolder = readSiteFolder(home);
  if (siteFolder !== undefined && siteFolder !== (process.env.RECONCILE_FOLDER ?? root)) {
    say(
      `✗ Could not check whom the new version affects. The running site has its settings and data in ${siteFolder}. In future, run update, backup and restore there.`,
    );
    return "unknown";
  }

  const env = {
    RECONCILE_FOLDER: root,
    ...process.env,
    RECONCILE_ROOT: folder,
    NODE_ENV: "production",
  };
  const code = await finished(
    startNode(["affected.mjs"], { cwd: serverFolder(folder), stdio: "inherit", env }),
  );
  // affected.server.ts defines these exit codes.
  return code === 0 ? "none" : code === 3 ? "some" : "unknown";
}

function remove(folder: string): void {
  rmSync(folder, { recursive: true, force: true });
}

function giveUp(folder: string, reason: string): never {
  remove(folder);
  fail(`${reason}\nThe site was not switched.`);
}
