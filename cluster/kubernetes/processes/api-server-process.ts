import { DroppedRequests } from "@/labs/fair-queuing/solution/dropped_requests";
import type { FlowController } from "@/labs/fair-queuing/solution/flow_controller";
import { withPriorityAndFairness } from "@/labs/fair-queuing/solution/priority_and_fairness";
import { StreamingStorage } from "../apiserver/streaming-storage";
import { discovery } from "@/labs/world/apiserver/discovery";
import type { ResourceDefinition } from "@/labs/world/apiserver/resources/definitions";
import { customResourceDefinitionKind } from "../apiserver/custom-resources/definition-kind";
import { servedResources } from "@/labs/world/apiserver/served-resources";
import { connectToEtcd, type EtcdClient } from "@/labs/world/etcd/etcd-client";
import { HttpServer } from "@/labs/world/http/server";
import { RuleResolver } from "@/labs/rbac/solution/resolver";
import type {
  AsyncComponent,
  Capabilities,
  CustomResourceDefinition,
  Json,
  Log,
  RequestHandler,
  ServedResource,
} from "@reconcile/api";

import { InformerFactory } from "@/cluster/basics/client/informer-factory";
import { withValidOptions } from "../apiserver/handlers/options";
import { withWrites } from "../apiserver/handlers/writes";
import { withOpenAPI } from "../apiserver/openapi/documents";
import type { Schemas } from "../apiserver/openapi/schema";
import type { ApiServerParts, ClientParts, StorageDecorator } from "./parts";
import { accessReviews } from "../apiserver/access-reviews";
import {
  newAdmissionConfig,
  ReadyAdmission,
  type AdmissionConfig,
} from "../apiserver/admission/admission";
import { metricsAPI } from "../controllers/hpa/metrics-api";
import type { StatsSource } from "../node/kernel/kernel";
import { keepKubernetesService } from "../apiserver/kubernetes-service";
import { ServiceAllocator } from "../apiserver/service-allocator";
import { runCompactor } from "../apiserver/compactor";
import { LiveCustomResources } from "../apiserver/custom-resources/custom-resources";
import { DefinitionConditions } from "../apiserver/custom-resources/definition-conditions";
import { withDefinitionState } from "../apiserver/custom-resources/definition-state";
import { evictions } from "../apiserver/eviction";
import { followConfiguration } from "../apiserver/flow-control";
import { ClusterRoleAggregationController } from "../controllers/aggregation-controller";
import { escalationAdmission } from "../apiserver/rbac/escalation-admission";
import { withServiceAccountTokens } from "../apiserver/rbac/token-authenticator";
import { ServiceAccountTokens } from "../apiserver/service-account/tokens";
import { LiveRBAC } from "../apiserver/rbac/live-rbac";
import { withListQueue } from "../apiserver/list-queue";
import { LoopbackClient } from "../apiserver/loopback";
import { keepSystemNamespaces } from "../apiserver/admission/namespaces";
import { KubeletProxy } from "../apiserver/kubelet-proxy";
import { withMirrorPods, type MirrorPodSource } from "../apiserver/mirror-pods";
import { servedKinds } from "../apiserver/registry/kinds";
import {
  discoverable,
  indexKinds,
  withDeprecations,
  withKindWarnings,
  type WarningRewriter,
} from "../apiserver/registry/serving";
import { withDecodedPath } from "../apiserver/request-path";
import { withRESTConventions } from "../apiserver/rest-conventions";
import { withValidSelectors } from "../apiserver/selectors";
import { withJSONPatchQuirks } from "../apiserver/json-patch";
import { withPartialMetadata } from "../apiserver/partial-metadata";
import { createSystemPriorityClasses } from "../apiserver/priority";
import { withTables } from "../apiserver/tables";
import { withWarnings } from "../apiserver/warnings";
import { withWatchTimeout } from "../apiserver/watch-timeout";
import { withSampleWebhooks } from "../apiserver/admission/sample-webhooks";
import { WebhookClients } from "../apiserver/admission/webhook-clients";
import { onlyFloodWebhook, throughServices } from "../apiserver/admission/webhook-services";

