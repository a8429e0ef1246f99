/**
 * Ends waits on PostgreSQL connections that have fallen silent. When the server's machine dies,
 * nothing closes them, and the kernel gives up only after 15 minutes or more.
 *
 * A plain timeout would also abandon a statement that is slow or waits for a lock, which would keep
 * its place on the server. So the server is asked first, on a new connection.
 */
import type { EventEmitter } from "node:events";
import type { Socket } from "node:net";

/** How long a statement may go unanswered before the server is asked about it. */
export const answerMs = 15_000;

/** The parts of the driver's client that are needed here. */
export interface WatchedClient extends EventEmitter {
  readonly connection: { readonly stream: Socket };
}

/** Watches the connections of one pool. */
export class SilenceWatch {
  readonly #limitMs: number;
  readonly #listBusyProcesses: () => Promise<readonly number[]>;
  #busyProcesses: Promise<readonly number[]> | undefined;

  /** @param listBusyProcesses asks the server which of its processes are running a long statement */
  constructor(limitMs: number, listBusyProcesses: () => Promise<readonly number[]>) {
    this.#limitMs = limitMs;
    this.#listBusyProcesses = listBusyProcesses;
  }

  /**
   * Destroys the client's socket if its statement is lost. The statement then fails, and the pool
   * discards the client.
   * @param serverProcess the ID of the connection's server process. Behind a pooler it is unknown,
   * and any long statement may be this connection's
   */
  watch(client: WatchedClient, serverProcess: () => number | undefined): void {
    const socket = client.connection.stream;
    let answeredBytes = socket.bytesWritten;
    client.on("drain", () => (answeredBytes = socket.bytesWritten));

    const check = async () => {
      // The pool has closed this connection, and the server has not confirmed that.
      if (socket.writableEnded) return void socket.destroy();
      if (socket.bytesWritten === answeredBytes) return;

      const { bytesRead } = socket;
      const busy = await this.#askServer();
      if (socket.destroyed || socket.bytesRead !== bytesRead) return;

      const pid = serverProcess();
      const isRunning = pid === undefined ? busy.length > 0 : busy.includes(pid);
      if (isRunning) return void socket.setTimeout(this.#limitMs);

      const message = `PostgreSQL has not answered for ${this.#limitMs / 1000} s, so the connection was closed. The next query opens a new one.`;
      console.warn(message);
      socket.destroy(new Error(message));
    };
    socket.setTimeout(this.#limitMs).on("timeout", () => void check());
  }

  /** Connections that fall silent together share one question. An unreachable server runs nothing. */
  #askServer(): Promise<readonly number[]> {
    return (this.#busyProcesses ??= this.#listBusyProcesses()
      .catch(() => [])
      .finally(() => (this.#busyProcesses = undefined)));
  }
}
