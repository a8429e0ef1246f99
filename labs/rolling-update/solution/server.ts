import type { Host, Request } from "./host";

/** The web server inside each pod. */
export class Server {
  readonly #host: Host;
  #warm = false;
  #draining = false;
  #inFlight = 0;

  constructor(host: Host) {
    this.#host = host;
  }

  start(): void {
    this.#host.warmUp(() => {
      this.#warm = true;
    });
  }

  /** Answers `GET /ready`. */
  isReady(): boolean {
    return this.#warm && !this.#draining;
  }

  onRequest(request: Request): void {
    this.#inFlight++;
    this.#host.work(request, () => {
      request.respond();
      this.#inFlight--;
      this.#exitIfDrained();
    });
  }

  onSigterm(): void {
    this.#draining = true;
    this.#host.closeListener();
    this.#exitIfDrained();
  }

  #exitIfDrained(): void {
    if (this.#draining && this.#inFlight === 0) this.#host.exit();
  }
}
