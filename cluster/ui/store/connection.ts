import type { Answer, Request, Status } from "@/cluster/session/worker/protocol";
import type { Sandbox } from "./services";

export interface Failure {
  readonly kind: "late" | "broken" | "threw";
  readonly message?: string;
}

export type Tick = Answer & { readonly status: Status };

/** The time between two ticks, in real ms. */
const tickPeriod = 150;

/** One cluster in a sandbox, from its boot until it is closed or fails. */
export class Connection {
  #sandbox: Sandbox | undefined;
  readonly #onFailure: (failure: Failure) => void;
  /** Ends the wait for the next tick. */
  #wake = (): void => {};

  constructor(sandbox: Sandbox, onFailure: (failure: Failure) => void) {
    this.#sandbox = sandbox;
    this.#onFailure = onFailure;
  }

  get isOpen(): boolean {
    return this.#sandbox !== undefined;
  }

  /** Never rejects. After a failure or `close`, the answer is empty. */
  async call(request: Request): Promise<Answer> {
    const answer = await this.#sandbox?.call(request);
    if (!answer || !this.isOpen) return {};
    if (typeof answer !== "string" && answer.error === undefined) return answer;
    this.close();
    this.#onFailure(
      typeof answer === "string"
        ? { kind: answer }
        : { kind: "threw", message: String(answer.error) },
    );
    return {};
  }

  /** Sends a request, and then ticks at once to show its effect. */
  send(request: Request): void {
    void this.call(request).then(() => this.#wake());
  }

  /** Drives the cluster's clock while the connection is open. @param speed in virtual ms per real ms */
  async keepTicking(speed: () => number, onTick: (tick: Tick) => Promise<void>): Promise<void> {
    for (let last = performance.now(); this.isOpen;) {
      const now = performance.now();
      // The clock stops in a hidden tab, and a stalled page catches up by at most one real second.
      const ms = document.hidden ? 0 : Math.min(now - last, 1_000) * speed();
      last = now;
      const { status, ...answer } = await this.call({ type: "tick", ms });
      if (!status) return;
      await onTick({ ...answer, status });
      if (!status.isUrgent) {
        await new Promise<void>((resolve) =>
          setTimeout((this.#wake = resolve), tickPeriod - (performance.now() - now)),
        );
      }
    }
  }

  close(): void {
    this.#sandbox?.close();
    this.#sandbox = undefined;
  }
}
