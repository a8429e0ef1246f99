import { spawn, type ChildProcess } from "node:child_process";
import path from "node:path";
import { expect } from "@playwright/test";
import { root } from "@/scripts/launcher/root.mjs";
import { withSmallMemory } from "@/scripts/launcher/server-memory.mjs";
import { freePort } from "@/scripts/shared/free-port";

/** A server of a test's own: for stories that restart it, or that need an empty database. */
export class OwnServer {
  readonly url: string;
  /** Everything that it printed, such as the first start's token. */
  output = "";
  readonly #child: ChildProcess;

  private constructor(
    port: number,
    dataDir: string,
    env: Readonly<Record<string, string>>,
    checkout: string,
    launcher: readonly string[],
  ) {
    this.url = `http://localhost:${port}`;
    const program = path.join(checkout, "scripts", "serve.mjs");
    const small = withSmallMemory([program], process.env);
    const [command, ...args] = [...launcher, process.execPath, ...small.args];
    this.#child = spawn(command!, args, {
      cwd: checkout,
      stdio: ["ignore", "pipe", "pipe"],
      // The checkout's .env may name a real database.
      env: {
        ...small.env,
        RECONCILE_FOLDER: dataDir,
        ...env,
        PORT: String(port),
        DATA_DIR: dataDir,
      },
    });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.on("data", (chunk: Buffer) => {
        this.output += chunk.toString();
      });
    }
  }

  /**
   * Starts one on `port` (a free one if not given) and resolves when it can serve. `env` is what a host sets besides.
   * @param launcher a command that replaces itself with the command that is appended to it
   */
  static async start(
    dataDir: string,
    port?: number,
    env: Readonly<Record<string, string>> = {},
    checkout: string = root,
    launcher: readonly string[] = [],
  ): Promise<OwnServer> {
    // Each grader takes seconds to warm up, and a test has work for one.
    const server = new OwnServer(
      port ?? (await freePort()),
      dataDir,
      { GRADER_SIZE: "1", ...env },
      checkout,
      launcher,
    );
    while (server.#child.exitCode === null && server.#child.signalCode === null) {
      const answer = await fetch(`${server.url}/api/healthz`).catch(() => undefined);
      if (answer?.ok) return server;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    throw new Error(`The server ended before it could serve:\n${server.output}`);
  }

  /** The token of the first start. What is printed may arrive after the first answer. */
  async adminToken(): Promise<string | undefined> {
    const printed = /one-time token[^]*?\n\s+(\S+)\n/;
    await expect.poll(() => this.output).toMatch(printed);
    return printed.exec(this.output)?.[1];
  }

  get port(): number {
    return Number(new URL(this.url).port);
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  /** Ends it with `signal` and resolves to its exit code (null when the signal killed it). */
  stop(signal: NodeJS.Signals = "SIGTERM"): Promise<number | null> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null)
      return Promise.resolve(this.#child.exitCode);
    return new Promise((resolve) => {
      this.#child.once("exit", resolve);
      this.#child.kill(signal);
    });
  }
}
