import { setTimeout as sleep } from "node:timers/promises";
import type { CustomResourceDefinition } from "@reconcile/api";
import { linkStandalone } from "@/cluster/live/linker/link";
import type * as standalone from "@/cluster/real-cluster/programs";
import type { Program } from "@/cluster/real-cluster/host";
import type { Text } from "@/lib/contract/text";
import { NotUtf8Error } from "@/lib/contract/utf8";
import { onClosedOutput } from "../closed-output";
import { readClusterBundle } from "../cluster/built";
import { Refusal } from "../student/messages";
import { Api } from "./api";
import { explain } from "./explain";
import { restrictRequests } from "./guard";
import type { Connection } from "./kubeconfig";
import { Lifetime } from "./lifetime";
import { message } from "./messages";
import { OtherNamespaces } from "./other-namespaces";
import { logRequests, type Output } from "./output";
import { ensureCrd, ensureNamespace } from "./ownership";
import type { Part } from "./parts";
import { currentSources } from "./project";
import { allRights, formatRights, missingRights } from "./rights";
import { studentStack } from "./stack";
import type { StudentLabs } from "./student-labs";
import { nodeTransport } from "./transport";

/** In ms. Files are polled because editors save in ways that file watchers miss. */
const pollPeriod = 500;
/** How often to look for objects in other namespaces, in ms. */
const otherNamespacesPeriod = 3_000;
/** How long a program may take to shut down gracefully, in ms. */
const gracePeriod = 3_000;

export interface SessionOptions {
  readonly connection: Connection;
  readonly namespace: string;
  /** The current folder, or the controller's project. */
  readonly folder: string;
  readonly labs: StudentLabs;
  readonly output: Output;
  readonly reloadPart: () => Part;
}

interface Running {
  readonly lifetime: Lifetime;
  readonly program: Program;
  readonly finished: Promise<void>;
}

/** Checks the user's rights, and creates the namespace and the part's CRD. */
export async function prepareCluster(
  connection: Connection,
  part: Part,
  namespace: string,
): Promise<void> {
  const api = new Api(nodeTransport(connection));
  const missing = await missingRights(api, allRights(part, namespace), namespace);
  const rights = formatRights(missing, namespace);
  if (rights) throw new Refusal(message("missingRights", { context: connection.context, rights }));
  await ensureNamespace(api, namespace);
  if (part.crd) await ensureCrd(api, part.crd, namespace);
}

/** Runs a part against the cluster, and restarts it when its files change. */
export class Session {
  readonly #options: SessionOptions;
  readonly #table = readClusterBundle().table;
  /** The advice that was printed since the last successful request. */
  readonly #advised = new Set<string>();
  #running: Running | undefined;

  constructor(options: SessionOptions) {
    this.#options = options;
  }

  /** Runs until the process is stopped. The cluster must be prepared for the part. */
  async run(first: Part): Promise<never> {
    const { connection, namespace, labs, output, reloadPart } = this.#options;
    process.on("uncaughtException", (error) => this.#crash(error));
    const quit = () => void this.#stop().then(() => process.exit(0));
    onClosedOutput(quit);
    let part = first;
    let sources = currentSources(part.files);
    this.#start(part);
    if (part.crd) void this.#warnOfOtherNamespaces(() => part.crd!);
    // With a handler, Ctrl+C could not interrupt an endless loop. So only a program that needs one gets it.
    if (this.#running?.program.stop) {
      for (const signal of ["SIGINT", "SIGTERM"]) {
        // In a checkout, the build leaves a handler that would exit at once.
        process.removeAllListeners(signal);
        process.once(signal, quit);
      }
    }

    for (;;) {
      await sleep(pollPeriod);
      try {
        const changed = await labs.refresh();
        const before = sources;
        sources = currentSources(part.files);
        for (const [file, text] of sources) if (text !== before.get(file)) changed.push(file);
        if (changed.length === 0) continue;
        if (part.crd) {
          const next = reloadPart();
          sources = new Map([...currentSources(next.files), ...sources]);
          await prepareCluster(connection, next, namespace);
          part = next;
        }
        output.say(message("restarting", { changed: changed.join(", ") }));
        await this.#stop();
        this.#start(part);
      } catch (error) {
        output.complain(this.#describe(error));
        if (this.#running) output.complain(message("kept"));
      }
    }
  }

  async #warnOfOtherNamespaces(readCrd: () => CustomResourceDefinition): Promise<never> {
    const { connection, namespace, output } = this.#options;
    const others = new OtherNamespaces(new Api(nodeTransport(connection)), namespace);
    for (;;) {
      for (const warning of await others.listWarnings(readCrd())) output.complain(warning);
      await sleep(otherNamespacesPeriod);
    }
  }

  #start(part: Part): void {
    const { connection, namespace, labs, output } = this.#options;
    const lifetime = new Lifetime();
    const { clock, random, signal } = lifetime;
    const transport = restrictRequests(nodeTransport(connection, signal), part, namespace);
    const roundTripper = logRequests(lifetime.confine(transport), (failure) =>
      this.#advise(failure),
    );
    try {
      const programs = linkStandalone(this.#table, labs.replacements) as typeof standalone;
      const host = { clock, random, log: output.log, roundTripper, namespace };
      const program = part.program(programs, host);
      const finished = program.run().catch((error: unknown) => {
        if (!signal.aborted) this.#crash(error);
      });
      this.#running = { lifetime, program, finished };
    } catch (error) {
      lifetime.end();
      this.#crash(error);
    }
  }

  async #stop(): Promise<void> {
    if (!this.#running) return;
    const { lifetime, program, finished } = this.#running;
    if (program.stop) {
      program.stop();
      await Promise.race([finished, sleep(gracePeriod)]);
    }
    lifetime.end();
    this.#running = undefined;
  }

  #crash(error: unknown): void {
    this.#running?.lifetime.end();
    this.#running = undefined;
    this.#options.output.complain(message("crashed", { reason: this.#stack(error) }));
  }

  /** A restarting API server refuses connections, and may briefly deny requests. So the code keeps running. */
  #advise(failure: unknown): void {
    if (failure === undefined) return this.#advised.clear();
    const advice = explain(failure, this.#options.connection);
    if (!advice || this.#advised.has(advice.en)) return;
    this.#advised.add(advice.en);
    this.#options.output.complain(advice);
  }

  #describe(error: unknown): Text {
    if (error instanceof Refusal || error instanceof NotUtf8Error) return error.text;
    const reason = this.#stack(error);
    return explain(error, this.#options.connection) ?? message("loadFailed", { reason });
  }

  #stack(error: unknown): string {
    const { folder, labs } = this.#options;
    return studentStack(error, [folder, ...labs.folders.values()]);
  }
}
