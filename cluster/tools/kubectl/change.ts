import { isValidLabelValue, type KubernetesObject } from "@reconcile/api";
import { pairsOf } from "@/cluster/basics/printers/format";
import { parseYaml } from "@/cluster/basics/serializer/yaml";
import {
  parseChoiceFlag,
  integer,
  keyValues,
  requireFlag,
  withFlags,
  type Command,
  type Commands,
  type Invocation,
} from "./command";
import { deleteAll } from "./delete";
import { forEach, whenDoing } from "./errors";
import { readFile } from "./manifests";
import { toJson } from "./output";
import { sendRaw } from "./raw";
import { forEachManifest, selecting, targets, type Target } from "./targets";
import { getCurrentObject, poll } from "./waiting";
import {
  create,
  dryRunOf,
  jsonPatch,
  mergePatch,
  patch,
  report,
  strategicPatch,
  writeQuery,
  writing,
} from "./writes";

const patchTypes = new Map([
  ["strategic", strategicPatch],
  ["merge", mergePatch],
  ["json", jsonPatch],
]);

/** Splits `pod web a=1 b-` into what names objects and what changes them. */
export function splitChanges(
  { args }: Invocation,
  change = /=|-$/,
): [names: string[], changes: string[]] {
  const firstChange = args.findIndex((arg) => change.test(arg));
  return firstChange < 0 ? [[...args], []] : [args.slice(0, firstChange), args.slice(firstChange)];
}

/** Splits `a=1 b-` into what is set and what is removed. */
export function parseChanges(changes: readonly string[]) {
  const isRemoval = (one: string) => /^[^=]+-$/.test(one);
  return {
    added: keyValues(changes.filter((one) => !isRemoval(one))),
    removed: changes.filter(isRemoval).map((one) => one.slice(0, -1)),
  };
}

function checkLabelValues(labels: Readonly<Record<string, string>>): void {
  for (const [key, value] of Object.entries(labels)) {
    if (value.includes("=")) throw new Error(`invalid label spec: ${key}=${value}`);
    const problems = isValidLabelValue(value).join(";");
    if (problems) throw new Error(`invalid label value: "${key}=${value}": ${problems}`);
  }
}

function metadataCommand(field: "labels" | "annotations", summary: Command["summary"]): Command {
  const isLabel = field === "labels";
  return {
    summary,
    usage: "TYPE NAME KEY=VALUE|KEY-",
    flags: `${selecting} overwrite list ${writing}`,
    async run(call) {
      const [names, changes] = splitChanges(call);
      if (changes.length === 0 && !call.has("list"))
        throw new Error(`at least one ${field.slice(0, -1)} update is required`);
      const lateName = changes.find((one) => !/=|-$/.test(one));
      if (lateName) {
        throw new Error(
          `all resources must be specified before ${field.slice(0, -1)} changes: ${lateName}`,
        );
      }

      const { added, removed } = parseChanges(changes);
      if (isLabel && !call.oldBehaviors.labelSendsInvalidValues) checkLabelValues(added);
      // The old behavior finds the mistake only after the server has refused the patch.
      const explainRefusal = (error: unknown): never => {
        if (isLabel) checkLabelValues(added);
        throw error;
      };

      await forEach(await targets(call, names), async (target) => {
        const old = target.object.metadata?.[field] ?? {};
        const changed = Object.keys(added).filter((key) => added[key] !== old[key]);
        const conflictingKey = changed.find((key) => Object.hasOwn(old, key));
        if (conflictingKey !== undefined && !call.has("overwrite")) {
          const problem = `'${conflictingKey}' already has a value (${old[conflictingKey]})`;
          throw new Error(
            isLabel
              ? `${problem}, and --overwrite is false`
              : `--overwrite is false but found the following declared annotation(s): ${problem}`,
          );
        }
        const missing = removed.filter((key) => !Object.hasOwn(old, key));
        if (isLabel) for (const key of missing) call.print(`label "${key}" not found.`);
        const values = { ...added, ...Object.fromEntries(removed.map((key) => [key, null])) };
        const result =
          changes.length > 0
            ? await patch(call, target, { metadata: { [field]: values } }).catch(explainRefusal)
            : target;
        // kubectl reports "labeled", "unlabeled" if it only removed labels, or "not labeled" if nothing
        // changed.
        const prefix = changed.length > 0 ? "" : missing.length < removed.length ? "un" : "not ";
        if (call.has("list")) pairsOf(result.object.metadata?.[field]).forEach(call.print);
        else report(call, result, isLabel ? `${prefix}labeled` : "annotated");
      });
    },
  };
}

