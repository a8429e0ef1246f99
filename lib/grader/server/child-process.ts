import { fork, type ChildProcess } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import path from "node:path";
import { childMessage, type ChildMessage, type GradeEnd, type GradeOrder } from "./messages";
import { lowerPriority, niceness } from "./priority";

/** How an order ended. Only after `ended` can the child take another order. */
export type OrderOutcome =
  | { readonly kind: "ended"; readonly end: GradeEnd }
  | { readonly kind: "cancelled" }
  | { readonly kind: "tampered" }
  /** The process did not start, hung or died. As far as we know, code in QuickJS cannot cause this. */
  | { readonly kind: "lost"; readonly message: string };

/** The only folders that a child may read. */
export interface GraderFolders {
  readonly buildDir: string;
  readonly labsDir: string;
}

interface PendingOrder {
  readonly id: number;
  readonly onEvents: (json: string, ms: number) => void;
  readonly settle: (outcome: OrderOutcome) => void;
}

/**
 * A child is replaced after this many grades, in case it leaks. Starting one costs about 50 grades.
 */
const gradesPerChild = 2_000;

/** One grader process, which can be killed. However it ends, its pending order settles. */
export class GraderChild {
  readonly #process: ChildProcess;
  readonly #ready: Promise<void>;
  #current: PendingOrder | undefined;
  #grades = 0;
  #stderrTail = "";
  /** Whether the process has exited or was killed. */
  gone = false;

