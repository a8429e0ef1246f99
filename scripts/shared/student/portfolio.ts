/** `reconcile get --all`: the labs that a student has passed, as one repository. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import path from "node:path";
import type { LabKit } from "@/lib/content/read/lab-kit";
import { readText, writeFileAtomic } from "@/lib/files";
import type { SubmissionDetail } from "@/lib/progress";
import { tutorFile } from "@/lib/student-folder/lab-files";
import type { Progress } from "./commands";
import { updateGitignore } from "./gitignore";
import { writeLab } from "./lab-folder";
import { message, Refusal } from "./messages";
import { isGenerated, isPart, labsFolder, type PassedLab, readme } from "./portfolio-readme";
import { ask, type Login, savedLogin, TokenRefused } from "./site";
import type { Terminal } from "./terminal";

/** The default folder of `get --all`. It is the current one if that is the repository, and has no copy of it. */
export function portfolioFolderFrom(current: string): string {
  const below = path.join(current, "my-kubernetes");
  const isRepository = () => isGenerated(readText(path.join(current, "README.md")) ?? "");
  return !existsSync(below) && isRepository() ? current : below;
}

/** `reconcile get` restores these in a clone. */
const ignored = [".vscode/", "HINTS.md", `${labsFolder}/*/${tutorFile}`];

export async function getAll(terminal: Terminal, folder: string): Promise<void> {
  const account = savedLogin();
  if (!account) throw new Refusal(message("notSignedIn"));
  const { lang } = terminal;
  const { passes } = await ask<Progress>(account, "/api/progress");
  // The list has the course's order, and no missions or labs that were removed from the course.
  const { labs } = await ask<{ labs: { id: string }[] }>(account, "/api/labs");
  const passed: PassedLab[] = [];
  const edited: string[] = [];
  for (const { id } of labs) {
    const pass = passes.findLast(({ lab }) => lab === id);
    if (!pass) continue;
    // The id comes from a server, which must not choose where on this computer files go.
    if (!/^[\w-]+$/.test(id)) throw new Error(`A lab has an invalid id: ${JSON.stringify(id)}`);
    const kit = await ask<LabKit>(account, `/api/labs/${id}?lang=${lang}`);
    const { files, report } = await newestPass(account, id, pass.submissionId);
    const labFolder = path.join(folder, labsFolder, id);
    writeLab(labFolder, kit, kit.locale ?? lang, files);
    for (const { path: file, readonly } of kit.manifest.files) {
      // readText normalizes line endings, but the site stores them as they were submitted.
      const submitted = files[file]?.replace(/\r\n?/g, "\n");
      if (
        !readonly &&
        submitted !== undefined &&
        readText(path.join(labFolder, file)) !== submitted
      )
        edited.push(`${labsFolder}/${id}/${file}`);
    }
    passed.push({ lab: kit.manifest, tests: report?.tests.length ?? 0 });
  }
  if (passed.length === 0) throw new Refusal(message("nothingPassed"));

  const readmeFile = path.join(folder, "README.md");
  writeFileAtomic(readmeFile, readme(passed, lang, readText(readmeFile)));
  const hasCluster = passed.some(isPart);
  updateGitignore(folder, ignored);
  const packageFile = path.join(folder, "package.json");
  const scripts = { start: `reconcile cluster --parts ${labsFolder}` };
  if (hasCluster && !existsSync(packageFile))
    writeFileAtomic(packageFile, `${JSON.stringify({ private: true, scripts }, null, 2)}\n`);
  // Without git, or inside another repository, the files are just as useful.
  const git = (command: string) => spawnSync("git", [command], { cwd: folder }).status;
  if (git("rev-parse") !== 0) git("init");

  terminal.say(message("gotAll", { count: passed.length, folder }));
  if (edited.length > 0) terminal.say(message("keptEdited", { files: edited.join(", ") }));
  if (hasCluster) terminal.say(message("bootCluster", { parts: labsFolder }));
}

/** A pass names the first submission that passed, but the student may have improved the code since. */
async function newestPass(account: Login, lab: string, first: string): Promise<SubmissionDetail> {
  const { submissions } = await ask<{ submissions: Pick<SubmissionDetail, "id" | "verdict">[] }>(
    account,
    `/api/submissions?lab=${lab}`,
  ).catch((error: unknown) => {
    // Older sites do not let a token list submissions.
    if (error instanceof TokenRefused) return { submissions: [] };
    throw error;
  });
  const id = submissions.find(({ verdict }) => verdict === "passed")?.id ?? first;
  return (await ask<{ submission: SubmissionDetail }>(account, `/api/submissions/${id}`))
    .submission;
}
