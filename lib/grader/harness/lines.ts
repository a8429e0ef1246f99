import type { LogLine } from "../../contract/report";
import { ConsoleState, formatLine } from "./console";

/** Limits on one test's log. Further lines are only counted. */
const limits = { lines: 200, characters: 16_000, line: 2_000 };

/** The console output of student code in one test. */
export class Lines {
  readonly kept: LogLine[] = [];
  state = new ConsoleState();
  private characters = 0;
  private dropped = 0;

  get full(): boolean {
    return this.kept.length >= limits.lines || this.characters >= limits.characters;
  }

  add(level: LogLine["level"], values: readonly unknown[], virtualMs: number): void {
    if (this.full) {
      this.dropped++;
      return;
    }
    const text = formatLine(values, this.state.depth).slice(0, limits.line);
    this.characters += text.length;
    this.kept.push({ level, text, virtualMs });
  }

  /** Returns a function that drops all lines logged after this call. */
  mark(): () => void {
    const {
      kept: { length },
      characters,
      dropped,
    } = this;
    return () => {
      this.kept.length = length;
      this.characters = characters;
      this.dropped = dropped;
      this.state = new ConsoleState();
    };
  }

  all(): LogLine[] {
    if (this.dropped === 0) return this.kept;
    return [
      ...this.kept,
      {
        level: "warn",
        text: `… ${this.dropped} more`,
        virtualMs: this.kept.at(-1)?.virtualMs ?? 0,
      },
    ];
  }
}
