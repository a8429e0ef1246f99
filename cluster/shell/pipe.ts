import { BrokenPipe, limited, type Signals } from "./process";

/** Connects two commands of a pipeline, which run at the same time. */
export class Pipe {
  readonly #signals: Signals;
  #buffer = "";
  /** Where the unread part of the buffer starts. */
  #at = 0;
  #hasWriter = true;
  #hasReader = true;
  #wake: (() => void) | undefined;

  constructor(signals: Signals) {
    this.#signals = signals;
  }

  write(text: string): void {
    if (!this.#hasReader) throw new BrokenPipe();
    this.#buffer = limited((this.#at > 0 ? this.#buffer.slice(this.#at) : this.#buffer) + text);
    this.#at = 0;
    if (text.includes("\n")) this.#wake?.();
  }

  async readLine(): Promise<string | undefined> {
    while (this.#hasWriter && !this.#buffer.includes("\n", this.#at)) {
      await this.#signals.wait<void>((resolve) => {
        this.#wake = resolve;
        return () => (this.#wake = undefined);
      });
    }
    const line = this.#buffer.slice(
      this.#at,
      this.#buffer.indexOf("\n", this.#at) + 1 || undefined,
    );
    this.#at += line.length;
    return line || undefined;
  }

  closeWriter(): void {
    this.#hasWriter = false;
    this.#wake?.();
  }

  closeReader(): void {
    this.#hasReader = false;
  }
}
