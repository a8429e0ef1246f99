/** Why a container's variable has its value, and why a custom resource lacks a field. */
import { deepEqual, type Container, type CustomResourceDefinition, type Pod } from "@reconcile/api";
import type { ObjectSnapshot } from "../archive";
import { keyOf, segment, valueAt, type Path } from "../fields";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { say, formatValue } from "../words";
import { sourcesOf } from "./container-inputs";

/** The version of the pod that first reported the container's current run. */
const startOf = (builder: ExplanationBuilder, { version }: ObjectSnapshot<Pod>, name: string) =>
  builder.setter(version, `.status.containerStatuses[${name}].containerID`) ?? version;

/** The keys that a container mounts with `subPath`. @param field the volume's */
function subPathKeys(
  { object }: ObjectSnapshot<Pod>,
  { volumeMounts = [] }: Container,
  field: string,
) {
  const volume = object.spec?.volumes?.find(({ name }) => field.endsWith(`[${name}]`));
  const { items = [] } = volume?.configMap ?? volume?.secret ?? {};
  return volumeMounts.flatMap(({ name, subPath }) =>
    subPath && name === volume?.name
      ? (items.find(({ path }) => path === subPath)?.key ?? subPath)
      : [],
  );
}

/** A ConfigMap or Secret that has changed since a container copied it, into variables or into a `subPath` mount. */
export function outdatedSettings(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
): PendingStep | undefined {
  for (const container of pod.object.spec?.containers ?? []) {
    const { name } = container;
    const { revision } = startOf(builder, pod, name);
    for (const wanted of sourcesOf({ pod, container, field: `.spec.containers[${name}]` })) {
      const isVolume = wanted.from.startsWith(".spec.volumes");
      const tracked = builder.ledger.find(wanted);
      const atStart = builder.at(tracked, revision);
      const current = builder.at(tracked);
      if (!atStart || !current) continue;
      const path = (isVolume ? subPathKeys(pod, container, wanted.from) : [wanted.key])
        .map((key) => (key ? `.data${segment(key)}` : ".data"))
        .find(
          (one) =>
            !deepEqual(builder.value(atStart.version, one), builder.value(current.version, one)),
        );
      if (!path) continue;
      const label = builder.label(current.tracked);
      const podLabel = builder.label(pod.tracked);
      const copy = isVolume
        ? say("a `subPath` mount is", "`subPath` 挂载的文件")
        : say("variables are", "环境变量");
      const text = say(
        `Container ${name} of ${podLabel} still has old values from ${label}. That changed after the container started, and ${copy.en} set only at the start.`,
        `${podLabel} 的容器 ${name} 用的还是 ${label} 的旧值：后者在容器启动之后才被修改，而${copy.zh}只在启动时设置。`,
      );
      return builder.finding(text, {
        tracked: pod.tracked,
        because: [builder.field(current, path)],
        topic: "environment",
      });
    }
  }
  return undefined;
}

