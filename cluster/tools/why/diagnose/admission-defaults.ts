/** Finds the objects from which admission took the values that a manifest left out. */
import type { KubernetesObject, LimitRange } from "@reconcile/api";
import type { Version } from "@/cluster/live/causes/facts";
import type { ObjectSnapshot } from "../archive";
import { overlaps, segment } from "../fields";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { say, formatValue } from "../words";

/** A field that admission has set, and the setting that made it do so. */
interface Default {
  readonly field: string;
  readonly source: ObjectSnapshot;
  readonly setting: string;
}

/** For each kind, the field that names its class, and the setting that marks the default class. */
const classFields: Readonly<Record<string, { key: string; resource: string; setting: string }>> = {
  Pod: {
    key: "priorityClassName",
    resource: "scheduling.k8s.io/priorityclasses",
    setting: ".globalDefault",
  },
  PersistentVolumeClaim: {
    key: "storageClassName",
    resource: "storage.k8s.io/storageclasses",
    setting: ".metadata.annotations[storageclass.kubernetes.io/is-default-class]",
  },
  Ingress: {
    key: "ingressClassName",
    resource: "networking.k8s.io/ingressclasses",
    setting: ".metadata.annotations[ingressclass.kubernetes.io/is-default-class]",
  },
};

/** The annotation in which LimitRanger lists the requests and limits that it has set. */
export const limitRangerNote = ({ metadata }: KubernetesObject): string =>
  metadata?.annotations?.["kubernetes.io/limit-ranger"] ?? "";

/** Lists objects as they were at a version's creation. They may have been deleted since. */
function listAt<T>(
  builder: ExplanationBuilder,
  resource: string,
  { revision }: Version,
): ObjectSnapshot<T>[] {
  const tracked = builder.ledger.all().filter((one) => one.resource === resource);
  return tracked.flatMap((one) => builder.at<T>(one, revision) ?? []);
}

function findResourceDefaults(
  builder: ExplanationBuilder,
  { tracked, version, object }: ObjectSnapshot,
): Default[] {
  const notes = limitRangerNote(object).matchAll(
    /[:;] ([^;]+) (request|limit) for (init )?container ([^;]+)/g,
  );
  return [...notes].flatMap(([, names = "", type, init, container]) => {
    const ranges = listAt<LimitRange>(builder, "limitranges", version);
    const amounts = `.spec.${init ? "initContainers" : "containers"}[${container}].resources.${type}s`;
    const defaults = `.spec.limits[Container].${type === "limit" ? "default" : "defaultRequest"}`;
    return names.split(", ").flatMap((name) => {
      const field = amounts + segment(name);
      const setting = defaults + segment(name);
      const value = builder.value(version, field);
      const source = ranges.find(
        (one) =>
          one.tracked.namespace === tracked.namespace &&
          builder.value(one.version, setting) === value,
      );
      return source ? { field, source, setting } : [];
    });
  });
}

/** Whether it is known that a new object's manifest or template lacked a key of its `spec`. */
function wasLeftOut(
  builder: ExplanationBuilder,
  { tracked, version }: ObjectSnapshot,
  key: string,
): boolean {
  const managed = builder.value(version, ".metadata.managedFields");
  if (managed) return !JSON.stringify(managed).includes(`"f:${key}"`);
  const owner = builder.read(builder.writer(version)?.task?.subject);
  if (!owner || tracked.kind !== "Pod") return false;
  return builder.value(owner.version, `.spec.template.spec.${key}`) === undefined;
}

function findClassDefaults(builder: ExplanationBuilder, created: ObjectSnapshot): Default[] {
  const entry = classFields[created.tracked.kind];
  if (!entry) return [];
  const { key, resource, setting } = entry;
  const field = `.spec.${key}`;
  const name = builder.value(created.version, field);
  if (!name || !wasLeftOut(builder, created, key)) return [];
  return listAt<KubernetesObject>(builder, resource, created.version)
    .filter(
      (one) => one.tracked.name === name && String(builder.value(one.version, setting)) === "true",
    )
    .map((source) => ({ field, source, setting }));
}

/** Returns a finding for each default that admission put into a field, or into a part of it. */
export function explainDefaults(
  builder: ExplanationBuilder,
  version: Version,
  asked: string,
): PendingStep[] {
  const created = version.follows === 0 && builder.item(version);
  // A question about a whole container or spec is not one about its defaults.
  if (!created || !/\.resources\b|ClassName$/.test(asked)) return [];
  const defaults = [
    ...findResourceDefaults(builder, created),
    ...findClassDefaults(builder, created),
  ];
  return defaults
    .filter(({ field }) => overlaps(field, asked))
    .map(({ field, source, setting }) => {
      const label = builder.label(created.tracked);
      const sourceLabel = builder.label(source.tracked);
      const value = formatValue(builder.value(version, field));
      const text = say(
        `${label} was submitted without \`${field}\`, so admission set it to ${value}, the default from ${sourceLabel}.`,
        `提交 ${label} 时没有指定 \`${field}\`，所以准入阶段填入了来自 ${sourceLabel} 的默认值 ${value}。`,
      );
      const because = [builder.field(source, setting)];
      return builder.finding(text, {
        tracked: source.tracked,
        time: version.time,
        because,
        topic: "admission",
      });
    });
}
