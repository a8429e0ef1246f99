/** The API server of a controller's tests: the cluster's handlers of writes, on a store in memory. */
import {
  StatusError,
  type CustomResourceDefinition,
  type Filter,
  type KubernetesObject,
  type PolicyRule,
  type RequestHandler,
  type RoundTripper,
  type ServedResource,
  type UserInfo,
} from "@reconcile/api";
import { describeCustomSchema } from "@/cluster/kubernetes/apiserver/custom-resources/custom-resources";
import { completedStrategy } from "@/cluster/kubernetes/apiserver/custom-resources/custom-strategy";
import type { CustomSchema } from "@/cluster/kubernetes/apiserver/handlers/codec";
import { withValidOptions } from "@/cluster/kubernetes/apiserver/handlers/options";
import { withWrites } from "@/cluster/kubernetes/apiserver/handlers/writes";
import builtInSchemas from "@/cluster/kubernetes/apiserver/openapi/kubernetes-types.json" with { type: "json" };
import type { Schemas } from "@/cluster/kubernetes/apiserver/openapi/schema";
import { servedKinds } from "@/cluster/kubernetes/apiserver/registry/kinds";
import { indexKinds } from "@/cluster/kubernetes/apiserver/registry/serving";
import { withValidSelectors } from "@/cluster/kubernetes/apiserver/selectors";
import { withWarnings } from "@/cluster/kubernetes/apiserver/warnings";
import { customResources } from "@/labs/crd/registry/custom-resources";
import { referenceParts } from "@/labs/crd/registry/reference";
import { requestInfoOf } from "@/labs/handler-chain/solution/request_info";
import { routeTo } from "@/labs/handler-chain/solution/router";
import { ruleAllows } from "@/labs/rbac/solution/rules";
import { admissionOf } from "@/labs/world/apiserver/admission";
import { discovery } from "@/labs/world/apiserver/discovery";
import { MemoryStorage } from "@/labs/world/apiserver/memory-storage";
import type { ApiRequest } from "@/labs/world/apiserver/request";
import { standardResources } from "@/labs/world/apiserver/resources/definitions";
import { errorResponse } from "@/labs/world/apiserver/responses";
import { servedResources } from "@/labs/world/apiserver/served-resources";
import { prefixOf } from "@/labs/world/apiserver/strategy";
import { World } from "@/labs/world/world";
import type { Simulation } from "@/lib/sim";

export interface TestServerOptions {
  readonly crd: CustomResourceDefinition;
  /** The controller's rights. An apply that creates an object needs the right to create it. */
  readonly rules: readonly PolicyRule[];
  /** Called with a resource or a path that the server lacks. Returns the error's message. */
  explainMissing(name: string): string;
}

export interface TestServer {
  readonly forController: RoundTripper;
  readonly forTest: RoundTripper;
  /** Gives the request's object a new version, as a write by somebody else does. */
  touch(request: ApiRequest): void;
  /** Forgets the history, so that no watch can resume. */
  compact(): void;
}

const controller: UserInfo = { username: "controller" };
/** The objects of a system user are not decoded, so a test may leave out `apiVersion` and `kind`. */
const tester: UserInfo = { username: "system:test" };

const kindOf = indexKinds(servedKinds);

/** The common kinds keep the labs' light validation, so that a test can write partial objects. */
const builtInResources = [
  ...standardResources.map((resource) => {
    const { group, resource: plural } = resource.strategy.resource;
    return { ...resource, subresources: kindOf(group, plural)?.subresources ?? [] };
  }),
  ...servedKinds.filter(({ strategy }) =>
    standardResources.every(
      (each) => prefixOf(each.strategy.resource) !== prefixOf(strategy.resource),
    ),
  ),
];

export function startTestServer(sim: Simulation, options: TestServerOptions): TestServer {
  const { crd, rules, explainMissing } = options;
  const webhook = { convert: () => Promise.reject(lacking(explainMissing("conversion webhooks"))) };
  const findVersion = (version: string) => crd.spec.versions.find(({ name }) => name === version)!;
  const custom = customResources(crd, referenceParts, webhook).map(({ strategy, ...rest }) => ({
    ...rest,
    strategy: completedStrategy(strategy, findVersion(strategy.version)),
  }));
  const definitions = [...builtInResources, ...custom];
  const { store, hand } = new World(sim, { resources: definitions, collectsGarbage: true });
  const resources = servedResources({
    resources: definitions,
    storageFor: (resource) => new MemoryStorage(hand, resource),
    admission: admissionOf({}),
    identity: sim,
  });

  const definitionOf = (group: string, resource: string) =>
    group === crd.spec.group && resource === crd.spec.names.plural ? crd : undefined;

  function customSchemaOf({ group, version, resource }: ServedResource): CustomSchema | undefined {
    if (!definitionOf(group, resource)) return undefined;
    return describeCustomSchema(findVersion(version), referenceParts.codec(crd, webhook));
  }

  /** A real server may have what this one lacks, so a 404 would mislead. The project's CRD decides about its own kind. */
  const withHonestGaps: Filter = (next) => async (request, context) => {
    const info = context.info!;
    const path = [info.resource, info.subresource].filter(Boolean).join("/");
    const response = await next(request, context);
    const isServed = resources.some(
      ({ group, version, resource }) =>
        group === info.apiGroup && version === info.apiVersion && resource === path,
    );
    if (response.status !== 404 || isServed || definitionOf(info.apiGroup, info.resource))
      return response;

    const apiVersion = [info.apiGroup, info.apiVersion].filter(Boolean).join("/");
    const name = info.isResourceRequest ? `${path} (${apiVersion})` : info.path;
    return errorResponse(lacking(explainMissing(name)));
  };

  const filters = [
    withHonestGaps,
    withValidOptions,
    withValidSelectors(kindOf, definitionOf),
    withWrites({
      clock: sim.clock,
      schemas: builtInSchemas as Schemas,
      resources: () => resources,
      customSchemaOf,
      authorizer: {
        authorize: async (asked) => {
          const isAllowed = asked.user === tester || rules.some((rule) => ruleAllows(rule, asked));
          return { decision: isAllowed ? "Allow" : "NoOpinion", reason: "" };
        },
      },
    }),
  ];
  const handle = filters.reduceRight<RequestHandler>(
    (next, filter) => filter(next),
    withWarnings(
      routeTo,
      resources,
      discovery(resources, () => true),
    ),
  );
  const connect =
    (user: UserInfo): RoundTripper =>
    (request) =>
      handle(request, { audit: {}, info: requestInfoOf(request), user });

  return {
    forController: connect(controller),
    forTest: connect(tester),
    touch({ group, resource, namespace, name }) {
      const key = `${prefixOf({ group, resource: resource.split("/")[0]! })}${namespace}/${name}`;
      const stored = store.get(key);
      if (stored !== undefined) store.put(key, JSON.parse(stored) as KubernetesObject);
    },
    compact: () => store.compact(),
  };
}

const lacking = (message: string): StatusError =>
  new StatusError({ status: "Failure", code: 501, message });
