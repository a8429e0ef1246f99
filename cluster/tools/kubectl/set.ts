import {
  parseLabelSelector,
  type Container,
  type EnvVar,
  type KubernetesObject,
  type PodSpec,
  type RoleBinding,
  type Service,
  type Subject,
} from "@reconcile/api";
import { select } from "@/cluster/basics/printers/jsonpath";
import { parseChanges, splitChanges } from "./change";
import { keyValues, withFlags, type Commands, type Invocation } from "./command";
import { subjectsOf } from "./create/access";
import { forEach, rethrowWithPrefix } from "./errors";
import { selecting, targets, type Target } from "./targets";
import { copyOf, patchTo, report, writing } from "./writes";

const podSpecPaths: Readonly<Record<string, string>> = {
  Pod: ".spec",
  PodTemplate: ".template.spec",
  CronJob: ".spec.jobTemplate.spec.template.spec",
};

/** The spec of a pod, or of the pods that a workload creates. */
export function podSpecOf(object: KubernetesObject): PodSpec {
  const [spec] = select(object, podSpecPaths[object.kind ?? ""] ?? ".spec.template.spec");
  if (!spec)
    throw new Error(`the object is not a pod or does not have a pod template: ${object.kind}`);
  return spec as PodSpec;
}

/** The containers with a name, in which `*` matches anything. */
function containersNamed({ initContainers = [], containers }: PodSpec, name = "*"): Container[] {
  const pattern = new RegExp(`^${name.replace(/[^\w*]/g, "\\$&").replaceAll("*", ".*")}$`);
  const found = [...initContainers, ...containers].filter((one) => pattern.test(one.name));
  if (found.length === 0) throw new Error(`unable to find container named "${name}"`);
  return found;
}

async function changePodSpecs(
  call: Invocation,
  names: readonly string[],
  what: string,
  change: (spec: PodSpec) => void,
): Promise<void> {
  await forEach(await targets(call, names), async (target) => {
    const edited = copyOf(target.object);
    change(podSpecOf(edited));
    const result = await patchTo(call, target, edited).catch(
      rethrowWithPrefix(
        `failed to patch ${what.replace("resource requirements", "resources")} update to pod template: `,
      ),
    );
    if (result) report(call, result, `${what} updated`);
  });
}

function setImage(call: Invocation): Promise<void> {
  const [names, pairs] = splitChanges(call);
  if (pairs.length === 0) throw new Error("at least one image update is required");
  return changePodSpecs(call, names, "image", (spec) => {
    for (const [name, image] of Object.entries(keyValues(pairs)))
      for (const container of containersNamed(spec, name)) container.image = image;
  });
}

function setResources(call: Invocation): Promise<void> {
  const kinds = (["requests", "limits"] as const).filter(call.has);
  if (kinds.length === 0) {
    throw new Error(
      "you must specify an update to requests or limits (in the form of --requests/--limits)",
    );
  }
  return changePodSpecs(call, call.args, "resource requirements", (spec) => {
    for (const container of containersNamed(spec, call.flag("containers"))) {
      for (const kind of kinds) {
        const resources = (container.resources ??= {});
        resources[kind] = { ...resources[kind], ...keyValues(call.list(kind)) };
      }
    }
  });
}

/** A variable for each key of the ConfigMap or Secret that `--from` names. */
function variablesFrom(call: Invocation, { resource: { kind }, name, object }: Target): EnvVar[] {
  if (kind !== "ConfigMap" && kind !== "Secret")
    throw new Error("unsupported resource specified in --from");
  return Object.keys(select(object, ".data")[0] ?? {})
    .filter((key) => !call.has("keys") || call.list("keys").includes(key))
    .sort()
    .map((key) => {
      const variable = key.replace(/\W/g, "_").toUpperCase();
      if (variable !== key) call.warn(`Warning: key ${key} transferred to ${variable}`);
      const reference = { name, key };
      return {
        name: variable,
        valueFrom: kind === "Secret" ? { secretKeyRef: reference } : { configMapKeyRef: reference },
      };
    });
}

function listedVariable({ name, value = "", valueFrom }: EnvVar): string {
  if (!valueFrom) return `${name}=${value}`;
  const { secretKeyRef, configMapKeyRef, fieldRef } = valueFrom;
  const key = secretKeyRef ?? configMapKeyRef;
  const source = key
    ? `${secretKeyRef ? "secret" : "configmap"} ${key.name}, key ${key.key}`
    : fieldRef
      ? `field path ${fieldRef.fieldPath}`
      : "resource field";
  return `# ${name} from ${source}`;
}

