import type { CustomResourceDefinition } from "@reconcile/api";
import type { ResourceDefinition } from "@/labs/world/apiserver/resources/definitions";
import type { ResourceStrategy, WithSpec } from "@/labs/world/apiserver/strategy";
import { storedVersionsAfter } from "../solution/stored_versions";
import { definitionErrors, withRequiredFields } from "./validate";

const group = "apiextensions.k8s.io";

/** apiextensions-apiserver pkg/registry/customresourcedefinition/strategy.go, with the defaults of v1/defaults.go. */
const strategy: ResourceStrategy<CustomResourceDefinition> = {
  resource: { group, resource: "customresourcedefinitions" },
  kind: { group, kind: "CustomResourceDefinition" },
  version: "v1",
  namespaced: false,
  allowUnconditionalUpdate: false,
  applyDefaults(crd) {
    crd.spec = withRequiredFields(crd.spec);
    const { spec } = crd;
    const { names } = spec;
    names.singular ||= names.kind.toLowerCase();
    if (names.kind !== "") names.listKind ||= `${names.kind}List`;
    spec.conversion ??= { strategy: "None" };
    const { service } = spec.conversion.webhook?.clientConfig ?? {};
    if (service !== undefined) service.port ??= 443;
  },
  prepareForCreate(crd) {
    crd.status = { storedVersions: storedVersionsAfter([], crd.spec.versions) };
  },
  prepareForUpdate(crd, { status }) {
    crd.status = {
      ...status,
      storedVersions: storedVersionsAfter(status?.storedVersions ?? [], crd.spec.versions),
    };
  },
  validateCreate: (crd) => definitionErrors(crd),
  validateUpdate: definitionErrors,
};

/** The resource `customresourcedefinitions` itself. What sets its conditions is a controller's business. */
export const customResourceDefinitions: ResourceDefinition = {
  strategy: strategy as unknown as ResourceStrategy<WithSpec>,
  subresources: ["status"],
};
