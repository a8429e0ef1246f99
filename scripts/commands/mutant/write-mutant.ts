import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { MutantError, parseMutant } from "@/lib/grader/mutant";
import { loadDefinition } from "@/lib/grader/publish/definition";
import { root as platform } from "../../launcher/root.mjs";
import {
  MutantRefused,
  mutantFile,
  mutantHeader,
  saveMutant,
  type Description,
} from "./mutant-file";

/**
 * Saves the uncommitted changes in solution/ as mutants/<name>.patch, and restores solution/ to the last commit.
 * Changes nothing unless the patch contains everything that the restore would discard.
 *
 * @param folder the lab's folder, inside a git repository
 * @returns the patch's text
 * @throws MutantRefused
 */
export async function writeMutant(
  folder: string,
  name: string,
  description?: Description,
): Promise<string> {
  const git = (...args: string[]): string =>
    execFileSync("git", args, { cwd: folder, encoding: "utf8", maxBuffer: 16 << 20 });
  const header = mutantHeader(folder, name, description);
  const { error, status, stderr } = spawnSync("git", ["rev-parse"], { cwd: folder });
  if (status !== 0)
    throw new MutantRefused(
      `git cannot read the solution's changes: ${error?.message ?? String(stderr).trim()}\nCommit the correct solution first. Without git, write the mistake into a copy of solution/, and add --from <that folder>.`,
    );
  const file = mutantFile(name);
  // The pattern matches a file that is untracked or has unstaged changes.
  if (!description && /^(?:\?|.[^ ])/.test(git("status", "--porcelain", "--", file)))
    throw new MutantRefused(
      `${file} has unstaged changes that would be overwritten. Run git add on it first.`,
    );

  const changed = git(
    "status",
    "--porcelain",
    "-z",
    "--no-renames",
    "--untracked-files=all",
    "--",
    "solution",
  )
    .split("\0")
    .filter(Boolean)
    .map(checkStatusEntry);
  if (changed.length === 0)
    throw new MutantRefused(
      "The solution has no uncommitted changes. Edit it to introduce the mistake first.",
    );

  const definition = await loadDefinition(platform, folder);
  const committedFiles = Object.fromEntries(
    definition.files
      .filter(({ readonly }) => !readonly)
      .map((student) => [student.path, git("show", `HEAD:./solution/${student.path}`)]),
  );
  const diff = git(
    "diff",
    "HEAD",
    "--relative",
    "--no-color",
    "--no-ext-diff",
    "--no-textconv",
    "--src-prefix=a/",
    "--dst-prefix=b/",
    "--unified=3",
    "--diff-algorithm=histogram",
    "--",
    "solution",
  );
  const patch = header + diff;
  const files = Object.entries(mutantFiles(folder, name, patch, committedFiles));
  // The patch must reproduce the working tree exactly, so that the restore loses nothing.
  const differingFile = files.find(
    ([student, text]) => readFileSync(path.join(folder, "solution", student), "utf8") !== text,
  );
  if (differingFile || files.length !== changed.length)
    throw new MutantRefused(
      `The patch would not reproduce the current contents of solution/${differingFile?.[0] ?? ""}.`,
    );

  saveMutant(folder, name, patch);
  git(
    "restore",
    "--source=HEAD",
    "--staged",
    "--worktree",
    "--",
    ...files.map(([student]) => `solution/${student}`),
  );
  return patch;
}

/**
 * Returns the path in an entry of `git status`, which begins with the staged and the unstaged state.
 * Throws unless the file is only modified, and either wholly staged or not at all.
 */
function checkStatusEntry(entry: string): string {
  const [state, file] = [entry.slice(0, 2), entry.slice(3)];
  if (/U|AA|DD/.test(state))
    throw new MutantRefused(`${file} has a merge conflict. Resolve it and run git add.`);
  if (state === "MM")
    throw new MutantRefused(`${file} is partially staged. Stage all of its changes, or none.`);
  if (state === "??")
    throw new MutantRefused(
      `${file} is new, and a mutant is a change to committed files. Undo the mistake, commit the correct solution, then make the mistake again.`,
    );
  if (state !== " M" && state !== "M ")
    throw new MutantRefused(
      `${file} was added, deleted or is no longer a regular file (git status "${state}"). A mutant can only modify existing files.`,
    );
  return file;
}

function mutantFiles(
  folder: string,
  name: string,
  patch: string,
  committedFiles: Record<string, string>,
): Readonly<Record<string, string>> {
  try {
    return parseMutant(path.basename(folder), name, patch, committedFiles).files;
  } catch (error) {
    if (error instanceof MutantError)
      throw new MutantRefused(`The change is not a valid mutant: ${error.message}`);
    throw error;
  }
}
