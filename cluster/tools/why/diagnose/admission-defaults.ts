/** Finds the objects from which admission took the values that a manifest left out. */
import type { KubernetesObject, LimitRange } from "@reconcile/api";
import type { Version } from "@/cluster/live/causes/facts";
import type { Item } from "../archive";
import { overlaps, segment } from "../fields";
import type { Draft, Story } from "../story";
import { say, shown } from "../words";

/** A field that admission has set, and the setting that made it do so. */
interface Default {
  readonly field: string;
  readonly source: Item;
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
function listAt<T>(story: Story, resource: string, { revision }: Version): Item<T>[] {
  const tracked = story.ledger.all().filter((one) => one.resource === resource);
  return tracked.flatMap((one) => story.at<T>(one, revision) ?? []);
}

function findResourceDefaults(story: Story, { of, version, object }: Item): Default[] {
  const notes = limitRangerNote(object).matchAll(
    /[:;] ([^;]+) (request|limit) for (init )?container ([^;]+)/g,
  );
  return [...notes].flatMap(([, names = "", type, init, container]) => {
    const ranges = listAt<LimitRange>(story, "limitranges", version);
    const amounts = `.spec.${init ? "initContainers" : "containers"}[${container}].resources.${type}s`;
    const defaults = `.spec.limits[Container].${type === "limit" ? "default" : "defaultRequest"}`;
    return names.split(", ").flatMap((name) => {
      const field = amounts + segment(name);
      const setting = defaults + segment(name);
      const value = story.value(version, field);
      const source = ranges.find(
        (one) => one.of.namespace === of.namespace && story.value(one.version, setting) === value,
      );
      return source ? { field, source, setting } : [];
    });
  });
}

/** Whether it is known that a new object's manifest or template lacked a key of its `spec`. */
function wasLeftOut(story: Story, { of, version }: Item, key: string): boolean {
  const managed = story.value(version, ".metadata.managedFields");
  if (managed) return !JSON.stringify(managed).includes(`"f:${key}"`);
  const owner = story.read(story.writer(version)?.task?.subject);
  if (!owner || of.kind !== "Pod") return false;
  return story.value(owner.version, `.spec.template.spec.${key}`) === undefined;
}

function findClassDefaults(story: Story, created: Item): Default[] {
  const entry = classFields[created.of.kind];
  if (!entry) return [];
  const { key, resource, setting } = entry;
  const field = `.spec.${key}`;
  const name = story.value(created.version, field);
  if (!name || !wasLeftOut(story, created, key)) return [];
  return listAt<KubernetesObject>(story, resource, created.version)
    .filter((one) => one.of.name === name && String(story.value(one.version, setting)) === "true")
    .map((source) => ({ field, source, setting }));
}

/** Returns a finding for each default that admission put into a field, or into a part of it. */
export function explainDefaults(story: Story, version: Version, asked: string): Draft[] {
  const created = version.follows === 0 && story.item(version);
  // A question about a whole container or spec is not one about its defaults.
  if (!created || !/\.resources\b|ClassName$/.test(asked)) return [];
  const defaults = [...findResourceDefaults(story, created), ...findClassDefaults(story, created)];
  return defaults
    .filter(({ field }) => overlaps(field, asked))
    .map(({ field, source, setting }) => {
      const label = story.label(created.of);
      const sourceLabel = story.label(source.of);
      const value = shown(story.value(version, field));
      const text = say(
        `${label} was submitted without \`${field}\`, so admission set it to ${value}, the default from ${sourceLabel}.`,
        `提交 ${label} 时没有指定 \`${field}\`，所以准入阶段填入了来自 ${sourceLabel} 的默认值 ${value}。`,
      );
      const because = [story.field(source, setting)];
      return story.finding(text, {
        of: source.of,
        time: version.time,
        because,
        topic: "admission",
      });
    });
}
