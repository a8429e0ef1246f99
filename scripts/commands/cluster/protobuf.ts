import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";

type Type = "string" | "int" | "bool" | "bytes" | "int-or-string" | Message;
/** Fields by number. A name that ends in `[]` is a list, and one that ends in `{}` a map. */
interface Message {
  readonly [number: number]: readonly [name: string, type: Type];
}

/** String fields, numbered from 1. */
const strings = (...names: string[]): Message =>
  Object.fromEntries(names.map((name, i) => [i + 1, [name, "string"] as const]));

const metadata: Message = {
  ...strings("name", "generateName", "namespace", "selfLink", "uid", "resourceVersion"),
  11: ["labels{}", "string"],
  12: ["annotations{}", "string"],
};
const object = (fields: Message = {}): Message => ({ 1: ["metadata", metadata], ...fields });
const withSpec = (spec: Message) => object({ 2: ["spec", spec] });
const selector: Message = {
  1: ["matchLabels{}", "string"],
  2: ["matchExpressions[]", strings("key", "operator", "values[]")],
};
const container: Message = {
  ...strings("name", "image", "command[]", "args[]"),
  6: ["ports[]", { 1: ["name", "string"], 3: ["containerPort", "int"], 4: ["protocol", "string"] }],
};
const role = object({
  2: [
    "rules[]",
    strings("verbs[]", "apiGroups[]", "resources[]", "resourceNames[]", "nonResourceURLs[]"),
  ],
});
const binding = object({
  2: ["subjects[]", strings("kind", "apiGroup", "name", "namespace")],
  3: ["roleRef", strings("apiGroup", "kind", "name")],
});
const deleteOptions: Message = {
  1: ["gracePeriodSeconds", "int"],
  2: ["preconditions", strings("uid", "resourceVersion")],
  4: ["propagationPolicy", "string"],
  5: ["dryRun[]", "string"],
};

/** The fields that `kubectl create`, `auth` and `drain` set, with their numbers in k8s.io/api. */
const kinds: Readonly<Record<string, Message>> = {
  Namespace: object(),
  ServiceAccount: object(),
  SelfSubjectReview: object(),
  ConfigMap: object({ 2: ["data{}", "string"], 3: ["binaryData{}", "bytes"] }),
  Secret: object({ 2: ["data{}", "bytes"], 3: ["type", "string"] }),
  Deployment: withSpec({
    1: ["replicas", "int"],
    2: ["selector", selector],
    3: ["template", withSpec({ 2: ["containers[]", container] })],
  }),
  Service: withSpec({
    1: [
      "ports[]",
      { ...strings("name", "protocol"), 3: ["port", "int"], 4: ["targetPort", "int-or-string"] },
    ],
    2: ["selector{}", "string"],
    3: ["clusterIP", "string"],
    4: ["type", "string"],
    10: ["externalName", "string"],
  }),
  PodDisruptionBudget: withSpec({
    1: ["minAvailable", "int-or-string"],
    2: ["selector", selector],
    3: ["maxUnavailable", "int-or-string"],
  }),
  PriorityClass: object({
    2: ["value", "int"],
    3: ["globalDefault", "bool"],
    4: ["description", "string"],
    5: ["preemptionPolicy", "string"],
  }),
  Role: role,
  ClusterRole: role,
  RoleBinding: binding,
  ClusterRoleBinding: binding,
  SelfSubjectAccessReview: withSpec({
    1: [
      "resourceAttributes",
      strings("namespace", "verb", "group", "version", "resource", "subresource", "name"),
    ],
    2: ["nonResourceAttributes", strings("path", "verb")],
  }),
  Eviction: object({ 2: ["deleteOptions", deleteOptions] }),
  DeleteOptions: deleteOptions,
};

function read(reader: BinaryReader, type: Type): unknown {
  if (type === "string") return reader.string();
  if (type === "int") return Number(reader.int64());
  if (type === "bool") return reader.bool();
  if (type === "bytes") return Buffer.from(reader.bytes()).toString("base64");
  if (type !== "int-or-string") return decode(reader.bytes(), type);
  const { isText, number, text } = decode(reader.bytes(), {
    1: ["isText", "bool"],
    2: ["number", "int"],
    3: ["text", "string"],
  });
  return isText ? text : number;
}

function decode(bytes: Uint8Array, message: Message): Record<string, unknown> {
  const reader = new BinaryReader(bytes);
  const result: Record<string, unknown> = {};
  while (reader.pos < reader.len) {
    const [number, wireType] = reader.tag();
    const [name, type] = message[number] ?? [];
    if (!name || !type) {
      // Go also writes the fields that are empty. Anything else must not be dropped silently.
      if (wireType === WireType.LengthDelimited) decode(reader.bytes(), {});
      else if (reader.skip(wireType).some(Boolean)) throw new Error(`unsupported field ${number}`);
      continue;
    }
    const field = name.replace(/\W+$/, "");
    if (name.endsWith("{}")) {
      const { key, value = "" } = decode(reader.bytes(), {
        1: ["key", "string"],
        2: ["value", type],
      });
      result[field] = { ...(result[field] as object), [String(key)]: value };
      continue;
    }
    const value = read(reader, type);
    if (name.endsWith("[]")) ((result[field] ??= []) as unknown[]).push(value);
    else if (value !== "") result[field] = value;
  }
  return result;
}

/** Recent versions of kubectl send some objects as protobuf and don't fall back to JSON. Throws for kinds and fields that aren't listed above. */
export function protobufToJson(body: Buffer): string {
  const envelope = decode(body.subarray("k8s\0".length), {
    1: ["type", strings("apiVersion", "kind")],
    2: ["raw", "bytes"],
  });
  const type = envelope.type as { kind: string };
  const message = kinds[type.kind];
  if (!message) throw new Error(`unsupported kind ${type.kind}`);
  return JSON.stringify({
    ...type,
    ...decode(Buffer.from(String(envelope.raw ?? ""), "base64"), message),
  });
}
