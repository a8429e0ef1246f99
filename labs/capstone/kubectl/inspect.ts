import { labelSelectorAsSelector, type Deployment, type Pod, type UserInfo } from "@reconcile/api";
import { isReady } from "@/labs/world/controllers/pod-state";
import { groupPath } from "@/labs/world/openapi/documents";
import {
  propertyOf,
  referenceIn,
  resolve,
  schemaName,
  type Schema,
  type Schemas,
} from "@/labs/world/openapi/schema";
import { render, select } from "@/labs/world/printers/jsonpath";
import { apiVersionOf, isNamed } from "./api";
import { required, type Commands, type Invocation } from "./command";
import { aligned } from "./output";
import { selecting, targets, type Target } from "./targets";
import { current, poll } from "./waiting";

async function podPathOf(
  { api, print }: Invocation,
  { resource, object, namespace, path, label }: Target<Deployment>,
): Promise<string> {
  if (resource.kind === "Pod") return path;
  if (!object.spec?.template) throw new Error(`cannot get the logs from ${label}`);
  const all = `/api/v1/namespaces/${namespace}/pods`;
  const pods = await api.list<Pod>(all, {
    labelSelector: labelSelectorAsSelector(object.spec.selector).toString(),
  });
  const name = (pods.find(isReady) ?? pods[0])?.metadata?.name;
  if (!name) throw new Error(`${label} has no pods`);
  if (pods.length > 1) print(`Found ${pods.length} pods, using pod/${name}`);
  return `${all}/${name}`;
}

async function logs(call: Invocation): Promise<void> {
  const {
    flag,
    args: [name, container = flag("container")],
  } = call;
  const query = {
    container,
    follow: flag("follow"),
    previous: flag("previous"),
    timestamps: flag("timestamps"),
    tailLines: flag("tail")?.replace("-1", ""),
  };
  const found = await targets<Deployment>(
    call,
    name ? [name.includes("/") ? name : `pods/${name}`] : ["pods"],
  );
  await Promise.all(
    found.map(async (target) => {
      for await (const line of call.api.lines(`${await podPathOf(call, target)}/log`, { query }))
        call.print(call.has("prefix") ? `[${target.label}] ${line}` : line);
    }),
  );
}

function typeOf(schema: Schema): string {
  if (schema.items) return `[]${typeOf(schema.items)}`;
  if (schema.additionalProperties) return `map[string]${typeOf(schema.additionalProperties)}`;
  if (schema.format === "int-or-string") return "IntOrString";
  return (
    referenceIn(schema)?.split(".").at(-1) ?? schema.type?.replace("object", "Object") ?? "Object"
  );
}

const paragraph = (text = "<empty>") =>
  text.replace(/\s+/g, " ").replace(/(.{1,74}|\S+)(?: |$)/g, "    $1\n");

async function explain({ api, args, print }: Invocation): Promise<void> {
  const [type, ...path] = args[0]?.split(".") ?? [];
  if (!type) throw new Error("You must specify the type of resource to explain.");
  const { group, version, kind } = await api.resource(type);
  const {
    components: { schemas },
  } = await api.json<{ components: { schemas: Schemas } }>(
    "GET",
    `/openapi/v3/${groupPath({ group, version })}`,
  );
  const inside = (schema: Schema) => resolve(schema.items ?? schema, schemas);
  const field = path.reduce(
    (schema, name) => {
      const next = propertyOf(inside(schema), name);
      if (!next) throw new Error(`field "${name}" does not exist`);
      return next;
    },
    schemas[schemaName(version, kind)] ?? {},
  );
  print(`${group && `GROUP:      ${group}\n`}KIND:       ${kind}\nVERSION:    ${version}\n`);
  if (path.length > 0) print(`FIELD: ${path.at(-1)} <${typeOf(field)}>\n`);
  print(`DESCRIPTION:\n${paragraph(field.description ?? inside(field).description)}`);
  const { properties, required: mandatory = [] } = inside(field);
  if (properties) print("FIELDS:");
  for (const [name, one] of Object.entries(properties ?? {}))
    print(
      `  ${name}\t<${typeOf(one)}>${mandatory.includes(name) ? " -required-" : ""}\n${paragraph(one.description ?? inside(one).description)}`,
    );
}

