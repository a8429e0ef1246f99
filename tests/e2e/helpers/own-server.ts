import { spawn, type ChildProcess } from "node:child_process";
import path from "node:path";
import { expect } from "@playwright/test";
import { root } from "@/scripts/launcher/root.mjs";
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
  ) {
    this.url = `http://localhost:${port}`;
    this.#child = spawn(process.execPath, [path.join(checkout, "scripts", "serve.mjs")], {
      cwd: checkout,
      stdio: ["ignore", "pipe", "pipe"],
      // The checkout's .env may name a real database.
      env: {
        ...process.env,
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

  /** Starts one on `port` (a free one if not given) and resolves when it can serve. `env` is what a host sets besides. */
  static async start(
    dataDir: string,
    port?: number,
    env: Readonly<Record<string, string>> = {},
    checkout: string = root,
  ): Promise<OwnServer> {
    // Each grader takes seconds to warm up, and a test has work for one.
    const server = new OwnServer(
      port ?? (await freePort()),
      dataDir,
      { GRADER_SIZE: "1", ...env },
      checkout,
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
