/** `reconcile get --all`: the labs in which a student has passed a stage, as one repository. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import path from "node:path";
import { linkedLabs } from "@/cluster/live/swappable-parts";
import type { LabKit } from "@/lib/content/read/lab-kit";
import { computeLabStatus } from "@/lib/contract/stage-status";
import { readText, writeFileAtomic } from "@/lib/files";
import { goalsFile } from "@/lib/student-folder/lab-files";
import {
  hasPassedStage,
  labsFolder,
  type Repository,
  type RepositoryLab,
  writeReadme,
} from "@/lib/student-folder/readme";
import { ignoredInRepository, listRepositoryScripts } from "@/lib/student-folder/repository";
import type { ListedLab, Progress } from "./commands";
import { updateGitignore } from "./gitignore";
import { updateGoals } from "./goals";
import { checkDestination, isRepository, writeLab } from "./lab-folder";
import { message, Refusal } from "./messages";
import { updateScripts } from "./npm-scripts";
import { describeUpdate, listDiffering, planCodeUpdate, writeCode } from "./own-code";
import { ask, type Login, requireLogin } from "./site";
import type { Terminal } from "./terminal";

/** The default folder of `get --all`. It is the current one if that is the repository, and has no copy of it. */
export function portfolioFolderFrom(current: string): string {
  const below = path.join(current, "my-kubernetes");
  return !existsSync(below) && isRepository(current) ? current : below;
}

export async function getAll(terminal: Terminal, folder: string): Promise<void> {
  const account = requireLogin();
  const { evidence } = await ask<Progress>(account, "/api/progress");
  // The list has the course's order, and no missions or labs that were removed from the course.
  const listed = await ask<{ labs: ListedLab[] }>(account, "/api/labs");

  const labs: RepositoryLab[] = [];
  for (const lab of listed.labs) {
    const status = computeLabStatus(lab, evidence);
    if (!hasPassedStage(status)) continue;

    const added = await addLab(terminal, account, folder, lab.id);
    if (added) labs.push({ ...added, status, isPart: linkedLabs.includes(lab.id) });
    else terminal.say(message("noCodeInAccount", { lab: lab.id }));
  }
  if (labs.length === 0) throw new Refusal(message("nothingPassed"));

  writeOtherFiles(folder, { labs, locale: terminal.lang, site: account.site });
  terminal.say(message("gotAll", { count: labs.length, folder }));
  if (labs.some(({ isPart }) => isPart))
    terminal.say(message("bootCluster", { parts: labsFolder }));
}

/** Writes a lab's folder, and says which code it has. Returns undefined if the account has no code for the lab. */
async function addLab(
  terminal: Terminal,
  account: Login,
  repository: string,
  id: string,
): Promise<Pick<RepositoryLab, "lab" | "code" | "isEdited"> | undefined> {
  // The id comes from a server, which must not choose where on this computer files go.
  if (!/^[\w-]+$/.test(id)) throw new Error(`A lab has an invalid id: ${JSON.stringify(id)}`);

  const { lang } = terminal;
  const kit = await ask<LabKit>(account, `/api/labs/${id}?lang=${lang}`);
  const folder = path.join(repository, labsFolder, id);
  checkDestination(folder, kit);
  const update = await planCodeUpdate(account, folder, kit.manifest, "best");
  if (!update.code) return undefined;

  writeCode(folder, kit, update);
  const notices = writeLab(folder, kit, { site: account.site }).map((text) => text[lang]);
  updateScripts(folder);
  if (!existsSync(path.join(folder, goalsFile))) await updateGoals(account, folder, id);

  console.log([id, ...notices, ...describeUpdate(id, update, lang)].join("\n  "));
  return { lab: kit.manifest, code: update.code, isEdited: listDiffering(update).length > 0 };
}

function writeOtherFiles(folder: string, repository: Repository): void {
  const readmeFile = path.join(folder, "README.md");
  writeFileAtomic(readmeFile, writeReadme(repository, readText(readmeFile)));
  updateGitignore(folder, ignoredInRepository);
  updateScripts(folder, listRepositoryScripts(repository.labs));

  // Without git, or inside another repository, the files are just as useful.
  const git = (command: string) => spawnSync("git", [command], { cwd: folder }).status;
  if (git("rev-parse") !== 0) git("init");
}
