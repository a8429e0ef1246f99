import { type Goals, listNeededStages } from "@/lib/contract/goal";
import {
  computeGradeStatus,
  type GoalVerdict,
  judgeGoal,
  listJudgedStages,
} from "@/lib/contract/goal-verdict";
import type { LabManifest } from "@/lib/contract/lab";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { listSplitStages } from "@/lib/contract/split-stages";
import { findStop } from "@/lib/contract/report-stops";
import type { LabStatus } from "@/lib/contract/stage-status";
import { listFaultyStages } from "@/lib/contract/stages";
import type { Text } from "@/lib/contract/text";
import { NotUtf8Error } from "@/lib/contract/utf8";
import type { Locale } from "@/lib/i18n/locales";
import * as goalWords from "@/lib/i18n/messages/goals";
import { describeVerdict, numberStages } from "@/lib/ui/progress/verdict-text";
import { InvalidProxy } from "@/lib/network/proxy";
import { exitCodes, type PrintOptions, printReport } from "../grading/print";
import { UsageError, wordsOf } from "../grading/messages";
import { byStage } from "./by-stage";
import { message, Refusal } from "./messages";

/** Describes the lines of a failed test's source. */
type Locate = (test: string) => Promise<Text[]>;

interface ReportOptions {
  /** The id of the submission, if the report is its grade. The goals' points then include it. */
  readonly submission?: string;
  readonly locate: Locate;
}

export interface ShownReport {
  /** The id of the failed test that was explained. */
  readonly failed: string | undefined;
  readonly verdict: GoalVerdict;
}

/**
 * The stages to print: those that the verdict is about. Once they pass, the student may be working on others.
 * @param faulty other stages that have a mistake
 * @param needed the unfinished stages of closed assignments that the goal builds on
 */
function listShownStages(
  lab: LabManifest,
  verdict: GoalVerdict,
  faulty: readonly string[],
  needed: readonly string[],
): string[] {
  const judged = listJudgedStages(verdict);
  const shown = verdict.result === "verified" ? [...judged, ...faulty] : [...needed, ...judged];
  return lab.groups.flatMap(({ id }) => (shown.includes(id) ? [id] : []));
}

/** The commands' output. With `json`, standard output holds reports and nothing else. */
export class Terminal {
  readonly lang: Locale;
  readonly #json: boolean;

  constructor(lang: Locale, json: boolean) {
    this.lang = lang;
    this.#json = json;
  }

  say(text: Text): void {
    (this.#json ? console.error : console.log)(text[this.lang]);
  }

  /** Shows a report as a verdict on the student's goal. The exit code stays that of the whole lab. */
  async report(
    report: Report,
    lab: LabManifest,
    files: SourceFiles,
    goals: Goals,
    { submission, locate }: ReportOptions,
  ): Promise<ShownReport> {
    const isGrade = submission !== undefined;
    const faulty = listFaultyStages(lab, files, report);
    // A grade records how its lab's stages were split. A run here has today's stages.
    const splitStages = isGrade ? report.splitStages : listSplitStages(lab.groups);
    const graded = computeGradeStatus(lab.groups, { ...report, splitStages });
    const verdict = judgeGoal(goals, graded, { faulty, submission });
    const { done } = graded;
    const needed = listNeededStages(verdict.goal, done).filter((id) => !done.includes(id));
    const stages = listShownStages(lab, verdict, isGrade ? [] : faulty, needed);
    const { tests: judged, explain, notes } = byStage(report, lab, files, stages);
    const { stop: _, ...rest } = report;
    const stop = findStop(report, stages);

    // The last line sums up the stages after the failure's.
    const failedStage = judged.find(({ id }) => id === explain)?.group;
    const later = failedStage ? stages.slice(stages.indexOf(failedStage) + 1) : [];
    const tests = judged.filter(({ group }) => !later.includes(group));
    const hasClosing = report.verdict === "failed" && (isGrade || !stop || done.length > 0);
    const closing = hasClosing ? this.#sumUp(verdict, graded, lab, isGrade) : undefined;
    const shown = { ...rest, tests, ...(stop && { stop }) };
    await this.#print(report, shown, lab, locate, { explain, notes, closing });
    if (needed.length > 0) this.#sayNeeded(lab, verdict.goal.stages, needed);
    return { failed: explain, verdict };
  }

  #sayNeeded({ groups }: LabManifest, due: readonly string[], needed: readonly string[]): void {
    const numbers = [numberStages(groups, due), numberStages(groups, needed)] as const;
    this.say({
      en: goalWords.en.needsClosed(...numbers),
      zh: goalWords.zh.needsClosed(...numbers),
    });
  }