/** `env` wins over `envFrom`, and a later source over an earlier one. They are read when the container starts. */
export function explainVariable(
  builder: ExplanationBuilder,
  pod: ObjectSnapshot<Pod>,
  name: string,
): PendingStep[] {
  const { tracked, object } = pod;
  const containers = object.spec?.containers ?? [];

  return containers.slice(0, 3).map((container) => {
    const field = `.spec.containers[${container.name}]`;
    const started = startOf(builder, pod, container.name);
    const envEntry = container.env?.findLast((one) => one.name === name);

    const owner = builder.topOwner(pod);
    const inTemplate = `.spec.template${field}.env[${name}]`;
    const isRemoved =
      owner.tracked !== tracked &&
      builder.value(owner.version, inTemplate) === undefined &&
      !!builder.setter(owner.version, inTemplate)?.follows;

    // These are the ConfigMaps and Secrets that could have supplied the variable, as they were at the start.
    const candidates = sourcesOf({ pod, container, field }).flatMap((wanted, i) => {
      const isOwn = wanted.from === `${field}.env[${name}]`;
      const prefix = container.envFrom?.[i]?.prefix ?? "";
      if (!isOwn && !(wanted.from.endsWith("envFrom") && name.startsWith(prefix))) return [];
      const source = builder.at(builder.ledger.find(wanted), started.revision);
      const path = `.data${segment(wanted.key ?? name.slice(prefix.length))}`;
      return source ? [{ source, path, isOwn, value: builder.value(source.version, path) }] : [];
    });
    const winner = candidates.findLast(({ isOwn, value }) =>
      envEntry ? isOwn : value !== undefined,
    );

    // A variable that was removed from `env` was never expected in the other sources.
    const steps = (isRemoved && !envEntry && !winner ? [] : candidates).map((candidate) => {
      const { source, path, value } = candidate;
      const label = builder.label(source.tracked);
      const current = builder.at(source.tracked);
      const isOutdated = current && builder.value(current.version, path) !== value;
      const keys = Object.keys(builder.value(source.version, ".data") ?? {}).join(", ");

      const text = isOutdated
        ? say(
            `${label} changed after the container started, and variables are set only at the start.`,
            `${label} 在容器启动之后才被修改，而环境变量只在启动时设置。`,
          )
        : value === undefined
          ? say(
              `${label} has no key ${name}. Its keys are: ${keys}.`,
              `${label} 里没有键 ${name}，现有的键是：${keys}。`,
            )
          : candidate !== winner &&
            say(
              `${label} also sets ${name}, but ${envEntry ? "`env`" : "a later entry of `envFrom`"} takes precedence.`,
              `${label} 也设置了 ${name}，但${envEntry ? " `env` " : " `envFrom` 里靠后的条目"}优先。`,
            );

      const write = builder.field(isOutdated ? current : source, path);
      return text
        ? builder.finding(text, { tracked: source.tracked, because: [write], topic: "environment" })
        : write;
    });

    const from = winner ? builder.label(winner.source.tracked) : "`env`";
    const value = winner?.source.tracked.kind === "ConfigMap" ? winner.value : envEntry?.value;
    const setting = value === undefined ? name : `${name}=${formatValue(value)}`;
    const en = `Container ${container.name} of ${builder.label(tracked)}`;
    const zh = `${builder.label(tracked)} 的容器 ${container.name} `;
    const text =
      envEntry || winner
        ? say(`${en} gets ${setting} from ${from}.`, `${zh}从 ${from} 得到了 ${setting}。`)
        : say(
            `${en} gets no ${name} from \`env\` or \`envFrom\`.`,
            `${zh}没有从 \`env\` 或 \`envFrom\` 得到 ${name}。`,
          );

    const declared =
      isRemoved && !envEntry && !winner
        ? builder.field(owner, inTemplate)
        : builder.field(pod, envEntry ? `${field}.env[${name}]` : `${field}.envFrom`);
    return builder.finding(text, { tracked, because: [declared, ...steps], topic: "environment" });
  });
}

interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly additionalProperties?: unknown;
  readonly "x-kubernetes-preserve-unknown-fields"?: boolean;
}

/** The path of the first property that a schema lacks, relative to the schema. */
function findMissingProperty(
  schema: Schema | undefined,
  [first, ...rest]: Path,
): string | undefined {
  if (!schema || !first || schema.additionalProperties) return undefined;
  const [step, next] = schema.items
    ? [".items", schema.items]
    : [`.properties${first}`, valueAt(schema.properties, [first]) as Schema | undefined];
  if (!next) return schema["x-kubernetes-preserve-unknown-fields"] ? undefined : step;
  const missingPath = findMissingProperty(next, rest);
  return missingPath && step + missingPath;
}

/** The API server prunes an object with the schema of the version in which it is written, and of that in which it is stored. */
export function explainPrunedField(
  builder: ExplanationBuilder,
  { tracked, object }: ObjectSnapshot,
  path: Path,
): PendingStep[] {
  const name = tracked.resource.replace(/^(.*)\/(.*)$/, "$2.$1");
  const definition = builder.get<CustomResourceDefinition>(
    "apiextensions.k8s.io/customresourcedefinitions",
    "",
    name,
  );
  if (!definition || /^(metadata|apiVersion|kind)$/.test(keyOf(path[0]!))) return [];
  const metadataJson = JSON.stringify(object.metadata ?? {});
  return definition.object.spec.versions.flatMap((version) => {
    const isUsed =
      version.storage ||
      metadataJson.includes(`"apiVersion":"${definition.object.spec.group}/${version.name}"`);
    const missingPath =
      isUsed && findMissingProperty(version.schema?.openAPIV3Schema as Schema, path);
    if (!missingPath) return [];
    const label = builder.label(definition.tracked);
    const field = path.join("");
    const how = version.storage
      ? say("stores the object", "存储")
      : say("received the object", "收到");
    const text = say(
      `The API server drops \`${field}\`. It ${how.en} as ${version.name}, and that version's schema in ${label} lacks the field.`,
      `API Server 会丢弃 \`${field}\`：它以 ${version.name} 版本${how.zh}这个对象，而 ${label} 中该版本的 schema 没有这个字段。`,
    );
    const because = [
      builder.field(
        definition,
        `.spec.versions[${version.name}].schema.openAPIV3Schema${missingPath}`,
      ),
    ];
    return builder.finding(text, { tracked: definition.tracked, because, topic: "pruning" });
  });
}
