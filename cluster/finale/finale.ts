import { finaleLabs } from "@/lib/contract/finale";
import { messageOf } from "@/lib/contract/message-of";
import { toFileName } from "@/lib/contract/module-ids";
import type { Replacements } from "@/cluster/live/linker/link";
import { say } from "@/cluster/tools/why/words";
import { cutWatch, failReconcile, killLeader } from "./faults";
import { apply } from "./journey";
import { partOf } from "./parts";
import type { Chapter, ChapterId, Problem } from "./protocol";
import { FinaleRun, Missed, type RunOptions } from "./run";

const scripts: Readonly<Record<ChapterId, (run: FinaleRun) => Promise<void>>> = {
  apply,
  leader: killLeader,
  watch: cutWatch,
  reconcile: failReconcile,
};

const crashed = say("The cluster crashed", "集群崩溃了");
const stopped = say("The run ends here.", "运行到这里就停下了。");

/** Plays chapters on one cluster that runs a student's parts, and finds the cause if one fails. */
export class Finale {
  readonly #options: RunOptions;
  readonly #own: Replacements;
  readonly #run: FinaleRun;
  readonly #played: ChapterId[] = [];

  /** @param own compiled with `rounds: 0` */
  constructor(options: RunOptions, own: Replacements) {
    this.#options = options;
    this.#own = own;
    this.#run = new FinaleRun(options, own);
  }

  /** Takes the error of a rejected promise that nobody handles. */
  noteError(error: unknown): void {
    this.#run.supervisor.noteError(error);
  }

  /** Begin with "apply". After a chapter with a problem, the cluster can't go on. */
  async play(chapter: ChapterId): Promise<Chapter> {
    const run = this.#run;
    this.#played.push(chapter);
    try {
      await scripts[chapter](run);
      return { stops: run.stops };
    } catch (error) {
      const isMissed = error instanceof Missed;
      if (!isMissed) run.supervisor.noteError(error);
      const problem =
        run.supervisor.problem ??
        (await this.#findCulprit()) ??
        ({ kind: "unknown", message: isMissed ? undefined : messageOf(error) } as const);
      const lab = "at" in problem ? problem.at.lab : "lab" in problem ? problem.lab : "";
      const part = partOf(lab);
      run.addStop({
        title: isMissed ? error.title : crashed,
        say: stopped,
        place: part?.places[0] ?? "api",
        isFault: true,
        // A wrong result has no line, but the part's decisions may show it.
        decisions: problem.kind === "wrong" ? run.decisionsOf(part?.id) : [],
      });
      return { stops: run.stops, problem };
    }
  }

  /**
   * A part that hangs stalls others too, so the place where the run stopped proves nothing. This
   * repeats the run with one lab of the student's at a time, and then with one file.
   */
  async #findCulprit(): Promise<Problem | undefined> {
    for (const lab of finaleLabs) {
      const modules = this.#own[lab];
      if (!modules || !(await this.#failsWith({ [lab]: modules }))) continue;
      if (await this.#failsWith({})) return undefined;
      for (const { call, ...at } of this.#run.supervisor.listWaiting(lab)) {
        const alone = modules.filter(({ id }) => toFileName(id) === at.file);
        if (await this.#failsWith({ [lab]: alone })) return { kind: "waiting", at, call };
      }
      return { kind: "wrong", lab };
    }
    return undefined;
  }

  async #failsWith(own: Replacements): Promise<boolean> {
    const run = new FinaleRun(this.#options, own);
    try {
      for (const chapter of this.#played) await scripts[chapter](run);
      return false;
    } catch {
      return true;
    }
  }
}
