import type { KubernetesObject } from "@reconcile/api";
import { select } from "@/labs/world/printers/jsonpath";
import { pathOf } from "./api";
import {
  ExplainedError,
  integer,
  keyValues,
  required,
  type Command,
  type Commands,
  type Invocation,
} from "./command";
import { whenDoing } from "./errors";
import { printObject } from "./output";
import { manifests, manifestTarget, targetOf, targets, type Target } from "./targets";

const common = "dry-run output|o=";
const rbac = "rbac.authorization.k8s.io";

export async function create(
  call: Invocation,
  { resource, namespace, object }: Target,
  verb = "created",
): Promise<void> {
  const mode = call.flag("dry-run") ?? "none";
  const query = { fieldValidation: "Strict", dryRun: mode === "server" ? "All" : undefined };
  const created =
    mode === "none" || mode === "server"
      ? await call.api.json("POST", pathOf(resource, namespace), { body: object, query })
      : object;
  const { label } = targetOf(resource, created);
  if (call.flag("output") === "name") call.print(label);
  else if (call.has("output")) printObject(call, created);
  else
    call.print(
      `${label} ${verb}${mode === "none" ? "" : ` (${mode === "server" ? "server " : ""}dry run)`}`,
    );
}

/** A command that builds one object from its flags. */
function generator(
  apiVersion: string,
  kind: string,
  usage: string,
  flags: string,
  fields: (call: Invocation, name: string) => object | Promise<object> = () => ({}),
): Command {
  return {
    summary: { en: `Create a ${kind}`, zh: `创建 ${kind}` },
    usage: `NAME ${usage}`,
    flags: `${flags} ${common}`,
    async run(call) {
      const [name] = call.args;
      if (!name || call.args.length > 1)
        throw new Error(`exactly one NAME is required, got ${call.args.length}`);
      const own: KubernetesObject = await fields(call, name);
      await create(
        call,
        await manifestTarget(call, {
          apiVersion,
          kind,
          ...own,
          metadata: { ...own.metadata, name },
        }),
      );
    },
  };
}

const listOf = ({ flags }: Invocation, name: string) =>
  flags(name).flatMap((one) => one.split(","));
const intOrString = (text: string | undefined) => (/^\d+$/.test(text ?? "") ? Number(text) : text);

function container(call: Invocation, name: string, field: "command" | "args") {
  const port = call.flag("port");
  return {
    name,
    image: required(call, "image"),
    ...(port && { ports: [{ containerPort: integer(port) }] }),
    ...(call.rest.length > 0 && { [field]: call.rest }),
  };
}

const role = (kind: string) =>
  generator(
    `${rbac}/v1`,
    kind,
    "--verb=get,list --resource=pods",
    "verb= resource=",
    async (call) => {
      for (const name of ["verb", "resource"]) required(call, name);
      const rules = listOf(call, "resource").map(async (text) => {
        const [type = "", ...subresource] = text.split("/");
        const { group, name } = await call.api.resource(type);
        return {
          apiGroups: [group],
          resources: [[name, ...subresource].join("/")],
          verbs: listOf(call, "verb"),
        };
      });
      return { rules: await Promise.all(rules) };
    },
  );

const binding = (kind: string, flags: string) =>
  generator(
    `${rbac}/v1`,
    kind,
    "--clusterrole=NAME --user=NAME",
    `${flags} user= group= serviceaccount=`,
    (call) => ({
      roleRef: {
        apiGroup: rbac,
        kind: call.has("role") ? "Role" : "ClusterRole",
        name: call.flag("role") ?? required(call, "clusterrole"),
      },
      subjects: [
        ...call.flags("user").map((name) => ({ apiGroup: rbac, kind: "User", name })),
        ...call.flags("group").map((name) => ({ apiGroup: rbac, kind: "Group", name })),
        ...call
          .flags("serviceaccount")
          .map((one) => one.split(":"))
          .map(([namespace, name]) => ({ kind: "ServiceAccount", namespace, name })),
      ],
    }),
  );

