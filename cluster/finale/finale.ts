import { messageOf } from "@/lib/contract/message-of";
import { toFileName } from "@/lib/contract/module-ids";
import type { Replacements } from "@/cluster/live/linker/link";
import { say } from "@/cluster/tools/why/words";
import { firstChapter, labsOf, partOf } from "./outline";
import type { Chapter, ChapterChoice, Problem, Questions } from "./protocol";
import { MissedEventError, type FinaleRun, type RunOptions } from "./run";
import type { FinaleScript } from "./script";

const crashed = say("The cluster crashed", "集群崩溃了");
const stopped = say("The run ends here.", "运行到这里就停下了。");

/** Plays chapters on one cluster that runs a student's parts, and finds the cause if one fails. */
export class Finale {
  readonly #script: FinaleScript;
  readonly #options: RunOptions;
  readonly #own: Replacements;
  readonly #run: FinaleRun<object>;
  readonly #played: ChapterChoice[] = [];
  #isRepeating = false;

  /** @param own compiled with `rounds: 0` */
  constructor(script: FinaleScript, options: RunOptions, own: Replacements) {
    this.#script = script;
    this.#options = options;
    this.#own = own;
    this.#run = script.createRun(options, own);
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
      await this.#playOn(run, choice);
      return { ...run.endChapter(), questions: this.#ask() };
    } catch (error) {
      const isMissed = error instanceof MissedEventError;
      if (!isMissed) run.supervisor.noteError(error);
      const problem =
        run.supervisor.problem ??
        (await this.#findCulprit()) ??
        ({ kind: "unknown", message: isMissed ? undefined : messageOf(error) } as const);
      const lab = "at" in problem ? problem.at.lab : "lab" in problem ? problem.lab : "";
      const part = partOf(run.outline, lab);
      // A wrong result has no line, but the part's decisions may show it, also those of earlier chapters.
      const broken = run.decisionsOf(part?.id, 0).filter(({ violation }) => violation);
      run.addStop({
        title: isMissed ? error.title : crashed,
        say: (isMissed && error.explanation) || stopped,
        place: part?.places[0] ?? "api",
        isFault: true,
        decisions: problem.kind === "wrong" ? [...broken, ...run.decisionsOf(part?.id)] : [],
      });
      return { ...run.endChapter(), problem };
    }
  }

  #playOn(run: FinaleRun<object>, { chapter, victim = "" }: ChapterChoice): Promise<void> {
    if (chapter === firstChapter) return this.#script.apply(run);
    run.beginChapter();
    return this.#script.chapters[chapter]!.play(run, victim);
  }

  #ask(): Questions {
    const questions = Object.entries(this.#script.chapters).map(([id, chapter]) => {
      const question = chapter.ask(this.#run);
      return [id, question && { ...question, places: this.#run.draw(question.place) }];
    });
    return Object.fromEntries(questions);
  }

  /**
   * A part that hangs stalls others too, so the place where the run stopped proves nothing. This
   * repeats the run with one lab of the student's at a time, and then with one file.
   */
  async #findCulprit(): Promise<Problem | undefined> {
    for (const lab of this.#run.outline.parts.flatMap(labsOf)) {
      const modules = this.#own[lab];
      if (!modules || !(await this.#failsWith({ [lab]: modules }))) continue;
      if (await this.#failsWith({})) return undefined;
      for (const file of this.#run.supervisor.listWaiting(lab)) {
        const alone = modules.filter(({ id }) => toFileName(id) === file);
        if (await this.#failsWith({ [lab]: alone })) return { kind: "waiting", at: { lab, file } };
      }
      return { kind: "wrong", lab };
    }
    return undefined;
  }

  async #failsWith(own: Replacements): Promise<boolean> {
    const run = this.#script.createRun(this.#options, own);
    this.#isRepeating = true;
    try {
      for (const choice of this.#played) await this.#playOn(run, choice);
      return false;
    } catch {
      return true;
    } finally {
      this.#isRepeating = false;
    }
  }
}