async function patchAll(call: Invocation): Promise<void> {
  const file = call.flag("patch-file");
  const body = parseYaml(file ? readFile(call, file) : requireFlag(call, "patch"));
  const type = parseChoiceFlag(call, "type", patchTypes);
  await forEach(await targets(call), async (target) => {
    const result = await patch(call, target, body, type);
    const isSame = toJson(result.object) === toJson(target.object);
    report(call, result, isSame ? "patched (no change)" : "patched");
  });
}

async function replace(call: Invocation, target: Target): Promise<void> {
  let { object } = target;
  if (dryRunOf(call) !== "client") {
    const resourceVersion =
      object.metadata?.resourceVersion ??
      (await call.api.json("GET", target.path)).metadata?.resourceVersion;
    const body: KubernetesObject = { ...object, metadata: { ...object.metadata, resourceVersion } };
    object = await call.api.json("PUT", target.path, { body, query: writeQuery(call) });
  }
  report(call, { ...target, object }, "replaced");
}

/** Deletes all the objects, waits until they are gone, and then creates them again. */
async function forceReplace(call: Invocation): Promise<void> {
  if (dryRunOf(call) !== "none") throw new Error("--dry-run can not be used when --force is set");
  // An invalid flag must fail before anything is deleted.
  writeQuery(call);
  // Unlike that of `kubectl delete`, this --force does not skip the grace period.
  await deleteAll(withFlags(call, { force: undefined, wait: "false", "ignore-not-found": "true" }));
  await forEachManifest(call, (target) =>
    poll(call, async () => !(await getCurrentObject(call, target)), {
      period: 1_000,
      timeout: "5m",
    }),
  );
  await forEachManifest(call, async (target) => {
    const { resourceVersion: _, ...metadata } = target.object.metadata ?? {};
    const object = { ...target.object, metadata };
    report(call, await create(call, { ...target, object }), "replaced");
  });
}

function replaceAll(call: Invocation): Promise<void> {
  const needsForce = ["grace-period", "timeout"].find(call.has);
  if (needsForce && !call.has("force"))
    throw new Error(`--${needsForce} must have --force specified`);
  if (call.has("raw")) return sendRaw(call, "PUT");
  if (call.has("force")) return forceReplace(call);
  return forEachManifest(call, (target) =>
    replace(call, target).catch(whenDoing("replacing", target.source)),
  );
}

async function scale(call: Invocation): Promise<void> {
  const replicas = integer(requireFlag(call, "replicas"));
  if (replicas < 0) {
    throw new Error(
      "The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0",
    );
  }
  await forEach(await targets(call), async (target) => {
    await patch(call, { ...target, path: `${target.path}/scale` }, { spec: { replicas } });
    report(call, target, "scaled");
  });
}

export const changeCommands: Commands = {
  patch: {
    summary: { en: "Change some fields of an object", zh: "修改对象的部分字段" },
    usage: `TYPE NAME -p '{"spec":{…}}' [--type=strategic|merge|json]`,
    flags: `patch|p= patch-file= type= subresource= filename|f= ${writing}`,
    run: patchAll,
  },
  replace: {
    summary: { en: "Replace objects with those in a file", zh: "用文件中的对象整体替换现有对象" },
    usage: "-f FILE [--force] [--raw PATH]",
    flags: `filename|f= force grace-period= timeout= cascade validate raw= ${writing}`,
    defaults: { validate: "strict" },
    run: replaceAll,
  },
  scale: {
    summary: { en: "Set the number of replicas", zh: "设置副本数" },
    usage: "TYPE NAME --replicas=N",
    flags: `replicas= ${selecting} dry-run output|o=`,
    run: scale,
  },
  label: metadataCommand("labels", { en: "Add or remove labels", zh: "添加或删除标签" }),
  annotate: metadataCommand("annotations", {
    en: "Add or remove annotations",
    zh: "添加或删除注解",
  }),
};
