// The last word before an object is stored: k8s.io/apiserver/pkg/admission as interfaces.
import type { AdmissionOperation } from "./kubernetes/admission";
import type { UserInfo } from "./kubernetes/authentication";
import type { GroupVersionKind, GroupVersionResource, KubernetesObject } from "./kubernetes/meta";

/** The operation being admitted. Mutating plugins change `object` in place, or replace it. */
export interface AdmissionAttributes {
  readonly operation: AdmissionOperation;
  readonly kind: GroupVersionKind;
  readonly resource: GroupVersionResource;
  /** `""` if the request is for the object itself. */
  readonly subresource: string;
  readonly namespace: string;
  /** `""` for a create whose name is yet to be generated. */
  readonly name: string;
  /** The object to be stored; undefined for a delete. */
  object: KubernetesObject | undefined;
  /** The currently stored object; undefined for a create. */
  readonly oldObject: KubernetesObject | undefined;
  readonly userInfo: UserInfo;
  /** The request is checked but nothing is stored, and plugins must have no side effects. */
  readonly dryRun: boolean;
  /** Warnings for the user, which are returned whether or not the request succeeds. */
  readonly warnings: string[];
  /** Set by the chain for its plugins during the mutating phase. */
  reinvocation?: ReinvocationContext;
}

/**
 * Tracks whether a second round of mutation is needed (admission.ReinvocationContext). There is
 * never a third.
 */
export interface ReinvocationContext {
  /** True during the second round. */
  isReinvoke: boolean;
  /** A plugin sets this to request a second round. */
  shouldReinvoke: boolean;
  /** State that plugins carry from the first round to the second, by plugin name. */
  readonly values: Map<string, unknown>;
}

/** One plugin. It has `admit`, `validate`, or both. Either rejects with a `StatusError` to refuse the request. */
export interface AdmissionPlugin extends Partial<MutationInterface>, Partial<ValidationInterface> {
  readonly name: string;
  /** Whether the plugin should be called for this operation. */
  handles(operation: AdmissionOperation): boolean;
}

export interface MutationInterface {
  admit(attributes: AdmissionAttributes): Promise<void>;
}

/** Must not change the object. */
export interface ValidationInterface {
  validate(attributes: Readonly<AdmissionAttributes>): Promise<void>;
}
