import type { Session } from "@/cluster/session/session";
import type { Locale } from "@/lib/i18n/locales";
import { clusterMessages } from "./messages";
import { verdictOf } from "./mission-report";

/** 2 means that the command could not run. */
export const exitCodes = { passed: 0, failed: 1, open: 3, interrupted: 130 } as const;
/** After the input has ended, the cluster has this many virtual ms to reach the goals. */
const recoveryTime = 120_000;
/** In real ms. The client whose request decided the verdict can finish its command. */
const exitDelay = 1_000;

/** Ends the process when an attempt of `--mission` is over, with the verdict as its exit code. */
export class AttemptEnding {
  isOver = false;
  readonly #words: (typeof clusterMessages)[Locale]["mission"];
  readonly #print: (text: string) => void;
  #hasSkipped = false;

  constructor(locale: Locale, print: (text: string) => void) {
    this.#print = print;
    this.#words = clusterMessages[locale].mission;
    process.exitCode = exitCodes.open;
    process.prependListener("SIGINT", () => this.abandon());
  }

  abandon(): never {
    if (this.isOver) process.exit();
    console.log(`\n${this.#words.unfinished}`);
    process.exit(exitCodes.interrupted);
  }

  /** @param isInputDone whether the input has ended, and its last line has been started */
  update(session: Session, isInputDone: boolean): void {
    const { grade, isUnderFixReview } = session.attempt!;
    const verdict = verdictOf(grade);
    if (this.isOver) return;
    if (verdict === "open") {
      if (!isInputDone || session.isBusy || session.isUrgent || isUnderFixReview) return;
      if (!this.#hasSkipped) {
        this.#hasSkipped = true;
        this.#print(`${this.#words.inputEnded}\n`);
        return session.skip(recoveryTime);
      }
      this.#print(`\n${this.#words.unfinished}\n`);
    }
    this.isOver = true;
    session.interrupt();
    this.#print(`\n${this.#words.again}\n`);
    process.exitCode = exitCodes[verdict];
    setTimeout(() => process.exit(), exitDelay);
  }
}
