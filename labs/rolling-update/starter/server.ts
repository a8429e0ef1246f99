import type { Host, Request } from "./host";

/** The web server inside each pod. It works fine, as long as it is never started or stopped under load. */
export class Server {
  readonly #host: Host;

  constructor(host: Host) {
    this.#host = host;
  }

  start(): void {
    this.#host.warmUp(() => {});
  }

  /** Answers `GET /ready`. */
  isReady(): boolean {
    return true;
  }

  onRequest(request: Request): void {
    this.#host.work(request, () => request.respond());
  }

  onSigterm(): void {
    this.#host.exit();
  }
}
