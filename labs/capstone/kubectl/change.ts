import type { Container, KubernetesObject } from "@reconcile/api";
import { parse } from "yaml";
import { threeWayPatch } from "@/labs/helm/solution/update";
import { patchSchemaOf } from "@/labs/world/patch/schema";
import { select } from "@/labs/world/printers/jsonpath";
import { qualifiedKind } from "./api";
import {
  integer,
  keyValues,
  required,
  type Command,
  type Commands,
  type Invocation,
} from "./command";
import { create } from "./create";
import {
  manifests,
  mergePatch,
  patch,
  selecting,
  strategicPatch,
  targets,
  type Target,
} from "./targets";
import { current, untilGone } from "./waiting";

const lastApplied = "kubectl.kubernetes.io/last-applied-configuration";
const patchTypes = new Map([
  ["strategic", strategicPatch],
  ["merge", mergePatch],
  ["json", "application/json-patch+json"],
]);
const cascades = new Map([
  ["background", "Background"],
  ["foreground", "Foreground"],
  ["orphan", "Orphan"],
]);

function choice({ flag }: Invocation, name: string, choices: ReadonlyMap<string, string>): string {
  const names = [...choices.keys()];
  const found = choices.get(flag(name) ?? names[0] ?? "");
  if (!found) throw new Error(`--${name} must be one of [${names.join(" ")}], not "${flag(name)}"`);
  return found;
}

/** Splits `pod web a=1 b-` into what names objects and what changes them. */
export function splitChanges({ args }: Invocation): [names: string[], changes: string[]] {
  const at = args.findIndex((arg) => /[=:]|-$/.test(arg));
  if (at < 0) throw new Error("at least one update is required");
  return [args.slice(0, at), args.slice(at)];
}

async function apply(call: Invocation, target: Target): Promise<void> {
  const { object, path, label } = target;
  const annotations = {
    ...object.metadata?.annotations,
    [lastApplied]: `${JSON.stringify(object)}\n`,
  };
  const modified = { ...object, metadata: { ...object.metadata, annotations } };
  if (!target.name) throw new Error("resource name may not be empty");
  const live = await current(call, target);
  if (!live) return create(call, { ...target, object: modified });
  const original = JSON.parse(
    live.metadata?.annotations?.[lastApplied] ?? "{}",
  ) as KubernetesObject;
  const schema = patchSchemaOf(object.apiVersion ?? "", object.kind ?? "");
  const body = threeWayPatch(original, modified, live, schema);
  const contentType = schema ? strategicPatch : mergePatch;
  if (Object.keys(body).length === 0) return call.print(`${label} unchanged`);
  await call.api.json("PATCH", path, { body, contentType, query: { fieldValidation: "Strict" } });
  call.print(`${label} configured`);
}

function metadataCommand(
  field: "labels" | "annotations",
  verb: string,
  summary: Command["summary"],
): Command {
  return {
    summary,
    usage: "TYPE NAME KEY=VALUE|KEY-",
    flags: `${selecting} overwrite`,
    async run(call) {
      const [names, changes] = splitChanges(call);
      const removed = changes.filter((one) => /^[^=]+-$/.test(one));
      const added = keyValues(changes.filter((one) => !removed.includes(one)));
      for (const target of await targets(call, names)) {
        for (const [key, old] of Object.entries(target.object.metadata?.[field] ?? {}))
          if (key in added && added[key] !== old && !call.has("overwrite"))
            throw new Error(`'${key}' already has a value (${old}), and --overwrite is false`);
        await patch(call, target, {
          metadata: {
            [field]: {
              ...added,
              ...Object.fromEntries(removed.map((key) => [key.slice(0, -1), null])),
            },
          },
        });
        call.print(
          `${target.label} ${field === "labels" && removed.length === changes.length ? "unlabeled" : verb}`,
        );
      }
    },
  };
}

