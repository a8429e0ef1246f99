/** The program of the image `report-server`. It is the web server of the lab `rolling-update`. */
import type { Clock, Timer } from "@reconcile/api";
import type { Server } from "@/labs/rolling-update/solution/server";
import type { Reply, Target } from "@/cluster/basics/protocols/client";
import type { Daemon, DaemonContext } from "./daemon";

const serverPort = 8080;
const warmUpMs = 4_000;
const reportMs = 8_000;

const unavailable: Reply = { status: 503, body: "503 Service Unavailable" };

/** Gives the lab's server its `Host`. `/ready` responds at once, and every other path is a slow report. */
export class ReportServer implements Daemon {
  readonly #clock: Clock;
  readonly #context: DaemonContext;
  readonly #server: Server;
  readonly #timers = new Set<Timer>();
  readonly #connections = new Set<(reply: Reply) => void>();
  #isWarm = false;
  #isListening = true;

  constructor(Program: typeof Server, clock: Clock, context: DaemonContext) {
    this.#clock = clock;
    this.#context = context;
    this.#server = new Program({
      warmUp: (done) =>
        this.#runAfter(warmUpMs, () => {
          this.#isWarm = true;
          context.log("warmed up");
          done();
        }),
      work: (_request, done) => this.#runAfter(reportMs, done),
      closeListener: () => {
        this.#isListening = false;
        context.log("closed the port");
      },
      exit: () => context.exit(0),
    });
    this.#runGuarded(() => this.#server.start());
  }

  listens(port: number): boolean {
    return this.#isListening && port === serverPort;
  }

  async serve({ path }: Target): Promise<Reply> {
    if (path === "/ready") {
      const isReady = this.#runGuarded(() => this.#server.isReady());
      return isReady ? { status: 200, body: "ready" } : unavailable;
    }
    if (!this.#isWarm) return unavailable;
    return new Promise((reply) => {
      this.#connections.add(reply);
      const respond = (): void => {
        this.#connections.delete(reply);
        reply({ status: 200, body: "Here is your report" });
      };
      this.#runGuarded(() => this.#server.onRequest({ respond }));
    });
  }

  terminate(): void {
    this.#context.log("received SIGTERM");
    this.#runGuarded(() => this.#server.onSigterm());
  }

  stop(): void {
    for (const timer of this.#timers) timer.stop();
    for (const reply of this.#connections) reply({ failure: "closed" });
  }

  #runAfter(ms: number, callback: () => void): void {
    const timer = this.#clock.setTimer(ms, () => {
      this.#timers.delete(timer);
      this.#runGuarded(callback);
    });
    this.#timers.add(timer);
  }

  /** An exception in a student's server crashes its container, and not the node. */
  #runGuarded<T>(callback: () => T): T | undefined {
    try {
      return callback();
    } catch (error) {
      this.#context.log(String(error));
      this.#context.exit(1);
      return undefined;
    }
  }
}
