import type { CodeLine, ConsoleLine, ConsoleOutput } from "./protocol";

interface Call extends Omit<ConsoleLine, "count"> {
  readonly time: number;
  readonly index: number;
}

const longestLine = 1_500;
/** A student may log in every heartbeat, or in an endless loop. */
const mostCalls = 20_000;
const mostLines = 50;

/** Keeps what a student's code logs until a stop shows it. */
export class ConsoleLog {
  #calls: Call[] = [];
  #dropped = 0;
  #count = 0;

  /** How many lines have been logged. It tells apart moments within one virtual instant. */
  get count(): number {
    return this.#count;
  }

  add(text: string, origin: { time: number; process: string; at: CodeLine | undefined }): void {
    this.#calls.push({ ...origin, index: this.#count++, text: text.slice(0, longestLine) });
    if (this.#calls.length > mostCalls)
      this.#dropped += this.#calls.splice(0, mostCalls / 2).length;
  }

  /** Removes the output up to a time and a count, and returns its latest lines. Equal lines in a row are counted. */
  take(until: number, count = Infinity): ConsoleOutput | undefined {
    const calls = this.#calls.filter(({ time, index }) => time <= until && index < count);
    if (calls.length === 0) return undefined;
    this.#calls = this.#calls.slice(calls.length);
    const all: ConsoleLine[] = [];
    for (const { text, process, at } of calls) {
      const last = all.at(-1);
      const isRepeat =
        last?.text === text && last.process === process && last.at?.line === at?.line;
      if (isRepeat) all[all.length - 1] = { ...last, count: last.count + 1 };
      else all.push({ text, process, at, count: 1 });
    }
    const omitted = all.slice(0, -mostLines).reduce((sum, { count }) => sum + count, this.#dropped);
    this.#dropped = 0;
    return { lines: all.slice(-mostLines), omitted };
  }
}