/** @param changes by container name, or `*` for all */
async function setContainers(
  call: Invocation,
  names: readonly string[],
  changes: ReadonlyMap<string, object>,
  what: string,
): Promise<void> {
  for (const target of await targets(call, names)) {
    const present = (select(target.object, ".spec..containers[*]") as Container[]).map(
      ({ name }) => name,
    );
    for (const name of changes.keys())
      if (name === "*" ? present.length === 0 : !present.includes(name))
        throw new Error(`unable to find container named "${name}"`);
    const pod = {
      spec: {
        containers: present.map((name) => ({ name, ...(changes.get(name) ?? changes.get("*")) })),
      },
    };
    if (
      await patch(
        call,
        target,
        target.resource.kind === "Pod" ? pod : { spec: { template: pod } },
        strategicPatch,
      )
    )
      call.print(`${target.label} ${what} updated`);
  }
}

export const changeCommands: Commands = {
  apply: {
    summary: { en: "Make the cluster match a file", zh: "让集群中的对象与文件一致" },
    usage: "-f FILE",
    flags: "filename|f=",
    async run(call) {
      for (const target of await manifests(call)) await apply(call, target);
    },
  },
  patch: {
    summary: { en: "Change some fields of an object", zh: "修改对象的部分字段" },
    usage: `TYPE NAME -p '{"spec":{…}}' [--type=strategic|merge|json]`,
    flags: "patch|p= type= filename|f=",
    async run(call) {
      const body: unknown = parse(required(call, "patch"));
      for (const target of await targets(call))
        call.print(
          `${target.label} patched${(await patch(call, target, body, choice(call, "type", patchTypes))) ? "" : " (no change)"}`,
        );
    },
  },
  scale: {
    summary: { en: "Set the number of replicas", zh: "设置副本数" },
    usage: "TYPE NAME --replicas=N",
    flags: `replicas= ${selecting}`,
    async run(call) {
      const replicas = integer(required(call, "replicas"));
      for (const target of await targets(call)) {
        await patch(call, { ...target, path: `${target.path}/scale` }, { spec: { replicas } });
        call.print(`${target.label} scaled`);
      }
    },
  },
  "set image": {
    summary: { en: "Change a container's image", zh: "更换容器的镜像" },
    usage: "TYPE NAME CONTAINER=IMAGE",
    flags: selecting,
    run(call) {
      const [names, pairs] = splitChanges(call);
      return setContainers(
        call,
        names,
        new Map(Object.entries(keyValues(pairs)).map(([name, image]) => [name, { image }])),
        "image",
      );
    },
  },
  "set resources": {
    summary: { en: "Change a container's requests and limits", zh: "修改容器的资源请求和限制" },
    usage: "TYPE NAME --requests=cpu=100m",
    flags: `requests= limits= containers|c= ${selecting}`,
    run(call) {
      const kinds = ["requests", "limits"].filter(call.has);
      if (kinds.length === 0) throw new Error("you must specify an update to requests or limits");
      const resources = Object.fromEntries(
        kinds.map((kind) => [kind, keyValues(required(call, kind).split(","))]),
      );
      return setContainers(
        call,
        call.args,
        new Map([[call.flag("containers") ?? "*", { resources }]]),
        "resource requirements",
      );
    },
  },
  label: metadataCommand("labels", "labeled", { en: "Add or remove labels", zh: "添加或删除标签" }),
  annotate: metadataCommand("annotations", "annotated", {
    en: "Add or remove annotations",
    zh: "添加或删除注解",
  }),
  delete: {
    summary: { en: "Delete objects", zh: "删除对象" },
    usage: "TYPE NAME [--cascade=background|foreground|orphan] [--wait=false]",
    flags: `${selecting} field-selector= all-namespaces|A cascade grace-period= force wait timeout=`,
    async run(call) {
      const isForced = call.has("force");
      const grace = integer(call.flag("grace-period") ?? (isForced ? "0" : "-1"));
      const body = {
        propagationPolicy: choice(call, "cascade", cascades),
        ...(grace >= 0 && { gracePeriodSeconds: isForced ? grace : Math.max(1, grace) }),
      };
      const found = await targets(call);
      for (const { path, resource, name, namespace } of found) {
        await call.api.send("DELETE", path, { body });
        call.print(
          `${qualifiedKind(resource)} "${name}" ${isForced ? "force " : ""}deleted${namespace && ` from ${namespace} namespace`}`,
        );
      }
      if (call.flag("wait") !== "false") for (const target of found) await untilGone(call, target);
    },
  },
};
