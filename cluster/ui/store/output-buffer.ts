import type { Output } from "@/cluster/session/session";

/** `greeting` marks the start of a cluster, and `clear` empties the screen. */
export type Printed = Output | "greeting" | "clear";

/** The most pieces of output that a later screen gets again. */
const mostRepeated = 12_000;

/** The terminal's output, which is held back until a screen is attached. */
export class OutputBuffer {
  readonly #repeats: boolean;
  #unprinted: Printed[] = [];
  /** The output on the attached screen, if it is to be repeated. */
  #printed: Printed[] = [];
  #print: ((output: Printed) => void) | undefined;
  #endsWithGreeting = false;

  /** @param repeats whether each screen gets the earlier screens' output too. An exam closes the screen of a hidden task */
  constructor(repeats = false) {
    this.#repeats = repeats;
  }

  attach(print: ((output: Printed) => void) | undefined): void {
    this.#print = print;
    this.#unprinted = [...this.#printed, ...this.#unprinted];
    this.#printed = [];
    this.add([]);
  }

  add(output: readonly Printed[]): void {
    if (output.length > 0) this.#endsWithGreeting = output.at(-1) === "greeting";
    for (const one of output) this.#unprinted.push(one);
    if (!this.#print || this.#unprinted.length === 0) return;
    const due = this.#unprinted.splice(0);
    for (const one of due) this.#print(one);
    if (this.#repeats) this.#printed = [...this.#printed, ...due].slice(-mostRepeated);
  }

  /** A resumed attempt prints its whole output again, so it gets an empty screen. */
  begin(isResumed: boolean): void {
    if (isResumed) this.add(["clear", "greeting"]);
    else if (!this.#endsWithGreeting) this.add(["greeting"]);
  }
}
