import { isNotFound } from "@reconcile/api";
import {
  execEvents,
  execMediaType,
  type ExecInput,
} from "@/cluster/basics/protocols/exec-protocol";
import type { Invocation } from "./command";

export interface RemoteCommand {
  /** The path of a pod's `exec` or `attach`. */
  readonly path: string;
  readonly container: string;
  readonly hasStdin: boolean;
  readonly hasTty: boolean;
  readonly query: readonly (readonly [name: string, value: string])[];
}

/** Connects the terminal to a program in a container, and returns the program's exit code. */
export async function connect(call: Invocation, remote: RemoteCommand): Promise<number> {
  const keyboard = remote.hasStdin ? call.keyboard : undefined;
  const piped = remote.hasStdin ? call.stdin : undefined;

  const query = [
    ["container", remote.container],
    ["stdin", keyboard !== undefined || piped !== undefined],
    ...(keyboard ? Object.entries({ keyboard: true, tty: remote.hasTty }) : []),
    ...remote.query,
  ].map(([key, value]) => `${key}=${encodeURIComponent(value!)}`);
  const url = `${remote.path}?${query.join("&")}`;
  const post = (to: string, body?: ExecInput) =>
    call.api.send("POST", to, { accept: execMediaType, body });
  const body = await post(url);

  let session = "";
  let sending: Promise<unknown> = Promise.resolve();
  let failure: unknown;

  /** Each input waits for the one before it. A program may end without reading its input. */
  function send(input: ExecInput): void {
    sending = sending
      .then(() => post(`${url}&session=${session}`, input))
      .catch((error: unknown) => {
        if (isNotFound(error) || typeof body === "string") return;
        failure = error;
        body.close();
      });
  }

  /** The unfinished last line of standard error. It is the prompt if the program reads next. */
  let prompt = "";
  try {
    for await (const event of execEvents(body)) {
      if (event.session) {
        session = event.session;
        if (piped !== undefined) send({ text: piped, signal: "eof" });
        if (keyboard && remote.hasTty) {
          keyboard.onInterrupt = () => {
            keyboard.stopReading();
            send({ signal: "interrupt" });
          };
        }
      } else if (event.isChange) call.noteChange();
      else if (event.isReading) {
        keyboard?.read(prompt, (line) =>
          send(line === undefined ? { signal: "eof" } : { text: `${line}\n` }),
        );
        prompt = "";
      } else {
        const errors = prompt + (event.stderr ?? "");
        const isHeld = keyboard !== undefined && event.stderr !== undefined;
        const end = isHeld ? errors.lastIndexOf("\n") + 1 : errors.length;
        prompt = errors.slice(end);
        if (end > 0) call.warn(errors.slice(0, end).replace(/\n$/, ""));
        if (event.stdout) call.write(event.stdout);
        if (event.exitCode !== undefined) return event.exitCode;
      }
    }
  } finally {
    keyboard?.stopReading();
    if (keyboard) keyboard.onInterrupt = undefined;
  }
  throw failure ?? new Error("lost connection to pod");
}

/** Whether `-t` takes effect. Like kubectl, it warns if standard input is not a terminal. */
export function canUseTty({ keyboard, stdin, has, warn }: Invocation): boolean {
  if (stdin !== undefined && !has("quiet"))
    warn("Unable to use a TTY - input is not a terminal or the right kind of file");
  return keyboard !== undefined;
}
