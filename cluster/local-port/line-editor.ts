import { createInterface, type Interface } from "node:readline";
import { PassThrough, Writable } from "node:stream";
import type { ExecInput } from "@/cluster/basics/protocols/exec-protocol";

/** The container's side of a terminal: it echoes and edits the keys that are typed, and passes on whole lines. */
export class LineEditor {
  readonly #keys = new PassThrough();
  readonly #lines: Interface;
  readonly #show: (text: string) => void;
  readonly #send: (input: ExecInput) => void;

  constructor(show: (text: string) => void, send: (input: ExecInput) => void) {
    this.#show = show;
    this.#send = send;
    const output = new Writable({
      write(chunk: Buffer, _encoding, done) {
        show(chunk.toString());
        done();
      },
    });
    this.#lines = createInterface({ input: this.#keys, output, terminal: true, prompt: "" })
      .on("line", (line) => {
        this.#lines.setPrompt("");
        send({ text: `${line}\n` });
      })
      .on("SIGINT", () => {
        // Ctrl+E and Ctrl+U clear the line.
        for (const name of ["e", "u"]) this.#lines.write(null, { ctrl: true, name });
        show("^C\r\n");
        send({ signal: "interrupt" });
      })
      // Without a listener, Ctrl+Z would suspend this process.
      .on("SIGTSTP", () => {});
  }

  type(keys: string): void {
    for (const part of keys.split(/(?=\x04)|(?<=\x04)/)) {
      if (part === "\x04" && this.#lines.line === "") this.#send({ signal: "eof" });
      else this.#keys.write(part);
    }
  }

  /** Shows a command's output. Its unfinished last line is the prompt that editing redraws. */
  print(text: string): void {
    this.#lines.setPrompt(text.slice(text.lastIndexOf("\n") + 1));
    this.#show(text.replaceAll("\n", "\r\n"));
  }

  close(): void {
    this.#lines.close();
  }
}
