import type { Signals } from "@/cluster/shell/process";
import type { ExecInput } from "@/cluster/basics/protocols/exec-protocol";

/** The standard input of a program in a container, which a client of `exec` or `attach` writes to. */
export class StandardInput {
  /** Called when the program has read everything and waits for more. */
  onWait: () => void = () => {};
  readonly isTerminal: boolean;
  readonly #signals: Signals;
  #text = "";
  #isOver: boolean;
  #wake: (() => void) | undefined;

  constructor(signals: Signals, isOpen: boolean, hasTty: boolean) {
    this.#signals = signals;
    this.#isOver = !isOpen;
    this.isTerminal = isOpen && hasTty;
  }

  get isWaiting(): boolean {
    return this.#wake !== undefined;
  }

  receive({ text = "", signal }: ExecInput): void {
    if (signal === "interrupt") return this.#signals.interrupt();
    this.#text += text;
    if (signal === "eof") this.#isOver = true;
    const wake = this.#wake;
    this.#wake = undefined;
    wake?.();
  }

  async readLine(): Promise<string | undefined> {
    while (!this.#text.includes("\n") && !this.#isOver) {
      await this.#signals.wait<void>((resolve) => {
        this.#wake = resolve;
        this.onWait();
        return () => (this.#wake = undefined);
      });
    }
    const line = this.#text.slice(0, this.#text.indexOf("\n") + 1 || undefined);
    this.#text = this.#text.slice(line.length);
    // On a terminal, Ctrl+D ends the input of one command only.
    if (line === "" && this.isTerminal) this.#isOver = false;
    return line || undefined;
  }
}
