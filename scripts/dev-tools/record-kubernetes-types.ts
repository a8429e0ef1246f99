/**
 * Regenerates kubernetes-types.json, the fields of every built-in kind:
 *
 *     npx tsx scripts/dev-tools/record-kubernetes-types.ts KUBECONFIG PATH/TO/kube-apiserver
 *
 * No npm package has these facts. JSON names and list types come from the OpenAPI documents of a running server, which
 * must have no CRDs. Field numbers and Go types come from the protobuf descriptors that its program embeds.
 */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { inflateRawSync } from "node:zlib";
import { fromBinary } from "@bufbuild/protobuf";
import { BinaryReader } from "@bufbuild/protobuf/wire";
import {
  FileDescriptorProtoSchema,
  type DescriptorProto,
  type FieldDescriptorProto,
} from "@bufbuild/protobuf/wkt";
import {
  closureOf,
  referenceIn,
  referenceTo,
  type Schema,
  type Schemas,
} from "@/cluster/kubernetes/apiserver/openapi/schema";

/** The numbers of gogoproto's field options. */
const nullable = 65001;
const castType = 65007;

/** These have a zero default in OpenAPI, which otherwise means that Go writes the field even when it is empty. */
const omittedWhenEmpty =
  /(Reference|Source|Selector|Projection)\.name$|ControllerSpec\.minReadySeconds$/;

const keywords = [
  "type",
  "format",
  "default",
  "required",
  "x-kubernetes-group-version-kind",
  "x-kubernetes-list-type",
  "x-kubernetes-list-map-keys",
  "x-kubernetes-map-type",
  "x-kubernetes-patch-strategy",
  "x-kubernetes-patch-merge-key",
];

function publishedSchemas(kubeconfig: string): Schemas {
  const get = (url: string): unknown =>
    JSON.parse(
      execFileSync("kubectl", ["--kubeconfig", kubeconfig, "get", "--raw", url], {
        encoding: "utf8",
        maxBuffer: Infinity,
      }),
    );
  const documents = Object.keys((get("/openapi/v3") as { paths: object }).paths)
    .filter((one) => /^apis?\/(.*\/)?v\d+$/.test(one))
    .map((one) => get(`/openapi/v3/${one}`) as { components: { schemas: Schemas } });
  return Object.assign({}, ...documents.map(({ components }) => components.schemas)) as Schemas;
}

/** By full protobuf name. Go registers each file's descriptor as a gzip stream. */
function embeddedMessages(program: Buffer): Map<string, DescriptorProto> {
  const header = Buffer.from("1f8b08000000000002ff", "hex");
  const messages = new Map<string, DescriptorProto>();
  for (let at = program.indexOf(header); at >= 0; at = program.indexOf(header, at + 1)) {
    const bytes = inflateRawSync(program.subarray(at + header.length));
    if (!bytes.subarray(0, 120).includes("/generated.proto")) continue;
    const file = fromBinary(FileDescriptorProtoSchema, bytes);
    for (const message of file.messageType)
      messages.set(`.${file.package}.${message.name}`, message);
  }
  return messages;
}

function optionOf({ options }: FieldDescriptorProto, number: number): BinaryReader | undefined {
  const data = options?.$unknown?.find(({ no }) => no === number)?.data;
  return data && new BinaryReader(data);
}

const [kubeconfig, program] = process.argv.slice(2);
if (!kubeconfig || !program)
  throw new Error("usage: record-kubernetes-types.ts KUBECONFIG KUBE-APISERVER");
const published = publishedSchemas(kubeconfig);
const messages = embeddedMessages(readFileSync(program));

const normalizeName = (name: string) => name.replace(/\W/g, "").toLowerCase();

/** The path to a JSON field. It is longer than one if JSON inlines the struct that has the field. */
function fieldsTo(name: string, message: string, json: Schemas): FieldDescriptorProto[] {
  const { field: fields = [] } = messages.get(message) ?? {};
  const directField = fields.find((one) => normalizeName(one.name) === normalizeName(name));
  if (directField) return [directField];
  const named = Object.keys(json).map(normalizeName);
  for (const inlined of fields.filter((one) => !named.includes(normalizeName(one.name)))) {
    const rest = fieldsTo(name, inlined.typeName, json);
    if (rest.length > 0) return [inlined, ...rest];
  }
  return [];
}

function factsOf(schema: Schema & { $ref?: string }): Schema {
  const { items, additionalProperties, $ref } = schema;
  const reference = referenceIn($ref ? { allOf: [{ $ref }] } : schema);
  const facts = Object.entries(schema).filter(([keyword]) => keywords.includes(keyword));
  const inside = (value: Schema) => ({ ...factsOf(value), default: undefined });
  return {
    ...(reference && referenceTo(reference)),
    ...Object.fromEntries(facts),
    ...(items && { items: inside(items) }),
    ...(additionalProperties && { additionalProperties: inside(additionalProperties) }),
  };
}

function fieldOf(type: string, name: string, { properties = {}, required = [] }: Schema): Schema {
  const facts = factsOf(properties[name]!);
  const fields = fieldsTo(
    name,
    `.${type.replace("io.k8s", "k8s.io").replace("-", "_")}`,
    properties,
  );
  const field = fields.at(-1);
  if (!field && !["apiVersion", "kind"].includes(name))
    throw new Error(`${type} has no protobuf field for "${name}".`);
  if (!field) return facts;
  const cast = optionOf(field, castType)?.string().split("/").at(-1);
  const goType = !cast || cast.includes(".") ? cast : `${type.split(".").at(-2)}.${cast}`;
  const isPointer =
    !facts.items &&
    !facts.additionalProperties &&
    facts.format !== "byte" &&
    !optionOf(field, nullable);
  return {
    ...facts,
    ...(omittedWhenEmpty.test(`${type}.${name}`) &&
      !required.includes(name) && { default: undefined }),
    ...(facts.items ? { items: { ...facts.items, "x-go-type": goType } } : { "x-go-type": goType }),
    ...(isPointer && { "x-go-pointer": true }),
    "x-protobuf": fields.map(({ number }) => number),
  };
}

const isKind = ([name, schema]: [string, Schema]) =>
  schema["x-kubernetes-group-version-kind"] &&
  !name.endsWith("List") &&
  (!name.includes(".meta.") || name.endsWith(".DeleteOptions"));

const types = closureOf(
  Object.entries(published)
    .filter(isKind)
    .map(([name]) => name),
  (name) => {
    const schema = published[name]!;
    const fields = Object.keys(schema.properties ?? {});
    return {
      ...factsOf(schema),
      ...(name.includes(".meta.") && { "x-kubernetes-group-version-kind": undefined }),
      ...(schema.properties && {
        properties: Object.fromEntries(fields.map((one) => [one, fieldOf(name, one, schema)])),
      }),
    };
  },
);
const lines = Object.keys(types)
  .sort()
  .map((name) => `${JSON.stringify(name)}:${JSON.stringify(types[name])}`);
writeFileSync(
  path.join(
    import.meta.dirname,
    "../../cluster/kubernetes/apiserver/openapi/kubernetes-types.json",
  ),
  `{\n${lines.join(",\n")}\n}\n`,
);
