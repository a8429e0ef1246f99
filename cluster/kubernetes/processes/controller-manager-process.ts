import type { Capabilities, Json } from "@reconcile/api";
import { noOldBehaviors } from "@/cluster/basics/old-behaviors";
import { HorizontalController } from "../controllers/hpa/horizontal-controller";
import type { StatsSource } from "../node/kernel/kernel";
import type { AutoscalingParts } from "./autoscaling-parts";
import type { ElectionSettings } from "@/cluster/basics/client/election";
import type { ClientParts, ControllerParts } from "./parts";
import { ElectedProcess } from "./elected-process";
import { AttachDetachController } from "../storage/attach-detach-controller";
import { DeploymentController } from "../controllers/deployment-controller";
import { DisruptionController } from "../controllers/disruption-controller";
import { EndpointSliceController } from "../controllers/endpoint-slice-controller";
import { EndpointSliceMirroringController } from "../controllers/endpoint-slice-mirroring-controller";
import { EndpointsController } from "../controllers/endpoints-controller";
import { GarbageCollectorController } from "../controllers/garbage-collector-controller";
import { GitOpsController } from "../controllers/gitops/gitops-controller";
import { NamespaceController } from "../controllers/namespace-controller";
import { NodeLifecycleController } from "../controllers/node-lifecycle-controller";
import { PersistentVolumeController } from "../storage/persistent-volume-controller";
import { PodGarbageCollector } from "../controllers/pod-gc-controller";
import { ReplicaSetController } from "../controllers/replica-set-controller";
import { CronJobController } from "../controllers/cron-job-controller";
import { DaemonSetController } from "../controllers/daemon-set-controller";
import { JobController } from "../controllers/job-controller";
import { ReplicationManager } from "../controllers/replication-controller";
import { StatefulSetController } from "../controllers/stateful-set-controller";
import { TTLAfterFinishedController } from "../controllers/ttl-after-finished-controller";
import { ResourceClaimStarter } from "../controllers/resource-claim-controller";
import { ResourceQuotaController } from "../controllers/resource-quota-controller";
import { ServiceAccountsController } from "../controllers/service-accounts-controller";
import { TokensController } from "../controllers/tokens-controller";
import { EphemeralVolumeController } from "../storage/ephemeral-volume-controller";
import { ProtectionController } from "../storage/protection-controller";
import { TaintEvictionController } from "../controllers/taint-eviction-controller";

/** The controllers that only a cluster for people runs. Figures and stress tests do without their watches. */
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
  GitOpsController,
  GarbageCollectorController,
  EphemeralVolumeController,
  ResourceClaimStarter,
];

const noStats: StatsSource = () => [];

/** kube-controller-manager as a process: controllers that share their informers. */
export class ControllerManagerProcess extends ElectedProcess {
  readonly #controllers: readonly { run(): Promise<void> }[];

  constructor(
    capabilities: Capabilities,
    parts: ClientParts & ControllerParts & AutoscalingParts,
    election?: ElectionSettings,
    {
      isInteractive = false,
      scalesPods = false,
      statsOf = noStats,
      oldBehaviors = noOldBehaviors,
    } = {},
  ) {
    super("system:kube-controller-manager", capabilities, parts, election);
    const { clock, log } = capabilities;
    const context = { clock, log, parts, informers: this.informers };

    this.#controllers = [
      new ReplicaSetController(context, this.client.for(ReplicaSetController)),
      new DeploymentController(
        context,
        this.client.for(DeploymentController),
        parts.syncDeployment,
      ),
      new DisruptionController(context, this.client.for(DisruptionController)),
      new NamespaceController(context, this.client.for(NamespaceController)),
      new EndpointSliceController(context, this.client.for(EndpointSliceController)),
      new PersistentVolumeController(context, this.client.for(PersistentVolumeController)),
      new ProtectionController(context, this.client.for(ProtectionController)),
      new AttachDetachController(context, this.client.for(AttachDetachController)),
      new NodeLifecycleController(
        context,
        this.client.for(NodeLifecycleController),
        parts.NodeLifecycle,
      ),
      new PodGarbageCollector(context, this.client.for(PodGarbageCollector)),
      new TaintEvictionController(context, this.client.for(TaintEvictionController)),
      ...(scalesPods
        ? [
            new HorizontalController(
              context,
              this.client.for(HorizontalController),
              parts,
              {
                statsOf,
                reportsEveryMetric: !oldBehaviors.autoscalerOmitsMetrics,
              },
              !oldBehaviors.omitsRescaleEvents,
            ),
          ]
        : []),
      ...(isInteractive
        ? interactiveControllers.map((One) => new One(context, this.client.for(One)))
        : []),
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
