/** A proxy opened no tunnel to an https server. Its reply must never count as that server's. */
export class TunnelRefused extends Error {
  /** The HTTP status of the proxy's reply. */
  readonly status: number;

  constructor(status: number) {
    super(`The proxy answered HTTP ${status} instead of opening a tunnel`);
    this.status = status;
  }
}