async function canI({
  api,
  args: [verb, what],
  namespace,
  flag,
  print,
}: Invocation): Promise<void> {
  if (!verb || !what)
    throw new Error("you must specify two arguments: verb resource or verb resource/resourceName");
  const [type = "", name] = what.split("/");
  const [resource] = await api.resources((one) => isNamed(one, type));
  if (!resource && type && type !== "*")
    print(`Warning: the server doesn't have a resource type '${type}'`);
  const spec = type
    ? {
        resourceAttributes: {
          verb,
          namespace,
          name,
          group: resource?.group,
          resource: resource?.name ?? type,
          subresource: flag("subresource"),
        },
      }
    : { nonResourceAttributes: { verb, path: what } };
  const { status } = await api.json<{ status: { allowed: boolean } }>(
    "POST",
    "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
    { body: { spec } },
  );
  print(status.allowed ? "yes" : "no");
}

function conditionOf(text: string): (object: object | undefined) => boolean {
  if (text === "delete") return (object) => object === undefined;
  const [, template, value] = /^jsonpath=(\{.*\})=(.*)$/.exec(text) ?? [];
  if (template) return (object) => render(object, template) === value;
  const [, type, wanted = "true"] = /^condition=([^=]+)(?:=(.*))?$/.exec(text.toLowerCase()) ?? [];
  if (!type) throw new Error(`unrecognized condition: "${text}"`);
  return (object) =>
    (select(object, ".status.conditions[*]") as Record<string, string>[]).some(
      (one) => one.type?.toLowerCase() === type && one.status?.toLowerCase() === wanted,
    );
}

export const inspectCommands: Commands = {
  logs: {
    summary: { en: "Print a container's log", zh: "输出容器的日志" },
    usage: "POD|deployment/NAME",
    flags: "container|c= follow|f previous|p tail= timestamps prefix selector|l=",
    run: logs,
  },
  explain: {
    summary: { en: "Show the documentation of a field", zh: "查看字段的文档" },
    usage: "TYPE[.FIELD…]",
    flags: "",
    run: explain,
  },
  wait: {
    summary: { en: "Wait for a condition", zh: "等待某个条件成立" },
    usage: "TYPE NAME --for=condition=Ready|delete|jsonpath={…}=VALUE",
    flags: `for= timeout= ${selecting}`,
    async run(call) {
      const holds = conditionOf(required(call, "for"));
      for (const target of await targets(call)) {
        await poll(call, async () => holds(await current(call, target)), { timeout: "30s" });
        call.print(`${target.label} condition met`);
      }
    },
  },
  "auth can-i": {
    summary: { en: "Check whether an action is allowed", zh: "检查某个操作是否被允许" },
    usage: "VERB TYPE[/NAME] [--as=USER]",
    flags: "subresource= all-namespaces|A",
    run: canI,
  },
  "auth whoami": {
    summary: { en: "Show who the server thinks you are", zh: "查看服务端认定的身份" },
    usage: "",
    flags: "",
    async run({ api, print }) {
      const { status } = await api.json<{ status: { userInfo: UserInfo } }>(
        "POST",
        "/apis/authentication.k8s.io/v1/selfsubjectreviews",
        { body: {} },
      );
      const { username = "", groups = [] } = status.userInfo;
      print(
        aligned([
          ["ATTRIBUTE", "VALUE"],
          ["Username", username],
          ["Groups", `[${groups.join(" ")}]`],
        ]),
      );
    },
  },
  "api-resources": {
    summary: { en: "List the types that the server has", zh: "列出服务端提供的资源类型" },
    usage: "",
    flags: "api-group= namespaced",
    async run({ api, print, flag }) {
      const matches = (name: string, value: unknown) =>
        [undefined, String(value)].includes(flag(name));
      const key = ({ group, name }: { group: string; name: string }) => `${group} ${name}`;
      const rows = (await api.discover())
        .filter(
          ({ group, namespaced }) =>
            matches("api-group", group) && matches("namespaced", namespaced),
        )
        .sort((a, b) => (key(a) < key(b) ? -1 : 1))
        .map((one) => [
          one.name,
          one.shortNames?.join(",") ?? "",
          apiVersionOf(one),
          String(one.namespaced),
          one.kind,
        ]);
      print(aligned([["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND"], ...rows]));
    },
  },
  version: {
    summary: { en: "Show the server's version", zh: "显示服务端版本" },
    usage: "",
    flags: "",
    run: async ({ api, print }) =>
      print(
        `Server Version: ${(await api.json<{ gitVersion: string }>("GET", "/version")).gitVersion}`,
      ),
  },
};