export const createCommands: Commands = {
  create: {
    summary: { en: "Create the objects in a file", zh: "创建文件中的对象" },
    usage: "-f FILE",
    flags: `filename|f= ${common}`,
    async run(call) {
      if (!call.has("filename"))
        throw new ExplainedError({
          en: 'use -f FILE, or one of the subcommands in "kubectl create --help"',
          zh: "请用 -f 指定文件，或使用 kubectl create --help 列出的子命令",
        });
      for (const target of await manifests(call))
        await create(call, target).catch(whenDoing("creating", call.flag("filename")));
    },
  },
  "create deployment": generator(
    "apps/v1",
    "Deployment",
    "--image=IMAGE [--replicas=N]",
    "image= replicas|r= port=",
    (call, app) => {
      const metadata = { labels: { app } };
      const containers = [
        container(call, required(call, "image").replace(/^.*\/|[:@].*$/g, ""), "command"),
      ];
      return {
        metadata,
        spec: {
          replicas: integer(call.flag("replicas") ?? "1"),
          selector: { matchLabels: { app } },
          template: { metadata, spec: { containers } },
        },
      };
    },
  ),
  "create namespace": generator("v1", "Namespace", "", ""),
  "create serviceaccount": generator("v1", "ServiceAccount", "", ""),
  "create configmap": generator(
    "v1",
    "ConfigMap",
    "[--from-literal=KEY=VALUE]",
    "from-literal=",
    ({ flags }) => ({ data: keyValues(flags("from-literal")) }),
  ),
  "create priorityclass": generator(
    "scheduling.k8s.io/v1",
    "PriorityClass",
    "--value=N",
    "value=",
    (call) => ({ value: integer(required(call, "value")) }),
  ),
  "create poddisruptionbudget": generator(
    "policy/v1",
    "PodDisruptionBudget",
    "--selector=KEY=VALUE --min-available=N",
    "selector= min-available= max-unavailable=",
    (call) => ({
      spec: {
        selector: { matchLabels: keyValues(required(call, "selector").split(",")) },
        ...(call.has("max-unavailable")
          ? { maxUnavailable: intOrString(call.flag("max-unavailable")) }
          : { minAvailable: intOrString(required(call, "min-available")) }),
      },
    }),
  ),
  "create role": role("Role"),
  "create clusterrole": role("ClusterRole"),
  "create rolebinding": binding("RoleBinding", "role= clusterrole="),
  "create clusterrolebinding": binding("ClusterRoleBinding", "clusterrole="),
  run: generator(
    "v1",
    "Pod",
    "--image=IMAGE",
    "image= port= labels|l= restart= command",
    (call, name) => ({
      metadata: { labels: call.has("labels") ? keyValues(listOf(call, "labels")) : { run: name } },
      spec: {
        restartPolicy: call.flag("restart"),
        containers: [container(call, name, call.has("command") ? "command" : "args")],
      },
    }),
  ),
  expose: {
    summary: { en: "Put a Service in front of a workload", zh: "为工作负载创建 Service" },
    usage: "TYPE NAME --port=PORT [--target-port=PORT]",
    flags: `port= target-port= name= type= ${common}`,
    async run(call) {
      for (const { object, name } of await targets(call)) {
        const { labels } = object.metadata ?? {};
        const port = integer(
          String(
            call.flag("port") ??
              select(object, ".spec..containerPort")[0] ??
              required(call, "port"),
          ),
        );
        const service = {
          apiVersion: "v1",
          kind: "Service",
          metadata: { name: call.flag("name") ?? name, labels },
          spec: {
            type: call.flag("type"),
            selector: select(object, ".spec.selector.matchLabels")[0] ?? labels,
            ports: [{ port, targetPort: intOrString(call.flag("target-port")) ?? port }],
          },
        };
        await create(call, await manifestTarget(call, service), "exposed");
      }
    },
  },
};
