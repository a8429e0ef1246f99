import { execFileSync, spawnSync } from "node:child_process";
import path from "node:path";
import { mutantsFile } from "@/lib/contract/source-changes";
import { editableFiles, editedFiles } from "./from-copy";
import { MutantRefused, saveMutant, type Description } from "./mutant-file";

/**
 * Saves the uncommitted changes in solution/ as a mutant, and restores solution/ to the last commit.
 * Changes nothing unless the mutant contains everything that the restore would discard.
 *
 * @param folder the lab's folder, inside a git repository
 * @throws MutantRefused
 */
export async function writeMutant(
  folder: string,
  name: string,
  description?: Description,
): Promise<string> {
  const git = (...args: string[]): string =>
    execFileSync("git", args, { cwd: folder, encoding: "utf8", maxBuffer: 16 << 20 });
  const { error, status, stderr } = spawnSync("git", ["rev-parse"], { cwd: folder });
  if (status !== 0) {
    throw new MutantRefused(
      `git cannot read the solution's changes: ${error?.message ?? String(stderr).trim()}\nCommit the correct solution first. Without git, write the mistake into a copy of solution/, and add --from <that folder>.`,
    );
  }

  // The pattern matches a file that is untracked or has unstaged changes.
  if (!description && /^(?:\?|.[^ ])/.test(git("status", "--porcelain", "--", mutantsFile))) {
    throw new MutantRefused(
      `${mutantsFile} has unstaged changes that could be overwritten. Run git add on it first.`,
    );
  }

  const options = ["--porcelain", "-z", "--no-renames", "--untracked-files=all"];
  const entries = git("status", ...options, "--", "solution").split("\0");
  const changed = entries.filter(Boolean).map(checkStatusEntry);
  if (changed.length === 0) {
    throw new MutantRefused(
      "The solution has no uncommitted changes. Edit it to introduce the mistake first.",
    );
  }

  const editable = await editableFiles(folder);
  const reference = Object.fromEntries(
    editable.map((file) => [file, git("show", `HEAD:./solution/${file}`)]),
  );
  const edited = editedFiles(reference, path.join(folder, "solution"));
  const restored = Object.keys(edited).map((file) => `solution/${file}`);
  const prefix = git("rev-parse", "--show-prefix").trim();
  const other = changed.find((file) => !restored.includes(file.slice(prefix.length)));
  if (other) {
    throw new MutantRefused(
      `git lists a change in ${other}, but a mutant changes only the text of the files that students edit: ${editable.join(", ")}.`,
    );
  }

  const saved = saveMutant(folder, { name, description, reference, edited });
  git("restore", "--source=HEAD", "--staged", "--worktree", "--", ...restored);
  return saved;
}

/**
 * Returns the path in an entry of `git status`, which begins with the staged and the unstaged state.
 * Throws unless the file is only modified, and either wholly staged or not at all.
 */
function checkStatusEntry(entry: string): string {
  const state = entry.slice(0, 2);
  const file = entry.slice(3);

  if (/U|AA|DD/.test(state))
    throw new MutantRefused(`${file} has a merge conflict. Resolve it and run git add.`);
  if (state === "MM")
    throw new MutantRefused(`${file} is partially staged. Stage all of its changes, or none.`);
  if (state === "??") {
    throw new MutantRefused(
      `${file} is new, and a mutant is a change to committed files. Undo the mistake, commit the correct solution, then make the mistake again.`,
    );
  }
  if (state !== " M" && state !== "M ") {
    throw new MutantRefused(
      `${file} was added, deleted or is no longer a regular file (git status "${state}"). A mutant can only modify existing files.`,
    );
  }
  return file;
}
