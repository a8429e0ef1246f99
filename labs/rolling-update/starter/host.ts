/** A request. Each one has its own connection. */
export interface Request {
  /** Sends the response. If the process exits first, the request is lost. */
  respond(): void;
}

/** The operations available to the server process. Its port is open from the start. */
export interface Host {
  /** Loads what the application needs, then calls `done`. Requests that arrive before that fail. */
  warmUp(done: () => void): void;
  /** Does the work for a request, then calls `done`. */
  work(request: Request, done: () => void): void;
  /** Closes the port. New connections are refused, but open ones continue. */
  closeListener(): void;
  /** Ends the process at once. */
  exit(): void;
}
