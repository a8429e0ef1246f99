import { finaleLabs } from "@/lib/contract/finale";
import { messageOf } from "@/lib/contract/message-of";
import { toFileName } from "@/lib/contract/module-ids";
import type { Replacements } from "@/cluster/live/linker/link";
import { say } from "@/cluster/tools/why/words";
import { stopEtcd } from "./components/faults/etcd";
import type { Fault } from "./components/faults/fault";
import { failReconcile } from "./components/faults/reconcile";
import { cutWatch } from "./components/faults/watch";
import { apply } from "./components/journey";
import { partOf } from "./components/outline";
import type { Chapter, ChapterChoice, FaultId, Problem, Questions } from "./protocol";
import { FinaleRun, Missed, type RunOptions } from "./run";

const faults: Readonly<Record<FaultId, Fault>> = {
  etcd: stopEtcd,
  watch: cutWatch,
  reconcile: failReconcile,
};

function playOn(run: FinaleRun, { chapter, victim = "" }: ChapterChoice): Promise<void> {
  if (chapter === "apply") return apply(run);
  run.beginChapter();
  return faults[chapter].play(run, victim);
}

const crashed = say("The cluster crashed", "集群崩溃了");
const stopped = say("The run ends here.", "运行到这里就停下了。");

/** Plays chapters on one cluster that runs a student's parts, and finds the cause if one fails. */
export class Finale {
  readonly #options: RunOptions;
  readonly #own: Replacements;
  readonly #run: FinaleRun;
  readonly #played: ChapterChoice[] = [];
  #isRepeating = false;

  /** @param own compiled with `rounds: 0` */
  constructor(options: RunOptions, own: Replacements) {
    this.#options = options;
    this.#own = own;
    this.#run = new FinaleRun(options, own);
  }

  /** The virtual time in ms. */
  get now(): number {
    return this.#run.now;
  }

  /** Takes the error of a rejected promise that nobody handles. */
  noteError(error: unknown): void {
    this.#run.supervisor.noteError(error);
  }

  /** Takes a line from the console, during the call that logs it. */
  noteLine(text: string): void {
    if (!this.#isRepeating) this.#run.logLine(text);
  }

  /** Begin with "apply". After a chapter with a problem, the cluster can't go on. */
  async play(choice: ChapterChoice): Promise<Chapter> {
    const run = this.#run;
    this.#played.push(choice);
    try {
      await playOn(run, choice);
      return { ...run.endChapter(), questions: this.#ask() };
    } catch (error) {
      const isMissed = error instanceof Missed;
      if (!isMissed) run.supervisor.noteError(error);
      const problem =
        run.supervisor.problem ??
        (await this.#findCulprit()) ??
        ({ kind: "unknown", message: isMissed ? undefined : messageOf(error) } as const);
      const lab = "at" in problem ? problem.at.lab : "lab" in problem ? problem.lab : "";
      const part = partOf(lab);
      // A wrong result has no line, but the part's decisions may show it, also those of earlier chapters.
      const broken = run.decisionsOf(part?.id, 0).filter(({ violation }) => violation);
      run.addStop({
        title: isMissed ? error.title : crashed,
        say: stopped,
        place: part?.places[0] ?? "api",
        isFault: true,
        decisions: problem.kind === "wrong" ? [...broken, ...run.decisionsOf(part?.id)] : [],
      });
      return { ...run.endChapter(), problem };
    }
  }

  #ask(): Questions {
    const questions = Object.entries(faults).map(([id, fault]) => {
      const question = fault.ask(this.#run);
      return [id, { ...question, places: this.#run.draw({ place: question.place }) }];
    });
    return Object.fromEntries(questions);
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
    this.#isRepeating = true;
    try {
      for (const choice of this.#played) await playOn(run, choice);
      return false;
    } catch {
      return true;
    } finally {
      this.#isRepeating = false;
    }
  }
}