  /**
   * @param warmUp whether to start with a practice grade, which helps only if no order is waiting
   */
  constructor(folders: GraderFolders, warmUp: boolean) {
    const graderDir = resolveLinks(
      path.join(/* turbopackIgnore: true */ folders.buildDir, "grader"),
    );
    const labsDir = resolveLinks(folders.labsDir);
    this.#process = fork(
      /* turbopackIgnore: true */ path.join(/* turbopackIgnore: true */ graderDir, "child.mjs"),
      warmUp ? [labsDir, "warm-up"] : [labsDir],
      {
        env: {} as NodeJS.ProcessEnv,
        // A worker thread may read the working folder, whatever the flags say.
        cwd: graderDir,
        execArgv: childArguments([graderDir, labsDir]),
        stdio: ["ignore", "ignore", "pipe", "ipc"],
        serialization: "json",
      },
    );
    if (this.pid) lowerPriority(this.pid, niceness.usual);
    this.#process.stderr?.setEncoding("utf8").on("data", (text: string) => {
      this.#stderrTail = (this.#stderrTail + text).slice(-2_000);
    });
    this.#ready = new Promise((resolve, reject) => {
      this.#process.once("exit", (code, signal) => {
        reject(new Error(this.#describeExit(code, signal)));
      });
      this.#process.once("error", reject);
      this.#process.once("message", () => {
        resolve();
      });
    });
    this.#ready.catch(() => {
      this.kill();
    });
    this.#process.on("message", (message) => {
      this.#handleMessage(message);
    });
    this.#process.on("error", () => {
      this.kill();
    });
    this.#process.on("exit", (code, signal) => {
      this.gone = true;
      this.#current?.settle({ kind: "lost", message: this.#describeExit(code, signal) });
    });
  }

  /** Keeps this child from delaying the parent's exit. */
  unref(): void {
    this.#process.unref();
    this.#process.channel?.unref();
  }

  ref(): void {
    this.#process.ref();
    this.#process.channel?.ref();
  }

  /** Gives the process the priority of the slow lane, permanently. */
  lowerPriority(): void {
    if (this.pid) lowerPriority(this.pid, niceness.slowLane);
  }

  get pid(): number | undefined {
    return this.#process.pid;
  }

  /**
   * Runs one order as soon as the process is ready. Never rejects.
   * @param silenceMs the process counts as hung after this long without a message
   */
  async grade(
    order: GradeOrder,
    silenceMs: number,
    onEvents: (json: string, ms: number) => void,
    signal: AbortSignal | undefined,
  ): Promise<OrderOutcome> {
    const outcome = await new Promise<OrderOutcome>((resolve) => {
      const timer = setTimeout(() => {
        settle({
          kind: "lost",
          message: `the sandbox's process said nothing for ${silenceMs / 1_000} s`,
        });
      }, silenceMs);
      const abort = () => {
        settle({ kind: "cancelled" });
      };
      const settle = (settled: OrderOutcome) => {
        clearTimeout(timer);
        signal?.removeEventListener("abort", abort);
        this.#current = undefined;
        resolve(settled);
      };

      this.#current = {
        id: order.id,
        settle,
        onEvents: (json, ms) => {
          timer.refresh();
          onEvents(json, ms);
        },
      };

      signal?.addEventListener("abort", abort);
      if (signal?.aborted) return abort();

      const settleAsLost = (error: Error) => {
        settle({ kind: "lost", message: error.message });
      };
      this.#ready
        .then(() => {
          if (this.#current?.id !== order.id) return;
          timer.refresh();
          this.#process.send(order, (error) => {
            if (error) settleAsLost(error);
          });
        })
        .catch(settleAsLost);
    });

    const isWornOut = ++this.#grades >= gradesPerChild;
    const isBroken =
      outcome.kind !== "ended" ||
      outcome.end.stop?.code === "tampered" ||
      outcome.end.stop?.code === "out-of-memory";
    if (isWornOut || isBroken) this.kill();
    return outcome;
  }

  kill(): void {
    this.gone = true;
    this.#process.kill("SIGKILL");
    this.#current?.settle({ kind: "lost", message: "the sandbox's process was killed" });
  }

  #handleMessage(message: unknown): void {
    const parsed = childMessage.safeParse(message);
    const current = this.#current;
    if (!parsed.success) return current ? current.settle({ kind: "tampered" }) : this.kill();
    const received: ChildMessage = parsed.data;
    if (received.type === "ready" || !current || received.id !== current.id) return;
    if (received.type === "events") {
      for (const [json, ms] of received.pumps) current.onEvents(json, ms);
    } else {
      current.settle({
        kind: "ended",
        end: {
          fuel: received.fuel,
          habits: received.habits ?? [],
          ...(received.stop ? { stop: withoutUndefined(received.stop) } : {}),
          ...(received.compileStop ? { compileStop: withoutUndefined(received.compileStop) } : {}),
        },
      });
    }
  }

  #describeExit(code: number | null, signal: NodeJS.Signals | null): string {
    const errorLine = this.#stderrTail
      .trim()
      .split("\n")
      .find((line) => /error|denied|bad option|memory/i.test(line));
    return `the sandbox's process ended (${signal ?? `code ${code}`})${errorLine ? `: ${errorLine.slice(0, 300)}` : ""}`;
  }
}

/**
 * Node's permission model compares paths as text, and Node loads a module by its real path.
 * A missing folder is left for the child to report.
 */
function resolveLinks(folder: string): string {
  if (!existsSync(/* turbopackIgnore: true */ folder)) return folder;
  return realpathSync(/* turbopackIgnore: true */ folder);
}

/** Drops optional fields that are undefined. */
function withoutUndefined(
  stop: NonNullable<Extract<ChildMessage, { type: "end" }>["stop"]>,
): NonNullable<GradeEnd["stop"]> {
  return JSON.parse(JSON.stringify(stop)) as NonNullable<GradeEnd["stop"]>;
}

/**
 * Node's flags for the child: memory limits, read access to the build only, and no subprocesses.
 */
function childArguments(readable: readonly string[]): string[] {
  const memoryFlags = [
    "--stack-size=3900",
    "--wasm-max-mem-pages=2048",
    "--max-old-space-size=192",
    // By default, each thread's young generation can grow several times as large.
    "--max-semi-space-size=16",
    // V8 counts each instance's memory toward the heap, and would run a full GC every second grade.
    "--initial-old-space-size=96",
  ];
  return [
    ...memoryFlags,
    "--permission",
    "--allow-worker",
    ...readable.map(
      (folder) => `--allow-fs-read=${path.join(/* turbopackIgnore: true */ folder, "*")}`,
    ),
    "--no-warnings",
  ];
}
