import type { Host, Request } from "./host";

export class Server {
  readonly #process: Host;
  readonly #unanswered = new Set<Request>();
  #phase: "warming" | "serving" | "draining" | "exited" = "warming";

  constructor(host: Host) {
    this.#process = host;
  }

  start(): void {
    this.#process.warmUp(() => {
      if (this.#phase === "warming") this.#phase = "serving";
    });
  }

  isReady(): boolean {
    return this.#phase === "serving";
  }

  onRequest(request: Request): void {
    this.#unanswered.add(request);
    this.#process.work(request, () => {
      request.respond();
      this.#unanswered.delete(request);
      this.#exitIfDrained();
    });
  }

  onSigterm(): void {
    if (this.#phase === "draining" || this.#phase === "exited") return;
    this.#phase = "draining";
    this.#process.closeListener();
    this.#exitIfDrained();
  }

  #exitIfDrained(): void {
    if (this.#phase !== "draining" || this.#unanswered.size > 0) return;
    this.#phase = "exited";
    this.#process.exit();
  }
}