const kinds = [...servedKinds, customResourceDefinitionKind];
const kindOf = indexKinds(kinds);

/**
 * kube-apiserver as a process: the handler chain in front of the registries of all resources, and these on a connection to etcd. It keeps nothing of its own:
 * a crash loses its caches and its connections.
 */
export class ApiServerProcess implements AsyncComponent {
  readonly #etcd: EtcdClient;
  readonly #webhooks: WebhookClients;
  readonly #kubeletProxy: KubeletProxy;
  readonly #http: HttpServer;
  readonly #log: Log;
  readonly #clock: Capabilities["clock"];
  readonly #client: LoopbackClient;
  readonly #informers: InformerFactory;
  readonly #admissionConfig: AdmissionConfig;
  readonly #services: ServiceAllocator;
  readonly #roleAggregation: ClusterRoleAggregationController;
  readonly #policyToStore: LiveRBAC | undefined;
  readonly #flowControl: FlowController;
  readonly #definitionConditions: DefinitionConditions;
  /** Requests by status code, for whoever looks on. */
  readonly served: Record<string, number> = {};

  constructor(
    capabilities: Capabilities,
    parts: ApiServerParts & ClientParts,
    etcd: string | EtcdClient = "etcd",
    schemas: Schemas = {},
    /** In a figure or a test, the built-in roles apply but aren't stored, and a webhook's server may be a process of the simulation. */
    isInteractive = false,
    mirrorPods?: MirrorPodSource,
    statsOf: StatsSource = () => [],
    /** The bytes of lists that it can encode in a second. There is no limit if it is absent. */
    listRate?: number,
    rewriteWarnings?: WarningRewriter,
  ) {
    const { clock, log, random } = capabilities;
    this.#clock = clock;
    this.#log = log;

    this.#etcd = typeof etcd === "string" ? connectToEtcd(capabilities, etcd) : etcd;
    this.#webhooks = new WebhookClients(capabilities);
    this.#client = new LoopbackClient(() => resources, clock, parts.probe);
    const connect = throughServices(
      this.#client,
      clock,
      isInteractive
        ? withSampleWebhooks(onlyFloodWebhook(this.#webhooks.connect))
        : this.#webhooks.connect,
    );
    this.#kubeletProxy = new KubeletProxy(capabilities, this.#client);
    this.#informers = new InformerFactory(capabilities, parts);

    const rbac = new LiveRBAC(this.#informers, this.#client);
    this.#policyToStore = isInteractive ? rbac : undefined;
    this.#roleAggregation = new ClusterRoleAggregationController(
      { clock, log, parts, informers: this.#informers },
      this.#client,
    );
    const resolver = new RuleResolver(rbac);
    const authorizer = parts.authorizer(resolver);

    this.#admissionConfig = newAdmissionConfig({
      escalation: escalationAdmission(resolver, authorizer),
      capabilities,
      informers: this.#informers,
      client: this.#client,
      resources: () => resources,
      connect,
    });
    const admission = new ReadyAdmission(
      parts.admission(this.#admissionConfig),
      () => this.#informers.hasSynced(),
      clock,
    );

    this.#services = new ServiceAllocator(random);
    const decorate = parts.storage({ clock, log });
    const serve = (
      definitions: readonly ResourceDefinition[],
      decorated: StorageDecorator = (storage) => storage,
    ) =>
      servedResources({
        resources: definitions,
        storageFor: (resource) => decorated(new StreamingStorage(this.#etcd, resource), resource),
        admission: withKindWarnings(this.#services.around(admission), kindOf, rewriteWarnings),
        identity: { clock, random },
      });
    const registries = kinds.flatMap((kind) =>
      serve([kind], kind.watchCache ? decorate : undefined),
    );
    const tokens = new ServiceAccountTokens(this.#client, { clock, random });
    const builtIn = [
      ...this.#services.serve(registries),
      evictions(registries, clock),
      ...metricsAPI(this.#client, clock, statsOf),
      ...accessReviews(authorizer, resolver),
      ...tokens.resources,
    ];

    let resources: readonly ServedResource[] = builtIn;
    const definitions = this.#informers.for<CustomResourceDefinition>(
      "customresourcedefinitions",
      () => this.#client.listerWatcher("customresourcedefinitions"),
    );
    const definitionOf = (group: string, resource: string) =>
      definitions.getIndexer().getByKey(`${resource}.${group}`);
    const routerOf = () =>
      withWarnings(
        parts.routeTo,
        resources,
        discovery(
          resources.map((one) =>
            discoverable(
              one,
              kindOf(one.group, one.resource) ?? definitionOf(one.group, one.resource)?.spec.names,
            ),
          ),
          () => true,
        ),
      );
    let router = routerOf();

    const custom = new LiveCustomResources(
      {
        definitions,
        parts: parts.customResources,
        connect,
        // Without a cache: nobody could end it when the definition changes.
        serve,
      },
      () => {
        resources = [...builtIn, ...custom.resources];
        router = routerOf();
      },
    );
    this.#definitionConditions = new DefinitionConditions(
      { clock, log, parts, informers: this.#informers },
      this.#client,
      () => resources,
    );

    this.#flowControl = parts.flowController({ clock });
    followConfiguration(this.#flowControl, this.#informers, this.#client);
    // Upstream has this filter in the place of the limits, before authorization. Here the chain is a student's, and knows no such filter.
    const fair = withPriorityAndFairness(this.#flowControl, new DroppedRequests(clock));

    const filters = [
      fair,
      withListQueue(capabilities, listRate),
      withOpenAPI({ schemas, resources: () => resources, definitionOf }),
      withDeprecations(kindOf),
      withValidOptions,
      withPartialMetadata,
      withRESTConventions(kindOf),
      withValidSelectors(kindOf, definitionOf),
      withJSONPatchQuirks,
      withWrites({
        clock,
        authorizer,
        schemas,
        resources: () => resources,
        customSchemaOf: (one) => custom.schemaOf(one),
      }),
      withDefinitionState(definitionOf),
      withTables(clock, definitionOf, kindOf),
      withMirrorPods(mirrorPods, kindOf("", "pods")!.strategy.fieldsOf!, clock),
      this.#kubeletProxy.filter,
      withWatchTimeout(capabilities),
    ];
    const handle = parts.buildHandlerChain(
      {
        clock,
        log,
        authenticator: withServiceAccountTokens(parts.authenticator, tokens),
        authorizer,
        audit: () => {},
        limits: { readOnly: Infinity, mutating: Infinity },
      },
      filters.reduceRight<RequestHandler>(
        (next, filter) => filter(next),
        (request, context) => router(request, context),
      ),
    );

    this.#http = new HttpServer(capabilities, async (request) => {
      const response = await handle(withDecodedPath(request));
      this.served[response.status] = (this.served[response.status] ?? 0) + 1;
      return response;
    });
  }

  async start(): Promise<void> {
    this.#flowControl.start();
    const informers = this.#informers.run();
    await this.#informers.waitForSync(this.#clock);
    const own = { clock: this.#clock, log: this.#log };
    await Promise.all([
      informers,
      keepSystemNamespaces(this.#admissionConfig.namespaces, this.#client, own),
      this.#services.repair(own),
      keepKubernetesService(this.#client, own),
      this.#roleAggregation.run(1),
      this.#policyToStore?.bootstrap(own),
      runCompactor(this.#etcd, own),
      createSystemPriorityClasses(this.#client, this.#clock),
      this.#definitionConditions.run(),
    ]);
  }

  onMessage(from: string, message: Json): void {
    if (
      !this.#etcd.onMessage(from, message) &&
      !this.#webhooks.onMessage(from, message) &&
      !this.#kubeletProxy.onMessage(from, message)
    )
      this.#http.onMessage(from, message);
  }
}
