import { CNIError, RpcError } from "@reconcile/api";
import { probes } from "@/cluster/session/demonstration/probes";
import { Session, toTranscript, type SessionOptions } from "@/cluster/session/session";
import { say } from "@/cluster/tools/why/words";
import type { LoggedDecision } from "../decision-log";
import type { Stop } from "../protocol";
import { FinaleRun } from "../run";
import { manifest, manifestFile } from "./manifest";
import { NodeState } from "./node-state";
import { nodeOutline } from "./outline";
import { drawNode } from "./picture";
import { nodeProbes } from "./probes";

/** About three times as long as the reference takes for any one step, in seconds. */
export const patience = 12;

/** Two nodes on a student's parts, one of which runs the pod. */
export class NodeRun extends FinaleRun<never> {
  readonly outline = nodeOutline;
  protected override readonly probes = { ...probes, ...nodeProbes };

  get node(): NodeState {
    return new NodeState(this.live);
  }

  /** The kubelet's loop is meant to run forever, and the calls of a killed kubelet never return. */
  override beginChapter(): void {
    super.beginChapter();
    this.supervisor.forgetWaiting("kubelet");
  }

  /** Stops at the very event, because a pod gets its disk, address and container in one instant. */
  override async pass(seconds: number, hasHappened = (): unknown => false): Promise<void> {
    const end = this.now + seconds * 1_000;
    const until = (): boolean => !!hasHappened() || !!this.supervisor.problem || this.now >= end;
    await this.live.sim.run({ until });
  }

  override async type(...lines: string[]): Promise<void> {
    for (const line of lines) await this.readOutput(line);
  }

  /** Runs a command like `type`, and returns its output. It may call the student's runtime, and so never return. */
  async readOutput(line: string): Promise<string> {
    const { session } = this;
    session.run([line], true);
    await this.pass(patience, () => !session.isBusy);
    const output = toTranscript(session.takeOutput());
    this.print(output);
    this.check(!session.isBusy, say("The command did not return", "命令一直没有返回"));
    return output;
  }

  /** Leaves out the main loop's decisions other than `update`, which the starter's code may have made. */
  listKubeletDecisions(from?: number): LoggedDecision[] {
    const all = this.decisionsOf("kubelet", from);
    return all.filter(({ file, call }) => file !== "kubelet.ts" || call === "update");
  }

  protected override createSession(options: SessionOptions): Session {
    const session = new Session({
      ...options,
      nodes: 2,
      addons: [],
      causes: false,
      mountsThroughDriver: true,
    });
    session.shell.files.set(manifestFile, manifest);
    return session;
  }

  /** The labs report a refused call with these errors. Each cluster has its own class `StartError`. */
  protected override isExpected(error: unknown): boolean {
    const isStartError = error instanceof Error && error.name === "StartError";
    return isStartError || error instanceof RpcError || error instanceof CNIError;
  }

  protected drawPlaces(): Stop["places"] {
    return drawNode(this.node);
  }
}
