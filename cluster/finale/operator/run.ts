import type { Text } from "@/lib/contract/text";
import type { ProcessHandle } from "@/lib/sim";
import type { Probes } from "@/cluster/session/demonstration/probe";
import { Session, type SessionOptions } from "@/cluster/session/session";
import { say } from "@/cluster/tools/why/words";
import { isFailedRequest } from "@/labs/operator/failed-request";
import type { LoggedDecision } from "../decision-log";
import type { FinaleOutline } from "../outline";
import type { Stop } from "../protocol";
import { FinaleRun } from "../run";
import { Database } from "./database";
import { files } from "./files";
import { operatorOutline } from "./outline";
import { drawSnapshot } from "./picture";
import { createProbes } from "./probes";
import { linkReconcile, OperatorProcess, processNames } from "./process";
import type { Write } from "./requests";

/** The cluster in which a student's operator runs. The view of a stop is the time to draw. */
export class OperatorRun extends FinaleRun<{ readonly time: number }> {
  readonly outline: FinaleOutline = operatorOutline;
  /** The operator's writes that have succeeded, in their order. */
  readonly writes: Write[] = [];
  unansweredWrites = 0;
  /** The ids of the chapters that have reached their end. */
  readonly played = new Set<string>();
  /** The kind of object whose informer reports its decisions. */
  followedKind = "EtcdCluster";
  /** The operator is killed after the first write that passes this test, before it gets the response. */
  isLastWrite: ((write: Write) => boolean) | undefined;
  protected override readonly probes: Probes = createProbes(this);
  #database: Database | undefined;
  #process: ProcessHandle<OperatorProcess> | undefined;
  #options: SessionOptions | undefined;

  get database(): Database {
    return this.#database!;
  }

  get process(): ProcessHandle<OperatorProcess> {
    return this.#process!;
  }

  startOperator(): void {
    const { kit, replacements = {} } = this.#options!;
    this.#process = this.live.sim.spawn(processNames.operator, (capabilities) => {
      const reconcile = linkReconcile(kit.table, replacements);
      return new OperatorProcess(capabilities, this.live.cluster.parts, reconcile);
    });
  }

  noteWrite(write: Write): Promise<void> | void {
    this.writes.push(write);
    if (!this.isLastWrite?.(write)) return;
    this.isLastWrite = undefined;
    this.process.crash();
    this.supervisor.forgetWaiting("operator");
    return new Promise<never>(() => {});
  }

  /** A write changes the state before its response arrives, and only then becomes a decision. So this waits for both. */
  expectState(seconds: number, hasHappened: () => boolean, missed: Text): Promise<void> {
    return this.expect(seconds, () => hasHappened() && this.unansweredWrites === 0, missed);
  }

  /** Other processes have informers and work queues too. Their decisions are left out. */
  override decisionsOf(part: Stop["part"], from?: number, to?: number): LoggedDecision[] {
    const decisions = super.decisionsOf(part, from, to);
    return decisions.filter(
      ({ process }) => part === "operator" || process === processNames.operator,
    );
  }

  protected override isExpected(error: unknown): boolean {
    return isFailedRequest(error);
  }

  protected override followsInformer(process: string, kind: string | undefined): boolean {
    return process === processNames.operator && kind === this.followedKind;
  }

  protected override createSession(options: SessionOptions): Session {
    const session = new Session({ ...options, addons: [] });
    for (const [name, text] of Object.entries(files)) session.shell.files.set(name, text);
    this.#options = options;
    this.#database = new Database(session.live);
    return session;
  }

  protected drawPlaces(_place: string, view?: { readonly time: number }): Stop["places"] {
    const isKilled = this.#process?.running === false;
    const operator = isKilled ? { note: say("killed", "已被杀掉") } : {};
    return { ...drawSnapshot(this.database.stateAt(view?.time)), operator };
  }
}
