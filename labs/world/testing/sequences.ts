import type { Random } from "@reconcile/api";
import type { Failure } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import type { TestContext } from "@/lib/grader/harness/api";
import { finalize, fold } from "@/lib/sim/random/mix";
import { randomFrom } from "@/lib/sim/random/streams";
import { describeFailure, type Step } from "./sequence-message";

export interface SequencePlan {
  /** The number of sequences. */
  readonly count: number;
  /** The number of steps in each. */
  readonly length: number;
  /** The number of sequences to leave out, so that a hidden test does not repeat a visible one. */
  readonly skip?: number;
}

interface BrokenRule {
  readonly rule: Text;
  /** The value that was checked. */
  readonly what?: Step;
  readonly values?: {
    readonly expected?: unknown;
    readonly actual?: unknown;
    readonly cause?: unknown;
  };
}

const noException: Text = {
  en: "These steps are valid, but they led to an exception.",
  zh: "这些步骤都是合法的，却引发了异常。",
};

/**
 * One run of a seeded sequence. Each step has random numbers of its own, so that the others still
 * make the same choices when it is left out.
 */
export class Sequence {
  readonly random: Random;
  readonly shown: Step[] = [];
  /** The numbers of the steps that have begun. */
  readonly taken: number[] = [];
  broken: BrokenRule | undefined;
  readonly #seed: number;
  readonly #number: number;
  readonly #steps: readonly number[];
  #state: number;
  #turn: number;

  constructor(seed: number, number: number, steps: readonly number[]) {
    this.#seed = this.#state = finalize(fold(finalize(seed), number));
    this.#number = this.#turn = number;
    this.#steps = steps;
    const next = () => this.#fraction();
    this.random = randomFrom(() => ({ next, uint32: () => next() * 2 ** 32 }));
  }

  /** Begins the next step, or returns false if none is left. */
  next(): boolean {
    const step = this.#steps[this.taken.length];
    if (step === undefined) return false;
    this.taken.push(step);
    this.#state = finalize(fold(this.#seed, step));
    this.#turn = this.#number + step;
    return true;
  }

  pick<const T>(...items: readonly T[]): T {
    return items[Math.floor(this.#fraction() * items.length)] as T;
  }

  /** Takes the items in turn, from step to step and from sequence to sequence, so that none is missed. */
  cycle<const T>(...items: readonly T[]): T {
    return items[this.#turn % items.length] as T;
  }

  chance(probability: number): boolean {
    return this.#fraction() < probability;
  }

  /** Returns `min` to `max` items. */
  list<T>(min: number, max: number, item: (index: number) => T): T[] {
    const items: T[] = [];
    const count = this.random.int(min, max);
    while (items.length < count) items.push(item(items.length));
    return items;
  }

  /** Records what the test does. The arguments of a call must not be changed afterward. */
  note(step: Step): void {
    this.shown.push(step);
  }

  /** Records an input that is not a call, as `name = value`. The value must not change afterward. */
  noteValue(name: string, value: unknown): void {
    this.shown.push({ name, value });
  }

  /** Ends the sequence unless both values are the same, or have the same JSON. */
  check(rule: Text, what: Step, actual: unknown, expected: unknown): void {
    if (actual === expected) return;
    if (typeof expected === "object" && JSON.stringify(actual) === JSON.stringify(expected)) return;
    this.fail(rule, what, { expected, actual });
  }

  /** Ends the sequence. It has failed even if the student's code catches the exception. */
  fail(rule: Text, what?: Step, values?: BrokenRule["values"]): never {
    this.broken ??= { rule, what, values };
    throw new Error(rule.en);
  }

  #fraction(): number {
    this.#state = (this.#state + 0x9e3779b9) | 0;
    return (finalize(this.#state) >>> 0) / 4294967296;
  }
}

/**
 * Plays seeded sequences until one breaks a rule. That one is shortened, and the failure names the
 * rule and the remaining steps.
 *
 * `play` builds its state from scratch, and takes steps `while (run.next())`. It must choose each
 * step so that it is valid in the current state, because earlier steps may be left out.
 */
export async function sequences(
  t: Pick<TestContext<unknown>, "seed" | "attempt" | "fail" | "forgetOutput">,
  { count, length, skip = 0 }: SequencePlan,
  play: (run: Sequence) => void | Promise<void>,
): Promise<void> {
  const all = Array.from({ length }, (_, step) => step);
  for (let i = skip; i < skip + count; i++) {
    const attempt = async (steps: readonly number[]): Promise<Sequence> => {
      const sequence = new Sequence(t.seed, i, steps);
      const thrown = await t.attempt(() => play(sequence));
      if (thrown) sequence.broken ??= toBrokenRule(thrown.value);
      return sequence;
    };
    const run = await attempt(all);
    if (run.broken === undefined) continue;
    const shortest = await shortened(run, attempt);
    // The report shows the log and the trace of this last run.
    await t.forgetOutput();
    const repeated = await attempt(shortest.taken);
    // State in the student's modules can make the same steps pass the second time.
    const { broken = run.broken, shown } = repeated.broken ? repeated : shortest;
    t.fail(describeFailure(broken.rule, shown, broken.what), broken.values);
  }
}

/** Describes an ending other than `run.fail`: an exception, a failed assertion or a stuck run. */
function toBrokenRule(cause: unknown): BrokenRule {
  if (!(cause instanceof Error)) return { rule: noException, values: { cause } };
  // The steps explain neither unwritten code nor exhausted memory.
  if (/^(not written yet|out of memory)/.test(cause.message)) throw cause;
  const { failure } = cause as { failure?: Failure };
  const message = cause.name === "AssertionFailed" ? failure?.message : undefined;
  return { rule: message ?? noException, values: { cause } };
}

/** Leaves out ever smaller groups of steps, as long as the same rule is still broken. */
async function shortened(
  failed: Sequence,
  attempt: (steps: readonly number[]) => Promise<Sequence>,
): Promise<Sequence> {
  let best = failed;
  for (const size of [16, 4, 2, 1, 1]) {
    for (let from = 0; from < best.taken.length;) {
      const run = await attempt([...best.taken.slice(0, from), ...best.taken.slice(from + size)]);
      if (run.broken?.rule.en === failed.broken?.rule.en) best = run;
      else from += size;
    }
  }
  return best;
}
