import type { ObjectMeta } from "@reconcile/api";

/** The deprecated way to name a claim's or a volume's class. Kubernetes still honors it. */
export const classAnnotation = "volume.beta.kubernetes.io/storage-class";

/** A PersistentVolume or a claim. */
export interface Classified {
  readonly metadata?: Pick<ObjectMeta, "annotations">;
  readonly spec?: { readonly storageClassName?: string };
}

/** The annotation wins over the field. Undefined if neither is set, and then a claim gets the default class. */
export const storageClassOf = ({ metadata, spec }: Classified): string | undefined =>
  metadata?.annotations?.[classAnnotation] ?? spec?.storageClassName;

export const isDefaultClass = ({ metadata }: Pick<Classified, "metadata">): boolean =>
  ["storageclass", "storageclass.beta"].some(
    (prefix) => metadata?.annotations?.[`${prefix}.kubernetes.io/is-default-class`] === "true",
  );
