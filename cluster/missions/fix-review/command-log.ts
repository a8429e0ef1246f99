/** Notes what the student's commands did, for the debrief. */
import type { FixSummary } from "@/lib/contract/fix-review";
import type { Text } from "@/lib/contract/text";
import type { TrafficResult } from "../visitors";
import type { StudentCommand } from "./student-command";

export interface NotedHarm {
  readonly text: Text;
  /** Whether good fixes cause it for a while too, as they do when they cordon a node. */
  readonly isStep: boolean;
}

interface Change {
  readonly line: string;
  /** The time of its latest write. */
  at: number;
  readonly harms: NotedHarm[];
  failedRequests: number;
}

/** Requests that start to fail within this many virtual ms of a change are counted as its effect. */
const effectTime = 30_000;
/** The debrief lists at most this many commands, each with this many characters. */
const limits = { commands: 30, characters: 400 };

export class CommandLog {
  readonly #traffic: ReadonlyMap<string, TrafficResult>;
  readonly #expectedFailures: readonly string[];
  readonly #changes = new Map<StudentCommand, Change>();
  #latest: Change | undefined;
  #commandCount = 0;
  #knownHarms = new Set<string>();
  /** For each kind of traffic: its last result, and the change after which its current failures began. */
  readonly #streams = new Map<string, { result: TrafficResult; culprit?: Change | undefined }>();

  constructor(traffic: ReadonlyMap<string, TrafficResult>, expectedFailures: readonly string[]) {
    this.#traffic = traffic;
    this.#expectedFailures = expectedFailures;
  }

  noteCommand(): void {
    this.#commandCount++;
  }

  noteChange(command: StudentCommand, at: number): void {
    const line = command.line.slice(0, limits.characters);
    this.#latest = this.#changes.get(command) ?? { line, at, harms: [], failedRequests: 0 };
    this.#latest.at = at;
    this.#changes.set(command, this.#latest);
  }

  /** @param harms all that is wrong now. What is new is the effect of the latest change. */
  noteHarms(harms: readonly NotedHarm[]): void {
    this.#latest?.harms.push(...harms.filter(({ text }) => !this.#knownHarms.has(text.en)));
    this.#knownHarms = new Set(harms.map(({ text }) => text.en));
  }

  noteTraffic(now: number): void {
    const latest = this.#latest;
    for (const [name, result] of this.#traffic) {
      if (this.#expectedFailures.includes(name)) continue;
      const { result: before = result, culprit: previousCulprit } = this.#streams.get(name) ?? {};
      const isRecent = latest !== undefined && now - latest.at <= effectTime;
      const culprit = before.ok > 0 ? (isRecent ? latest : undefined) : previousCulprit;
      if (culprit) culprit.failedRequests += result.failures - before.failures;
      this.#streams.set(name, { result: { ...result }, culprit });
    }
  }

  /** Forgets which changes the current failures followed, because the review has interfered. */
  forgetTraffic(): void {
    this.#streams.clear();
  }

  /** @param objections the English texts of the objections that the student has answered */
  summary(objections: ReadonlySet<string>): Omit<FixSummary, "recoveredAfter" | "answered"> {
    const results = [...this.#traffic.values()];
    const changes = [...this.#changes.values()];
    return {
      commands: this.#commandCount,
      failedRequests:
        results.length > 0 ? results.reduce((sum, { failures }) => sum + failures, 0) : undefined,
      changes: changes.slice(-limits.commands).map(({ line }) => line),
      risky: changes
        .map(({ line, harms, failedRequests }) => ({
          line,
          harms: harms.flatMap(({ text, isStep }) =>
            !isStep || objections.has(text.en) ? text : [],
          ),
          failedRequests,
        }))
        .filter(({ harms, failedRequests }) => harms.length + failedRequests > 0)
        .slice(-limits.commands),
    };
  }
}
