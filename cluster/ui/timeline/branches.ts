import type { Recording } from "@/lib/contract/recording";
import { mostBranches, type SavedBranch } from "@/lib/contract/saved-attempt";
import type { SourceFiles } from "@/lib/contract/report";
import { sourcesOf } from "../../missions/submission";
import { recordingUntil } from "@/cluster/session/timeline/history";
import type { Compiled } from "../store/services";
import type { ConsoleStore } from "../store/store";
import { hasCaughtUp, type RunCopy } from "./run-copy";

export interface Branch {
  saved: SavedBranch;
  /** Undefined while its cluster is closed. */
  copy?: RunCopy | undefined;
  /** Undefined for a branch from an earlier visit, until its sources have been compiled. */
  compiled?: Compiled;
}

export interface BranchServices {
  copy(run: Compiled & { readonly recording: Recording }): RunCopy;
  compile(sources: SourceFiles): Promise<Compiled>;
  /** Called when a branch is added, removed or opened, and when its cluster changes. */
  onChange(): void;
}

/** Each cluster takes tens of megabytes. A branch that was closed is replayed when it is next needed. */
const mostOpen = 2;

/** The branches of one original, which keeps their recordings in its notes. */
export class Branches {
  #all: Branch[];
  /** Most recently used first. */
  #openBranches: Branch[] = [];
  readonly #original: ConsoleStore;
  readonly #services: BranchServices;

  constructor(original: ConsoleStore, services: BranchServices) {
    this.#original = original;
    this.#services = services;
    this.#all = (original.state().notes.branches ?? []).map((saved) => ({ saved }));
  }

  get all(): readonly Branch[] {
    return this.#all;
  }

  get isFull(): boolean {
    return this.#all.length >= mostBranches;
  }

  add(copy: RunCopy, start: Pick<SavedBranch, "from" | "without" | "recording">): Branch {
    const number = Math.max(0, ...this.#all.map(({ saved }) => saved.number)) + 1;
    const sources = sourcesOf(start.recording, copy.compiled.files);
    const branch: Branch = { saved: { ...start, number, sources } };
    this.#all = [...this.#all, branch];
    this.#attach(branch, copy);
    this.#saveToNotes();
    return branch;
  }

  /** Starts the branch's cluster, unless it is running. Rejects if its sources no longer compile. */
  async open(branch: Branch): Promise<void> {
    branch.compiled ??= await this.#services.compile(branch.saved.sources);
    if (!this.#all.includes(branch)) return;
    if (branch.copy && !branch.copy.state().failure) return this.#markUsed(branch);
    this.#close(branch);
    const { own, files } = this.#original.compiled;
    const { compiled, saved } = branch;
    this.#attach(
      branch,
      this.#services.copy({
        own: { ...own, ...compiled.own },
        files: { ...files, ...compiled.files },
        recording: saved.recording,
      }),
    );
    this.#services.onChange();
  }

  remove(branch: Branch): void {
    this.#close(branch);
    this.#all = this.#all.filter((one) => one !== branch);
    this.#saveToNotes();
  }

  /** Stops their clusters. What is saved stays. */
  closeAll(): void {
    for (const branch of this.#all) this.#close(branch);
    this.#all = [];
  }

  /** Saves how far a branch has got. */
  save(branch: Branch): void {
    const { copy } = branch;
    const recording = copy && hasCaughtUp(copy) && recordingUntil(copy.state().past);
    if (!recording) return;
    branch.compiled = copy.compiled;
    branch.saved = {
      ...branch.saved,
      recording,
      sources: sourcesOf(recording, copy.compiled.files),
    };
    this.#saveToNotes();
  }

  #attach(branch: Branch, copy: RunCopy): void {
    branch.copy = copy;
    branch.compiled = copy.compiled;
    copy.release();
    let lastProgress: readonly unknown[] | undefined;
    copy.subscribe(() => {
      if (branch.copy !== copy) return;
      const { moments, recording } = copy.state().past;
      const { inputs, isBusy, grade } = moments.at(-1) ?? {};
      // An edit of a file changes the recording, but adds no moment.
      const progress = [recording, inputs, isBusy, grade?.verdict];
      if (hasCaughtUp(copy)) {
        // A mere replay changes nothing, so the recording of an earlier version stays as it is.
        const hasProgressed = lastProgress?.some((one, i) => one !== progress[i]);
        lastProgress = progress;
        if (hasProgressed) this.save(branch);
      }
      this.#services.onChange();
    });
    this.#markUsed(branch);
  }

  /** Marks a branch as the most recently used one, and closes those beyond `mostOpen`. */
  #markUsed(branch: Branch): void {
    this.#openBranches = [branch, ...this.#openBranches.filter((one) => one !== branch)];
    for (const unused of this.#openBranches.slice(mostOpen)) this.#close(unused);
  }

  #close(branch: Branch): void {
    branch.copy?.close();
    branch.copy = undefined;
    this.#openBranches = this.#openBranches.filter((one) => one !== branch);
  }

  #saveToNotes(): void {
    this.#original.note({ branches: this.#all.map(({ saved }) => saved) });
    this.#services.onChange();
  }
}
