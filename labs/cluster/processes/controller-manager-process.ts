import type { Capabilities, Json } from "@reconcile/api";
import { HorizontalController } from "@/labs/hpa/in-cluster/horizontal-controller";
import type { AutoscalingParts } from "../autoscaling-parts";
import type { Candidacy } from "@/labs/leader-lease/in-cluster/election";
import type { ClientParts, ControllerParts } from "../parts";
import { ElectedProcess } from "./elected-process";
import { AttachDetachController } from "@/labs/csi/in-cluster/attach-detach-controller";
import { DeploymentController } from "@/labs/rolling-update/in-cluster/deployment-controller";
import { DisruptionController } from "@/labs/rolling-update/in-cluster/disruption-controller";
import { EndpointSliceController } from "@/labs/world/controllers/endpoint-slice-controller";
import { EndpointSliceMirroringController } from "@/labs/world/controllers/endpoint-slice-mirroring-controller";
import { EndpointsController } from "@/labs/world/controllers/endpoints-controller";
import { GarbageCollectorController } from "@/labs/world/controllers/garbage-collector-controller";
import { NamespaceController } from "@/labs/world/controllers/namespace-controller";
import { NodeLifecycleController } from "@/labs/world/controllers/node-lifecycle-controller";
import { PersistentVolumeController } from "@/labs/csi/in-cluster/persistent-volume-controller";
import { PodGarbageCollector } from "@/labs/world/controllers/pod-gc-controller";
import { ReplicaSetController } from "@/labs/world/controllers/replica-set-controller";
import { CronJobController } from "@/labs/world/controllers/cron-job-controller";
import { DaemonSetController } from "@/labs/world/controllers/daemon-set-controller";
import { JobController } from "@/labs/world/controllers/job-controller";
import { ReplicationManager } from "@/labs/world/controllers/replication-controller";
import { StatefulSetController } from "@/labs/world/controllers/stateful-set-controller";
import { TTLAfterFinishedController } from "@/labs/world/controllers/ttl-after-finished-controller";
import { ResourceQuotaController } from "@/labs/world/controllers/resource-quota-controller";
import { ServiceAccountsController } from "@/labs/world/controllers/service-accounts-controller";
import { TokensController } from "@/labs/world/controllers/tokens-controller";
import { ProtectionController } from "@/labs/csi/in-cluster/protection-controller";
import { TaintEvictionController } from "@/labs/world/controllers/taint-eviction-controller";

/** The controllers that only a cluster for people runs. Figures and scenarios do without their watches. */
const interactiveControllers = [
  ReplicationManager,
  StatefulSetController,
  DaemonSetController,
  JobController,
  CronJobController,
  TTLAfterFinishedController,
  EndpointsController,
  EndpointSliceMirroringController,
  ResourceQuotaController,
  ServiceAccountsController,
  TokensController,
  GarbageCollectorController,
];

/** kube-controller-manager as a process: controllers that share their informers. */
export class ControllerManagerProcess extends ElectedProcess {
  readonly #controllers: readonly { run(): Promise<void> }[];

  constructor(
    capabilities: Capabilities,
    parts: ClientParts & ControllerParts & AutoscalingParts,
    candidacy?: Candidacy,
    { isInteractive = false, scalesPods = false } = {},
  ) {
    super("system:kube-controller-manager", capabilities, parts, candidacy);
    const { clock, log } = capabilities;
    const context = { clock, log, parts, informers: this.informers };
    this.#controllers = [
      new ReplicaSetController(context, this.client),
      new DeploymentController(context, this.client, parts.syncDeployment),
      new DisruptionController(context, this.client),
      new NamespaceController(context, this.client),
      new EndpointSliceController(context, this.client),
      new PersistentVolumeController(context, this.client),
      new ProtectionController(context, this.client),
      new AttachDetachController(context, this.client),
      new NodeLifecycleController(context, this.client),
      new PodGarbageCollector(context, this.client),
      new TaintEvictionController(context, this.client),
      ...(scalesPods ? [new HorizontalController(context, this.client, parts)] : []),
      ...(isInteractive ? interactiveControllers.map((One) => new One(context, this.client)) : []),
    ];
  }

  /** How many pods the controllers believe there are. */
  show(): Json {
    return {
      pods: this.informers
        .for("pods", () => this.client.pods(""))
        .getIndexer()
        .listKeys().length,
    };
  }

  protected async work(): Promise<void> {
    await Promise.all([
      this.informers.run(),
      ...this.#controllers.map((controller) => controller.run()),
    ]);
    this.capabilities.log.info("all controllers have ended");
  }
}
