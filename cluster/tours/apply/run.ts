/** Runs `kubectl apply` on a new cluster, and finds each step of the chain in the cluster's records. */
import type { EndpointSlice, KubernetesObject, Pod } from "@reconcile/api";
import { drain } from "@/lib/sim/testing/drain";
import { isReady } from "@/cluster/basics/objects/pod-state";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { Session, type SessionOptions } from "@/cluster/session/session";
import type { CauseRecorder } from "@/cluster/live/causes/cause-recorder";
import type { Exchange, Moment, TrackedObject, Version, Visit } from "@/cluster/live/causes/facts";
import { versionAt } from "@/cluster/live/causes/ledger";
import { applyCommand, files, setUp } from "./files";

export const stepIds = [
  ...["request", "checks", "etcd", "deployment", "replicaset", "scheduler"],
  ...["kubelet", "runtime", "ready", "endpoints", "proxy", "packet"],
] as const;
export type StepId = (typeof stepIds)[number];

/** The changes that turn the normal run into a broken one. */
export interface Variation {
  readonly before?: readonly string[];
  readonly apply?: string;
  /** Commands that show the outcome, once the cluster has had time to settle. */
  readonly look: readonly string[];
}

/** The node from which the terminal's requests start. */
export const clientNode = "n1";
/** About twice as long as the normal run takes, in seconds. */
const patience = 10;

export class ApplyRun {
  readonly session: Session;
  /** The output of the commands up to and including `kubectl apply`, and of those after it. */
  readonly printed = { apply: "", look: "" };
  /** When `kubectl apply` started, in virtual ms. */
  start = 0;
  #ruleWritten: Moment | undefined;

  constructor(options: SessionOptions) {
    this.session = new Session({ drain, addons: ["raft"], ...options });
    for (const [name, text] of Object.entries(files)) this.session.shell.files.set(name, text);
  }

  /** @param watchesRule measures when kube-proxy acts, and looks at the outcome right after that */
  static async of(
    kit: ClusterBundle,
    variation: Variation,
    watchesRule = false,
  ): Promise<ApplyRun> {
    const run = new ApplyRun({ kit });
    const { session, printed } = run;
    const { before = [], apply = applyCommand, look } = variation;
    await session.play(setUp);
    printed.apply = await session.play(before);
    run.start = run.#causes.moment.time;
    printed.apply += await session.play([apply]);
    const end = run.start + patience * 1000;
    if (!watchesRule) printed.look = await session.play([`sleep ${patience}`]);
    while (!run.forwardsTo && run.#causes.moment.time < end) await session.tick(5);
    if (run.forwardsTo) run.#ruleWritten = run.#causes.moment;
    printed.look += await session.play(look);
    return run;
  }

  get #causes(): CauseRecorder {
    return this.session.live.causes!;
  }

  /** The last request of `kubectl apply`. */
  get exchange(): Exchange | undefined {
    return [...this.#causes.requests.values()].findLast(
      (one): one is Exchange =>
        "request" in one &&
        one.request.time >= this.start &&
        !!one.request.origin?.command.includes(" apply "),
    );
  }

  /** The HTTP request to the Service. */
  get visit(): Visit | undefined {
    return [...this.#causes.requests.values()].findLast((one): one is Visit => "reply" in one);
  }

  get serviceAddress(): string | undefined {
    return this.object<KubernetesObject & { spec?: { clusterIP?: string } }>("Service")?.spec
      ?.clusterIP;
  }

  /** The pod's address and port, if the client node's kernel forwards the Service's packets there. */
  get forwardsTo(): string | undefined {
    const { chains } = this.session.live.cluster.machines.get(clientNode)!.netfilter;
    const [endpoint] =
      chains.get(`TCP ${this.serviceAddress}:80`)?.rules.flatMap(({ to }) => to ?? []) ?? [];
    return endpoint && `${endpoint.ip}:${endpoint.port}`;
  }

  /** The application's object of a kind. If it has been replaced, this is the latest one. */
  tracked(kind: string): TrackedObject | undefined {
    const objects = this.#causes.ledger.all();
    return objects.findLast((one) => one.kind === kind && /^web\b/.test(one.name));
  }

  /** That object as it was at a revision of etcd, or as it is now. */
  object<T extends KubernetesObject>(kind: string, revision = Infinity): T | undefined {
    const tracked = this.tracked(kind);
    const text = tracked && versionAt(tracked, revision)?.text;
    return text === undefined ? undefined : (JSON.parse(text) as T);
  }

  /** When each step happened. A step that did not happen is undefined. */
  moments(): Record<StepId, Moment | undefined> {
    const { exchange, visit } = this;
    const stored = this.#first("Deployment", "kubectl");
    const sent = stored?.requests[0] ?? exchange?.request;
    const status = exchange?.status;
    const node = this.object<Pod>("Pod")?.spec?.nodeName ?? "";
    const isRunning = ({ status }: Pod) => status?.phase === "Running" && !!status.podIP;
    const hasReadyPod = ({ endpoints }: EndpointSlice) =>
      !!endpoints?.some(({ conditions }) => conditions?.ready);
    return {
      request: status === undefined ? undefined : sent,
      checks: status === undefined || status === 401 || status === 403 ? undefined : sent,
      etcd: stored,
      deployment: this.#first("ReplicaSet", "DeploymentController"),
      replicaset: this.#first("Pod", "ReplicaSetController"),
      scheduler: this.#first<Pod>("Pod", "scheduler", ({ spec }) => !!spec?.nodeName),
      kubelet: this.#first("Pod", node),
      runtime: this.#first("Pod", node, isRunning),
      ready: this.#first("Pod", node, isReady),
      endpoints: this.#first("EndpointSlice", "EndpointSliceController", hasReadyPod),
      proxy: this.#ruleWritten,
      packet: visit && !visit.reply.failure && visit.reply.status === 200 ? visit : undefined,
    };
  }

  /** The first step that did not happen. */
  get stopsAt(): StepId | undefined {
    const moments = this.moments();
    return stepIds.find((id) => !moments[id]);
  }

  /** The first version of an object that this process or controller wrote, and that passes the test. */
  #first<T>(
    kind: string,
    writer: string,
    test: (object: T) => boolean = () => true,
  ): Version | undefined {
    return this.tracked(kind)?.versions.find(
      ({ text, requests }) =>
        text !== undefined &&
        requests.some(({ process, controller }) => (controller ?? process) === writer) &&
        test(JSON.parse(text) as T),
    );
  }
}
