import type { AsyncComponent, Capabilities, Json } from "@reconcile/api";
import { HorizontalController } from "@/labs/hpa/in-cluster/horizontal-controller";
import type { AutoscalingParts } from "../autoscaling-parts";
import { RESTClusterClient } from "@/labs/rest-client/in-cluster/client";
import type { ClusterClient } from "@/labs/world/client/cluster-client";
import { workAsLeader, type Candidacy } from "@/labs/leader-lease/in-cluster/election";
import type { ClientParts, ControllerParts } from "../parts";
import { InformerFactory } from "@/labs/world/client/informer-factory";
import { AttachDetachController } from "@/labs/csi/in-cluster/attach-detach-controller";
import { DeploymentController } from "@/labs/rolling-update/in-cluster/deployment-controller";
import { DisruptionController } from "@/labs/rolling-update/in-cluster/disruption-controller";
import { EndpointSliceController } from "@/labs/world/controllers/endpoint-slice-controller";
import { GarbageCollectorController } from "@/labs/world/controllers/garbage-collector-controller";
import { NamespaceController } from "@/labs/world/controllers/namespace-controller";
import { NodeLifecycleController } from "@/labs/world/controllers/node-lifecycle-controller";
import { PersistentVolumeController } from "@/labs/csi/in-cluster/persistent-volume-controller";
import { PodGarbageCollector } from "@/labs/world/controllers/pod-gc-controller";
import { ReplicaSetController } from "@/labs/world/controllers/replica-set-controller";
import { TaintEvictionController } from "@/labs/world/controllers/taint-eviction-controller";

/** kube-controller-manager as a process: controllers that share their informers. */
export class ControllerManagerProcess implements AsyncComponent {
  readonly #client: ClusterClient;
  readonly #capabilities: Capabilities;
  readonly #informers: InformerFactory;
  readonly #controllers: readonly { run(): Promise<void> }[];
  readonly #parts: ClientParts;
  readonly #candidacy: Candidacy | undefined;

  constructor(
    capabilities: Capabilities,
    parts: ClientParts & ControllerParts & AutoscalingParts,
    candidacy?: Candidacy,
    { collectsGarbage = false, scalesPods = false } = {},
  ) {
    const { clock, log } = capabilities;
    this.#capabilities = capabilities;
    this.#parts = parts;
    this.#candidacy = candidacy;
    this.#client = new RESTClusterClient(capabilities, {
      commonName: "system:kube-controller-manager",
      organizations: [],
    });
    this.#informers = new InformerFactory(capabilities, parts);
    const context = { clock, log, parts, informers: this.#informers };
    this.#controllers = [
      new ReplicaSetController(context, this.#client),
      new DeploymentController(context, this.#client, parts.syncDeployment),
      new DisruptionController(context, this.#client),
      new NamespaceController(context, this.#client),
      new EndpointSliceController(context, this.#client),
      new PersistentVolumeController(context, this.#client),
      new AttachDetachController(context, this.#client),
      new NodeLifecycleController(context, this.#client),
      new PodGarbageCollector(context, this.#client),
      new TaintEvictionController(context, this.#client),
      ...(scalesPods ? [new HorizontalController(context, this.#client, parts)] : []),
      ...(collectsGarbage ? [new GarbageCollectorController(context, this.#client)] : []),
    ];
  }

  /** How many pods the controllers believe there are. */
  show(): Json {
    return {
      pods: this.#informers
        .for("pods", () => this.#client.pods(""))
        .getIndexer()
        .listKeys().length,
    };
  }

  start(): Promise<void> {
    return workAsLeader(
      {
        capabilities: this.#capabilities,
        client: this.#client,
        parts: this.#parts,
        candidacy: this.#candidacy,
      },
      () => this.#work(),
    );
  }

  async #work(): Promise<void> {
    await Promise.all([
      this.#informers.run(),
      ...this.#controllers.map((controller) => controller.run()),
    ]);
    this.#capabilities.log.info("all controllers have ended");
  }

  onMessage(from: string, message: Json): void {
    this.#client.onMessage(from, message);
  }
}
