import {
  clearScreenDown,
  createInterface,
  cursorTo,
  moveCursor,
  type Interface,
  type Key,
} from "node:readline";
import type { Readable, Writable } from "node:stream";
import { isUnfinished } from "@/lib/contract/command-splitter/commands";
import { endOfInput } from "@/lib/contract/recording";

export interface TerminalOptions {
  readonly input: Readable & { isTTY?: boolean; setRawMode?(isRaw: boolean): void };
  readonly output: Writable & { isTTY?: boolean };
  /** The text that the first Ctrl+C at an idle prompt prints. */
  readonly quitWarning: string;
  onQuit(): void;
}

/** The state of the shell that runs the lines. */
export interface ShellStatus {
  readonly isBusy: boolean;
  /** The prompt of a program in a container or on a machine that waits for a line. */
  readonly prompt?: string | undefined;
}

const shellPrompt = "cluster$ ";
const historySize = 1_000;

/**
 * Queues the command lines of `reconcile cluster`. On a TTY, it also has a prompt and a history,
 * handles Ctrl+C, and prints above the line that is being typed.
 */
export class Terminal {
  readonly #options: TerminalOptions;
  readonly #isTTY: boolean;
  readonly #queue: { readonly line: string; readonly isTypedAhead: boolean }[] = [];
  readonly #history: string[] = [];
  #reader: Interface;
  #shell: ShellStatus = { isBusy: true };
  /** The earlier lines of a command that continues, such as a here-document. */
  #unfinished = "";
  #isClosed = false;
  #isInterrupted = false;
  #hasWarned = false;
  /** Whether the last output ended without a line break. */
  #isMidLine = false;

  constructor(options: TerminalOptions) {
    this.#options = options;
    this.#isTTY = Boolean(options.input.isTTY && options.output.isTTY);
    this.#reader = this.#openReader();
    options.input.on("keypress", (_text: string, { ctrl, name }: Key) => {
      if (!ctrl || name !== "c") this.#hasWarned = false;
    });
  }

  /** Whether the input has ended. Some of its lines may still be queued. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  get hasLines(): boolean {
    return this.#queue.length > 0;
  }

  /** Returns the next command. One that had to wait is shown again, above its output. */
  takeLine(): string {
    const { line, isTypedAhead } = this.#queue.shift()!;
    const { prompt } = this.#shell;
    this.#shell = { isBusy: true, prompt };
    if (this.#isTTY && isTypedAhead) {
      this.#endLine();
      this.print(`${prompt ?? shellPrompt}${line}\n`);
    }
    return line;
  }

  /** Whether Ctrl+C has asked to interrupt a command since the last call. */
  takeInterrupt(): boolean {
    const isInterrupted = this.#isInterrupted;
    this.#isInterrupted = false;
    return isInterrupted;
  }

  showStatus(shell: ShellStatus): void {
    this.#shell = shell;
    this.#updatePrompt();
  }

  print(text: string, stream: Writable = this.#options.output): void {
    const { output } = this.#options;
    const reader = this.#reader;
    const isEditing = this.#isTTY && !this.#isClosed && (reader.getPrompt() || reader.line);
    if (text) this.#isMidLine = !text.endsWith("\n");
    if (!isEditing) return void stream.write(text);
    const { rows } = reader.getCursorPos();
    moveCursor(output, 0, -rows);
    cursorTo(output, 0);
    clearScreenDown(output);
    stream.write(text);
    this.#endLine();
    // Readline moves up by the rows of a wrapped line before it redraws it.
    output.write("\n".repeat(rows));
    reader.prompt(true);
  }

  get #isBusy(): boolean {
    return this.#shell.isBusy || this.hasLines;
  }

  get #isIdle(): boolean {
    return !this.#isBusy && this.#shell.prompt === undefined;
  }

  #openReader(): Interface {
    const { input, output } = this.#options;
    const editing = { output, history: this.#history, historySize };
    return createInterface({ input, prompt: "", ...(this.#isTTY && editing) })
      .on("line", (line) => this.#addLine(line))
      .on("SIGINT", () => this.#handleCtrlC())
      .on("SIGTSTP", () => this.#suspend())
      .on("close", () => this.#handleClose());
  }

  #addLine(text: string): void {
    const line = this.#unfinished + text;
    // A shell in a container asks for the rest of a command itself.
    const continues = this.#shell.prompt === undefined && isUnfinished(line);
    this.#unfinished = continues ? `${line}\n` : "";
    if (!continues) this.#queue.push({ line, isTypedAhead: this.#isBusy });
    this.#startLine();
  }

  #handleCtrlC(): void {
    const { output, quitWarning } = this.#options;
    const hasText = this.#reader.line !== "" || this.#unfinished !== "";
    const wantsToQuit = this.#isIdle && !hasText;
    this.#isInterrupted ||= !this.#isIdle;
    this.#queue.length = 0;
    this.#unfinished = "";
    if (hasText) {
      // These two keys erase the line.
      this.#reader.write(null, { ctrl: true, name: "e" });
      this.#reader.write(null, { ctrl: true, name: "u" });
    }
    output.write("^C\n");
    this.#reader.setPrompt("");
    if (wantsToQuit && this.#hasWarned) return this.#options.onQuit();
    if (wantsToQuit) output.write(`${quitWarning}\n`);
    this.#hasWarned = wantsToQuit;
    this.#startLine();
  }

  /** Readline closes at every Ctrl+D, but only one at an idle prompt ends the input. */
  #handleClose(): void {
    const { input, output } = this.#options;
    if (this.#isTTY) output.write("\n");
    this.#isClosed = !this.#isTTY || !input.readable || (this.#isIdle && !this.#unfinished);
    if (this.#isClosed) return;
    if (this.#shell.prompt !== undefined)
      this.#queue.push({ line: endOfInput, isTypedAhead: false });
    this.#reader = this.#openReader();
    this.#startLine();
  }

  /** Readline would stop only this process at Ctrl+Z, and leave npm in the foreground. */
  #suspend(): void {
    const { input } = this.#options;
    input.setRawMode?.(false);
    // oxlint-disable-next-line reconcile/no-stop-signal -- readline ignores Ctrl+Z on Windows
    process.kill(0, "SIGTSTP");
    input.setRawMode?.(true);
    this.#reader.prompt(true);
  }

  /** Call it when the cursor has moved to an empty line. */
  #startLine(): void {
    this.#isMidLine = false;
    this.#reader.setPrompt("");
    this.#updatePrompt();
  }

  #endLine(): void {
    if (this.#isMidLine) this.#options.output.write("\n");
    this.#isMidLine = false;
  }

  #updatePrompt(): void {
    const ownPrompt = this.#unfinished ? "> " : shellPrompt;
    const prompt = this.#isBusy ? "" : (this.#shell.prompt ?? ownPrompt);
    if (!this.#isTTY || this.#isClosed || prompt === this.#reader.getPrompt()) return;
    this.#endLine();
    this.#reader.setPrompt(prompt);
    this.#reader.prompt(true);
  }
}
