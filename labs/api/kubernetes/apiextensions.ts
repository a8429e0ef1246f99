// apiextensions.k8s.io/v1: custom kinds.
import type { WebhookClientConfig } from "./admission";
import type { KubernetesObject, ObjectMeta, TypeMeta } from "./meta";

/** Adds a kind to an API server. Its name is `<plural>.<group>`. */
export interface CustomResourceDefinition extends TypeMeta {
  metadata?: ObjectMeta;
  spec: CustomResourceDefinitionSpec;
  status?: CustomResourceDefinitionStatus;
}

export interface CustomResourceDefinitionSpec {
  group: string;
  names: CustomResourceDefinitionNames;
  /** `Namespaced` or `Cluster`. */
  scope: string;
  versions: CustomResourceDefinitionVersion[];
  /** How objects get from one version to another; `None` if absent. */
  conversion?: CustomResourceConversion;
  /** From v1beta1: true switches pruning off for all fields. New definitions cannot set it. */
  preserveUnknownFields?: boolean;
}

export interface CustomResourceDefinitionNames {
  plural: string;
  singular?: string;
  kind: string;
  listKind?: string;
  shortNames?: string[];
  categories?: string[];
}

export interface CustomResourceDefinitionVersion {
  name: string;
  /** Clients can use this version. */
  served: boolean;
  /** Objects are written to etcd in this version. True for exactly one. */
  storage: boolean;
  schema?: CustomResourceValidation;
  subresources?: CustomResourceSubresources;
  additionalPrinterColumns?: CustomResourceColumnDefinition[];
  /** Fields that a field selector may name. */
  selectableFields?: SelectableField[];
  deprecated?: boolean;
  deprecationWarning?: string;
}

export interface CustomResourceValidation {
  openAPIV3Schema?: JSONSchemaProps;
}

export interface CustomResourceSubresources {
  /** `{}` switches it on. */
  status?: object;
  scale?: CustomResourceSubresourceScale;
}

export interface CustomResourceSubresourceScale {
  specReplicasPath: string;
  statusReplicasPath: string;
  labelSelectorPath?: string;
}

export interface CustomResourceColumnDefinition {
  name: string;
  type: string;
  format?: string;
  description?: string;
  priority?: number;
  jsonPath: string;
}

export interface SelectableField {
  /** `.spec.color` */
  jsonPath: string;
}

export interface CustomResourceConversion {
  /** `None` changes only the apiVersion; `Webhook` calls a program. */
  strategy: string;
  webhook?: WebhookConversion;
}

export interface WebhookConversion {
  clientConfig?: WebhookClientConfig;
  conversionReviewVersions: string[];
}

export interface CustomResourceDefinitionStatus {
  acceptedNames?: CustomResourceDefinitionNames;
  conditions?: CustomResourceDefinitionCondition[];
  /** Every version in which objects may still be stored in etcd. */
  storedVersions?: string[];
}

export interface CustomResourceDefinitionCondition {
  /** `Established`: its objects are served. */
  type: string;
  status: string;
  reason?: string;
  message?: string;
  lastTransitionTime?: string;
}

/** The schema of a value: the subset of OpenAPI that definitions may use. */
export interface JSONSchemaProps {
  /** `object`, `array`, `string`, `integer`, `number` or `boolean`. */
  type?: string;
  /** The fields of an object that are known by name. */
  properties?: { [name: string]: JSONSchemaProps };
  /** For an object that is a map: the schema of all values. `true` allows any. */
  additionalProperties?: JSONSchemaProps | boolean;
  /** The schema of all items of an array. */
  items?: JSONSchemaProps;
  /** Names of fields that must be there. */
  required?: string[];
  /** The value for a missing field. */
  default?: unknown;
  /** Null is a valid value. */
  nullable?: boolean;
  enum?: unknown[];
  format?: string;
  pattern?: string;
  minLength?: number;
  maxLength?: number;
  minimum?: number;
  maximum?: number;
  exclusiveMinimum?: boolean;
  exclusiveMaximum?: boolean;
  multipleOf?: number;
  minItems?: number;
  maxItems?: number;
  uniqueItems?: boolean;
  minProperties?: number;
  maxProperties?: number;
  allOf?: JSONSchemaProps[];
  anyOf?: JSONSchemaProps[];
  oneOf?: JSONSchemaProps[];
  not?: JSONSchemaProps;
  title?: string;
  description?: string;
  example?: unknown;
  /** Keeps the fields of this object that the schema does not name. Does not apply to objects within it. */
  "x-kubernetes-preserve-unknown-fields"?: boolean;
  /** The value is a whole Kubernetes object, with apiVersion, kind and metadata. */
  "x-kubernetes-embedded-resource"?: boolean;
  /** An integer or a string, such as 80 or "http". There is no `type` then. */
  "x-kubernetes-int-or-string"?: boolean;
  /** `set`: no item twice. `map`: no two items with the same keys. `atomic` if absent. */
  "x-kubernetes-list-type"?: string;
  "x-kubernetes-list-map-keys"?: string[];
  /** `granular` if absent, or `atomic`. */
  "x-kubernetes-map-type"?: string;
  "x-kubernetes-validations"?: ValidationRule[];
}

/** A rule in CEL. */
export interface ValidationRule {
  rule: string;
  message?: string;
  messageExpression?: string;
  reason?: string;
  fieldPath?: string;
  optionalOldSelf?: boolean;
}

/** An object of a custom kind. Besides the usual parts it has whatever its schema names. */
export interface CustomResource extends KubernetesObject {
  [field: string]: unknown;
}
