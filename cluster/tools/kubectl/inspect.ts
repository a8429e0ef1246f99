import { groupPath } from "@/cluster/kubernetes/apiserver/openapi/documents";
import {
  propertyOf,
  referenceIn,
  resolve,
  nameOfKind,
  type Schema,
  type Schemas,
} from "@/cluster/kubernetes/apiserver/openapi/schema";
import type { OldBehaviors } from "@/cluster/basics/old-behaviors";
import { render, select } from "@/cluster/basics/printers/jsonpath";
import { kubernetesVersion } from "@/cluster/basics/version";
import { apiVersionOf, pathOf, qualifiedKind } from "./api";
import { requireFlag, type Commands, type Invocation } from "./command";
import { parseJsonPathCondition } from "./jsonpath/condition";
import { alignColumns } from "./output";
import { namedReferences, selecting } from "./targets";
import { getCurrentObject, poll } from "./waiting";

function typeOf(schema: Schema): string {
  if (schema.items) return `[]${typeOf(schema.items)}`;
  if (schema.additionalProperties) return `map[string]${typeOf(schema.additionalProperties)}`;
  if (referenceIn(schema)?.match(/\.(Micro)?Time$/)) return "string";
  return (
    referenceIn(schema)?.split(".").at(-1) ?? schema.type?.replace("object", "Object") ?? "Object"
  );
}

const wrapParagraph = (text = "<empty>") =>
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
  const resolveItems = (schema: Schema) => resolve(schema.items ?? schema, schemas);
  const field = path.reduce(
    (schema, name) => {
      const next = propertyOf(resolveItems(schema), name);
      if (!next) throw new Error(`field "${name}" does not exist`);
      return next;
    },
    schemas[nameOfKind(schemas, { group, version, kind }) ?? ""] ?? {},
  );
  print(`${group && `GROUP:      ${group}\n`}KIND:       ${kind}\nVERSION:    ${version}\n`);
  if (path.length > 0) print(`FIELD: ${path.at(-1)} <${typeOf(field)}>\n`);
  print(`DESCRIPTION:\n${wrapParagraph(field.description ?? resolveItems(field).description)}`);
  const { properties, required: mandatory = [] } = resolveItems(field);
  if (properties) print("FIELDS:");
  for (const [name, one] of Object.entries(properties ?? {})) {
    print(
      `  ${name}\t<${typeOf(one)}>${mandatory.includes(name) ? " -required-" : ""}\n${wrapParagraph(one.description ?? resolveItems(one).description)}`,
    );
  }
}

/**
 * Parses the value of `kubectl wait --for`. The returned test gets undefined for an object that does not
 * exist.
 */
function conditionOf(
  text: string,
  oldBehaviors: OldBehaviors,
): (object: object | undefined) => boolean {
  if (text === "delete") return (object) => object === undefined;
  if (text === "create") return (object) => object !== undefined;
  if (text.startsWith("jsonpath=") && !oldBehaviors.jsonPathIsLenient)
    return parseJsonPathCondition(text.slice("jsonpath=".length));
  const [, template, value] = /^jsonpath=(\{.*\})(?:=(.*))?$/.exec(text) ?? [];
  if (template) {
    return (object) => {
      const found = render(object, template, oldBehaviors);
      return value === undefined ? found !== "" : found === value;
    };
  }
  const [, type, wanted = "true"] = /^condition=([^=]+)(?:=(.*))?$/.exec(text.toLowerCase()) ?? [];
  if (!type) throw new Error(`unrecognized condition: "${text}"`);
  return (object) =>
    (select(object, ".status.conditions[*]") as Record<string, string>[]).some(
      (one) => one.type?.toLowerCase() === type && one.status?.toLowerCase() === wanted,
    );
}

export const inspectCommands: Commands = {
  explain: {
    summary: { en: "Show the documentation of a field", zh: "查看字段的文档" },
    usage: "TYPE[.FIELD…]",
    flags: "",
    run: explain,
  },
  wait: {
    summary: { en: "Wait for a condition", zh: "等待某个条件成立" },
    usage: "TYPE NAME --for=condition=Ready|create|delete|jsonpath={…}=VALUE",
    flags: `for= timeout= all-namespaces|A ${selecting}`,
    async run(call) {
      const holds = conditionOf(requireFlag(call, "for"), call.oldBehaviors);
      for (const { resource, namespace, name } of await namedReferences(call)) {
        const path = pathOf(resource, namespace, name);
        if (!["create", "delete"].includes(requireFlag(call, "for")))
          await call.api.send("GET", path);
        const options = { timeout: "30s", subject: `${resource.name}/${name}` };
        await poll(call, async () => holds(await getCurrentObject(call, { path })), options);
        call.print(`${qualifiedKind(resource)}/${name} condition met`);
      }
    },
  },
  "api-resources": {
    summary: { en: "List the types that the server has", zh: "列出服务端提供的资源类型" },
    usage: "",
    flags: "api-group= namespaced verbs= no-headers output|o=",
    async run({ api, print, flag, list, has }) {
      const matches = (name: string, value: unknown) =>
        [undefined, String(value)].includes(flag(name));
      const key = ({ group, name }: { group: string; name: string }) => `${group} ${name}`;
      const found = (await api.discover())
        .filter((one) => matches("api-group", one.group) && matches("namespaced", one.namespaced))
        .filter(({ verbs }) => list("verbs").every((verb) => verbs.includes(verb)))
        .filter((one, i, all) => all.findIndex((other) => key(other) === key(one)) === i)
        .sort((a, b) => (key(a) < key(b) ? -1 : 1));
      if (flag("output") === "name")
        return found.forEach(({ name, group }) => print(`${name}${group && `.${group}`}`));
      const rows = found.map((one) => [
        one.name,
        one.shortNames?.join(",") ?? "",
        apiVersionOf(one),
        String(one.namespaced),
        one.kind,
        one.verbs.join(","),
        one.categories?.join(",") ?? "",
      ]);
      if (!has("no-headers")) {
        rows.unshift([
          "NAME",
          "SHORTNAMES",
          "APIVERSION",
          "NAMESPACED",
          "KIND",
          "VERBS",
          "CATEGORIES",
        ]);
      }
      print(alignColumns(has("output") ? rows : rows.map((row) => row.slice(0, 5))));
    },
  },
  "api-versions": {
    summary: { en: "List the API groups and their versions", zh: "列出 API 组及其版本" },
    usage: "",
    flags: "",
    async run({ api, print }) {
      print([...new Set((await api.discover()).map(apiVersionOf))].sort().join("\n"));
    },
  },
  version: {
    summary: { en: "Show the client's and the server's version", zh: "显示客户端和服务端的版本" },
    usage: "",
    flags: "client",
    async run({ api, has, print, oldBehaviors }) {
      if (!oldBehaviors.lacksClientVersion) print(`Client Version: ${kubernetesVersion}`);
      if (has("client")) return;
      const { gitVersion } = await api.json<{ gitVersion: string }>("GET", "/version");
      print(`Server Version: ${gitVersion}`);
    },
  },
};
