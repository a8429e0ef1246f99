import { answerFor, type Variant } from "@/lib/contract/mission-variant";
import { isWatch, readingTime, type MissionAnswer } from "@/lib/contract/mission";
import { Session, type SessionOptions } from "./session";
import type { Attempt } from "@/cluster/missions/attempt";

/** In virtual ms: how long a watch may run, and how long any other command. */
const watchTime = 10_000;
const longestCommand = 600_000;
/** After the solution's last command, the cluster has this long to reach the goals. */
const recoveryTime = 120_000;

/** Plays a mission without a person, as fast as the computer can. */
export class Player {
  /** The output that the terminal would show. */
  transcript = "";
  readonly errors: string[] = [];
  readonly session: Session;
  readonly attempt: Attempt;

  /** @param session one with a mission, which has booted */
  constructor(session: Session) {
    this.session = session;
    this.attempt = session.attempt!;
  }

  static async start(options: SessionOptions, mission: Variant): Promise<Player> {
    const session = new Session({ ...options, mission });
    const { sim } = session.live;
    while (session.isBooting && sim.now < longestCommand) await sim.run({ until: sim.now + 100 });
    if (session.isBooting) throw new Error("a command of the setup never ends");
    return new Player(session);
  }

  get isOpen(): boolean {
    return this.attempt.grade.verdict === "open";
  }

  /** Runs commands back to back. Ctrl+C ends a watch that is typed by itself, and anything that doesn't end. */
  async type(...lines: readonly string[]): Promise<void> {
    const { session } = this;
    const { sim } = session.live;
    const watches = lines.length === 1 && isWatch(lines[0]!);
    const deadline = sim.now + (watches ? watchTime : longestCommand);
    session.runScript(lines);
    while (session.isBusy && (sim.now < deadline || this.#isReviewing))
      await sim.run({ until: sim.now + 100 });
    if (session.isBusy) {
      if (!watches) this.errors.push("a command didn't end within ten minutes");
      session.interrupt();
      await sim.run({ until: sim.now + 100 });
    }
    this.#takeOutput();
  }

  get #isReviewing(): boolean {
    return this.attempt.reviewer?.isRunning ?? false;
  }

  #takeOutput(): void {
    for (const { kind, text } of this.session.takeOutput()) {
      this.transcript += kind === "command" ? `$ ${text}` : text;
      if (kind === "error") this.errors.push(text.trimEnd());
    }
  }

  /** Lets time pass, until the mission is passed or failed at the latest. A review that has begun gets to its end. */
  async wait(ms: number): Promise<void> {
    const { sim } = this.session.live;
    const end = sim.now + ms;
    while (this.isOpen && sim.now < end) await sim.run({ until: Math.min(end, sim.now + 1_000) });
    while (this.attempt.isUnderFixReview) await sim.run({ until: sim.now + 1_000 });
    this.#takeOutput();
  }

  /** Plays a mission's solution as the page does, and a try-it's as a reader would. */
  async solve(answer: MissionAnswer): Promise<void> {
    const { mission } = this.attempt;
    const { sim } = this.session.live;
    const { solution } = answerFor(answer, mission);
    if (mission.kind === "mission") {
      await this.type(...solution);
    } else {
      for (const line of solution) {
        await this.type(line);
        await sim.run({ until: sim.now + readingTime });
      }
    }
    if (mission.goals.length > 0) await this.wait(recoveryTime);
  }

  /** The attempt's state, for an author: each goal and rule, and the traffic. */
  status(): string {
    const { mission, grade, expressions, visitors, elapsed } = this.attempt;
    const why = (check = "") =>
      expressions.errors.has(check) ? ` (${expressions.errors.get(check)})` : "";
    return [
      `After ${Math.round(elapsed / 1000)} s ${grade.rerun ? `the rerun's phase is "${grade.rerun}"` : `the mission is ${grade.verdict}`}.`,
      ...mission.goals.map(
        ({ text, check }, i) => `${i < grade.reached ? "✓" : "○"} ${text.en}${why(check)}`,
      ),
      ...mission.rules.map(
        ({ text, check }, i) => `${i === grade.broken ? "✗" : "·"} rule: ${text.en}${why(check)}`,
      ),
      ...(grade.brokenBy ? [`  ${grade.brokenBy.en}`] : []),
      ...(grade.review?.objections ?? []).map(
        ({ text, subject, code }) =>
          `✗ review: ${text.en}${subject ? ` ${subject.en}` : ""}${code ? ` (${code})` : ""}`,
      ),
      ...Object.entries(visitors.results).map(
        ([name, result]) => `traffic.${name}: ${JSON.stringify(result)}`,
      ),
    ].join("\n");
  }
}