async function setEnv(call: Invocation): Promise<void> {
  const [names, changes] = splitChanges(call);
  if (call.has("list")) {
    for (const { resource, name, object } of await targets(call, names)) {
      for (const container of containersNamed(podSpecOf(object), call.flag("containers"))) {
        call.print(`# ${resource.kind} ${name}, container ${container.name}`);
        container.env?.map(listedVariable).forEach(call.print);
      }
    }
    return;
  }
  const { added, removed } = parseChanges([...call.flags("env"), ...changes]);
  const sources = call.has("from")
    ? await targets(withFlags(call, { filename: undefined }), call.flags("from"))
    : [];
  const variables = [
    ...Object.entries(added).map(([name, value]): EnvVar => ({ name, ...(value && { value }) })),
    ...sources.flatMap((source) => variablesFrom(call, source)),
  ].map((one) => ({ ...one, name: (call.flag("prefix") ?? "") + one.name }));
  if (variables.length + removed.length === 0)
    throw new Error("at least one environment variable must be provided");
  await changePodSpecs(call, names, "env", (spec) => {
    for (const container of containersNamed(spec, call.flag("containers"))) {
      const byName = new Map(
        [...(container.env ?? []), ...variables].map((one) => [one.name, one]),
      );
      const env = [...byName.values()].filter(({ name }) => !removed.includes(name));
      if (env.length > 0) container.env = env;
      else delete container.env;
    }
  });
}

/** A Service's selector can only ask for equal labels. */
function parseEqualities(text: string): Record<string, string> {
  parseLabelSelector(text);
  const terms = text.split(",").map((term) => /^\s*([^\s!=]+)\s*==?\s*(\S*)\s*$/.exec(term));
  if (text.includes("!=")) throw new Error('"!=" is not a valid label selector operator');
  if (terms.includes(null))
    throw new Error(`match expression "${text}" not supported on this object`);
  return Object.fromEntries(terms.map((term) => [term![1], term![2]]));
}

async function setSelector(call: Invocation): Promise<void> {
  const text = call.args.at(-1);
  if (text === undefined) throw new Error("one selector is required");
  const selector = parseEqualities(text);

  await forEach(await targets(call, call.args.slice(0, -1)), async (target) => {
    if (target.resource.kind !== "Service")
      throw new Error("setting a selector is only supported for Services");
    const edited = copyOf(target.object as Service);
    edited.spec = { ...edited.spec, selector };
    report(call, (await patchTo(call, target, edited)) ?? target, "selector updated");
  });
}

const nameOfSubject = ({ kind, namespace = "", name }: Subject): string =>
  `${kind} ${namespace} ${name}`;

/** It only adds subjects, as kubectl's does. */
async function setSubject(call: Invocation): Promise<void> {
  const added = subjectsOf(call);
  if (added.length === 0)
    throw new Error("you must specify at least one value of user, group or serviceaccount");

  await forEach(await targets(call, call.args), async (target) => {
    if (!["RoleBinding", "ClusterRoleBinding"].includes(target.resource.kind))
      throw new Error("setting subjects is only supported for RoleBinding/ClusterRoleBinding");
    const edited = copyOf(target.object as RoleBinding);
    const subjects = [...(edited.subjects ?? [])];
    for (const subject of added)
      if (!subjects.map(nameOfSubject).includes(nameOfSubject(subject))) subjects.push(subject);
    edited.subjects = subjects;
    const result = await patchTo(call, target, edited);
    if (result) report(call, result, "subjects updated");
  });
}

const common = `${selecting} ${writing}`;

export const setCommands: Commands = {
  "set image": {
    summary: { en: "Change a container's image", zh: "更换容器的镜像" },
    usage: "TYPE NAME CONTAINER=IMAGE",
    flags: common,
    run: setImage,
  },
  "set env": {
    summary: { en: "Change a container's environment variables", zh: "修改容器的环境变量" },
    usage: "TYPE NAME KEY=VALUE|KEY-|--from=configmap/NAME|--list",
    flags: `env|e= from= keys= prefix= list containers|c= ${common}`,
    run: setEnv,
  },
  "set resources": {
    summary: { en: "Change a container's requests and limits", zh: "修改容器的资源请求和限制" },
    usage: "TYPE NAME --requests=cpu=100m",
    flags: `requests= limits= containers|c= ${common}`,
    run: setResources,
  },
  "set selector": {
    summary: { en: "Replace a Service's selector", zh: "替换 Service 的选择器" },
    usage: "service NAME KEY=VALUE[,KEY=VALUE…]",
    flags: common,
    run: setSelector,
  },
  "set serviceaccount": {
    summary: {
      en: "Change the ServiceAccount of a workload's pods",
      zh: "更换工作负载的 Pod 所用的 ServiceAccount",
    },
    usage: "TYPE NAME SERVICEACCOUNT",
    flags: common,
    run: (call) =>
      changePodSpecs(call, call.args.slice(0, -1), "serviceaccount", (spec) => {
        spec.serviceAccountName = call.args.at(-1);
      }),
  },
  "set subject": {
    summary: {
      en: "Add a user, group or ServiceAccount to a role binding",
      zh: "向角色绑定添加用户、用户组或 ServiceAccount",
    },
    usage: "rolebinding NAME --user=NAME|--group=NAME|--serviceaccount=NAMESPACE:NAME",
    flags: `user= group= serviceaccount= ${common}`,
    run: setSubject,
  },
};