  #sumUp(
    verdict: GoalVerdict,
    graded: LabStatus,
    { groups }: LabManifest,
    isGrade: boolean,
  ): PrintOptions["closing"] {
    const words = goalWords[this.lang];
    const { goal, result } = verdict;
    const style = result === "failed" ? "red" : verdict.left.length > 0 ? "bold" : "green";
    const { title, details } = describeVerdict(verdict, groups, this.lang, true);
    if (isGrade && result === "failed")
      return { text: [words.sentence(title), ...details].join(" "), style };

    // Only an assignment or a track asks for less than the whole lab.
    const part = goal.kind === "assignment" || goal.kind === "track" ? goal.kind : undefined;
    const open = groups.flatMap(({ id }) => (graded.stages.get(id) === "open" ? [id] : []));
    const passing = numberStages(groups, part ? verdict.passing : graded.done);
    const left = numberStages(groups, part ? verdict.left : open);
    const sentences = [
      ...(passing.length > 0 ? [words.sentence(isGrade ? title : words.passing(passing))] : []),
      ...(left.length > 0 && !goal.assignment?.isClosed
        ? [part ? words.leftOf[part](left) : words.left(left)]
        : []),
    ];
    const isExplained = sentences.length > 0 && (result !== "failed" || left.length > 0);
    return isExplained ? { text: sentences.join(this.lang === "zh" ? "" : " "), style } : undefined;
  }

  /** Shows only these tests. The exit code is about them, although such a run never passes the lab. */
  partialReport(
    report: Report,
    lab: LabManifest,
    only: readonly string[],
    locate: Locate,
  ): Promise<void> {
    const tests = report.tests.filter(({ id }) => only.includes(id));
    const passed = !report.stop && tests.every(({ status }) => status === "passed");
    const words = wordsOf(this.lang);
    const verdict = { ...words.verdict, passed: message("selectionPassed")[this.lang] };
    const shown: Report = { ...report, tests, verdict: passed ? "passed" : report.verdict };
    const explain = tests.find(({ status }) => status === "failed")?.id;
    return this.#print(report, shown, lab, locate, { explain, words: { ...words, verdict } });
  }

  async #print(
    report: Report,
    shown: Report,
    lab: LabManifest,
    locate: Locate,
    options: Partial<PrintOptions>,
  ): Promise<void> {
    const { lang } = this;
    const testLines = options.explain && !this.#json ? await locate(options.explain) : [];
    const color = process.stdout.isTTY && !process.env.NO_COLOR;
    console.log(
      this.#json
        ? JSON.stringify(report)
        : printReport(shown, lab, {
            words: wordsOf(lang),
            lang,
            color,
            testLines,
            leadsWithFailure: true,
            ...options,
          }),
    );
    process.exitCode = exitCodes[shown.verdict];
  }

  /** Runs a command's work, and explains its failure. */
  async run(work: (terminal: Terminal) => void | Promise<void>): Promise<void> {
    try {
      await work(this);
    } catch (error) {
      this.problem(error);
    }
  }

  problem(error: unknown): void {
    const { code: reason, path } = error as NodeJS.ErrnoException;
    if (error instanceof Refusal || error instanceof InvalidProxy || error instanceof NotUtf8Error)
      console.error(error.text[this.lang]);
    else if (error instanceof UsageError) console.error(error.inWords(wordsOf(this.lang)));
    else if (reason && path) console.error(message("cannotWrite", { path, reason })[this.lang]);
    else console.error(wordsOf(this.lang).cli.crashed, error);
    process.exitCode = exitCodes.error;
  }
}
