/** Compares two copies of etcd's contents. */
import type { KubernetesObject } from "@reconcile/api";
import type { HarmKind } from "@/lib/contract/fix-review";
import type { Text } from "@/lib/contract/text";

export interface Harm {
  readonly harm: HarmKind;
  readonly object: string;
  readonly detail: string;
  readonly text: Text;
  readonly isFinal?: boolean;
}

/** Each object's stored text, by its path below /registry. */
export type Dump = ReadonlyMap<string, string>;

export interface Change<T = KubernetesObject> {
  readonly kind: string;
  /** Such as `deployment/web`, or `deployment/shop/web` outside the namespace `default`. */
  readonly name: string;
  readonly before: T | undefined;
  /** Undefined also while the object is being deleted. */
  readonly after: T | undefined;
}

export interface Comparison {
  readonly changes: readonly Change[];
  readonly before: Dump;
  readonly after: Dump;
  /** Whether `envFrom` and `$(NAME)` count as a variable's source, as from the third edition on. */
  readonly followsSources?: boolean;
}

/** The paths of objects that controllers write all the time, and that people don't configure. */
const transient =
  /^(events\.k8s\.io\/)?events\/|^endpoints\/|\/(leases|ipaddresses|endpointslices|controllerrevisions|volumeattachments|csinodes)\/|\/kube-root-ca\.crt$|^configmaps\/kube-public\//;

const parse = <T>(text: string | undefined): T | undefined =>
  text === undefined ? undefined : (JSON.parse(text) as T);

export function nameOf({
  kind = "",
  metadata: { name, namespace } = {},
}: KubernetesObject): string {
  return [kind.toLowerCase(), namespace !== "default" && namespace, name].filter(Boolean).join("/");
}

/** The objects that differ, without those that a controller owns or that were being deleted already. */
export function compare(before: Dump, after: Dump): Comparison {
  const changes = [...new Set([...before.keys(), ...after.keys()])]
    .filter((path) => before.get(path) !== after.get(path) && !transient.test(path))
    .flatMap((path): Change[] => {
      const [old, current] = [before, after].map((dump) => parse<KubernetesObject>(dump.get(path)));
      const object = (old ?? current)!;
      const { ownerReferences = [] } = object.metadata ?? {};
      if (old?.metadata?.deletionTimestamp || ownerReferences.some(({ controller }) => controller))
        return [];
      const remaining = current?.metadata?.deletionTimestamp ? undefined : current;
      return [{ kind: object.kind ?? "", name: nameOf(object), before: old, after: remaining }];
    });
  return { changes, before, after };
}

/** @param path below /registry, such as `pods` */
export function objectsIn<T>(dump: Dump, path: string): T[] {
  return [...dump].flatMap(([key, text]) => (key.startsWith(`${path}/`) ? parse<T>(text)! : []));
}

/** The changes to these kinds of objects. */
export const changesOf = <T>({ changes }: Comparison, ...kinds: readonly string[]): Change<T>[] =>
  changes.filter(({ kind }) => kinds.includes(kind)) as Change<T>[];

/** The paths, such as `spec.ports.0.port`, at which two values differ. */
export function differingFields(a: unknown, b: unknown, path: readonly string[] = []): string[] {
  const isNested = (value: unknown): value is Record<string, unknown> =>
    typeof value === "object" && value !== null;
  if (!isNested(a) || !isNested(b)) return a === b ? [] : [path.join(".")];
  return [...new Set([...Object.keys(a), ...Object.keys(b)])].flatMap((key) =>
    differingFields(a[key], b[key], [...path, key]),
  );
}

/** Returns a function that describes harm to one object. Each text follows the object's name. */
export const reporter =
  (object: string) =>
  (harm: HarmKind, detail: string, en: string, zh: string): Harm => ({
    harm,
    object,
    detail,
    text: { en: `\`${object}\` ${en}`, zh: `\`${object}\` ${zh}` },
  });

export type Report = ReturnType<typeof reporter>;
