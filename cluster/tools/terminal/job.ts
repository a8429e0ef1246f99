import type { BodyStream, HttpRequest } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import type { Origin } from "@/cluster/live/causes/facts";
import type { Call } from "@/cluster/shell/process";
import type { EditorText, Environment } from "../kubectl/command";
import type { Keyboard } from "../kubectl/keyboard";
import type { ForwardedPorts } from "./forwarded-ports";
import { observeWrite } from "./observe-write";
import type { ToolContext } from "../tool";

export interface JobOptions {
  readonly live: LiveCluster;
  readonly locale: keyof Text;
  readonly kubeconfig: Environment["kubeconfig"];
  readonly hasEditor: boolean;
  readonly origin: Origin;
  readonly keyboard: Keyboard | undefined;
  readonly ports: ForwardedPorts;
  readonly onOutput: (text: string) => void;
  readonly onPrinted: Environment["onPrinted"];
}

/** Lets kubectl read any path of the shell's file system. */
class ShellFiles extends Map<string, string> {
  readonly #call: Call;

  constructor(call: Call) {
    super();
    this.#call = call;
  }

  override get(name: string): string | undefined {
    return this.#call.files.read(this.#call.path(name));
  }
}

/** One run of kubectl or of a tool that reaches the cluster. */
export class Job {
  /** The number of requests and time skips under way. While there are any, virtual time passes even on a paused cluster. */
  urgent = 0;
  editor: { readonly draft: EditorText; close(saved: string | undefined): void } | undefined;
  /** Why its output could not be written. It still finishes its changes, but stops watching. */
  writeFailure: Error | undefined;
  #isOver = false;
  readonly #streams: BodyStream[] = [];
  readonly #watches: BodyStream[] = [];
  readonly #portClosers: (() => void)[] = [];
  #stopWatching = () => {};

  /** Runs until `work` ends, or until it only watches and nobody reads its output. */
  run<T>(work: Promise<T>): Promise<T | void> {
    return Promise.race([work, new Promise<void>((resolve) => (this.#stopWatching = resolve))]);
  }

  end(): void {
    this.#isOver = true;
    for (const stream of this.#streams) stream.close();
    for (const close of this.#portClosers) close();
  }

  contextFor(
    call: Call,
    stdin: string | undefined,
    {
      live,
      locale,
      kubeconfig,
      hasEditor,
      origin,
      keyboard,
      ports,
      onOutput,
      onPrinted,
    }: JobOptions,
  ): ToolContext {
    const { oldBehaviors } = live.cluster;
    const guardWriter = (write: (text: string) => void) => (text: string) => {
      if (this.#isOver) return;
      onOutput(text);
      try {
        write(text);
      } catch (error) {
        this.writeFailure ??= error as Error;
        if (this.#watches.length > 0) this.#stopWatching();
      }
    };
    const write = guardWriter(call.stdout);

    // An `urgency` of 1 counts the wait in `urgent`, and 0 lets it take its normal time.
    const wait = async <T>(start: () => Promise<T>, urgency: number): Promise<T> => {
      if (this.#isOver) throw new Error("interrupted");
      this.urgent += urgency;
      return start().finally(() => (this.urgent -= urgency));
    };

    const noteChange = () => call.terminal?.onChange?.();

    const send = (request: HttpRequest) => {
      const response = live.roundTrip(request, origin);
      observeWrite(request, response, noteChange);
      return response;
    };

    const openEditor = (draft: EditorText) =>
      new Promise<string | undefined>((resolve) => {
        const close = (saved: string | undefined) => {
          this.editor = undefined;
          resolve(saved);
        };
        this.editor = { draft, close };
      });

    return {
      live,
      write,
      stdin,
      kubeconfig,
      locale,
      call,
      origin,
      keyboard,
      noteChange,
      onOutput,
      spend: call.spend,
      unifiedDiff: live.shellModule.unifiedDiff,
      onPrinted,
      random: live.sim.random,
      listen: (port, answer) => {
        const close = this.#isOver ? () => {} : ports.listen(port, answer);
        if (close) this.#portClosers.push(close);
        return close !== undefined;
      },
      warn: guardWriter((line) => call.stderr(`${line}\n`, true)),
      openEditor: hasEditor ? openEditor : undefined,
      files: new ShellFiles(call),
      listDirectory: (path) =>
        oldBehaviors.kubectlRefusesDirectories ? undefined : call.files.list(call.path(path)),
      setTemporaryFile: (path, text) => {
        if (text === undefined) return call.files.remove(path);
        call.files.makeDirectory("/tmp");
        call.files.write(path, text);
      },
      listStored: (path) => live.stored.list(path),
      oldBehaviors,
      print: (line) => write(`${line}\n`),
      now: () => live.sim.now,
      sleep: (ms) => wait(() => live.sim.clock.sleep(ms), 0),
      // A loop that skipped its pauses would use up a mission's time in seconds.
      skip: (ms) => wait(() => live.sim.clock.sleep(ms), call.isRepeated && ms > 10 ? 0 : 1),
      roundTrip: async (request) => {
        const response = await wait(() => send(request), 1);
        const { body } = response;
        const isExec = /\/(exec|attach)\?/.test(request.url);
        // A command in a container may run forever, so only its first second is skipped.
        const startsCommand = typeof body !== "string" || request.url.includes("&keyboard=true");
        if (isExec && startsCommand && !this.#isOver)
          void wait(() => live.sim.clock.sleep(1_000), 1);
        if (typeof body === "string") return response;
        this.#streams.push(body);
        if (this.#isOver) body.close();
        const isEndless = isExec || /[?&](watch|follow)=/.test(request.url);
        if (isEndless) this.#watches.push(body);
        return {
          ...response,
          body: {
            read: () => wait(() => body.read(), isEndless ? 0 : 1),
            close: () => body.close(),
          },
        };
      },
    };
  }
}
