import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { expect, it } from "vitest";
import type { Schemas } from "@/cluster/kubernetes/apiserver/openapi/schema";
import types from "@/cluster/kubernetes/apiserver/openapi/kubernetes-types.json";
import { protobufToJson } from "./protobuf";

/** Fields by number. A list is a repeated field. */
type Message = { readonly [number: number]: Value | readonly Value[] };
type Value = string | number | Message;

function encode(message: Message): Uint8Array {
  const writer = new BinaryWriter();
  for (const [number, values] of Object.entries(message)) {
    for (const value of [values].flat() as Value[]) {
      if (typeof value === "number") {
        writer.tag(Number(number), WireType.Varint).int64(value);
      } else {
        writer
          .tag(Number(number), WireType.LengthDelimited)
          .bytes(typeof value === "string" ? Buffer.from(value) : encode(value));
      }
    }
  }
  return writer.finish();
}

const bodyOf = (apiVersion: string, kind: string, object: Message) =>
  Buffer.concat([Buffer.from("k8s\0"), encode({ 1: { 1: apiVersion, 2: kind }, 2: object })]);

const decoded = (...args: Parameters<typeof bodyOf>): unknown =>
  JSON.parse(protobufToJson(bodyOf(...args), types as Schemas));

it("keeps a zero only where Go has a pointer, and flattens what JSON inlines", () => {
  const container = {
    1: "app",
    2: "",
    8: { 1: { 1: "cpu", 2: { 1: "500m" } } },
    10: { 1: { 3: { 1: { 1: 1, 2: 0, 3: "http" } } } },
  };
  const volume = { 1: "settings", 2: { 19: { 1: { 1: "menu" } } } };
  expect(
    decoded("v1", "Pod", {
      1: { 1: "web", 8: {} },
      2: { 1: volume, 2: container, 4: 0, 11: 0, 25: -1 },
    }),
  ).toEqual({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "web" },
    spec: {
      volumes: [{ name: "settings", configMap: { name: "menu" } }],
      containers: [
        {
          name: "app",
          resources: { limits: { cpu: "500m" } },
          livenessProbe: { tcpSocket: { port: "http" } },
        },
      ],
      terminationGracePeriodSeconds: 0,
      priority: -1,
    },
  });
});

it("tells the two kinds of Event apart, and keeps microseconds", () => {
  expect(
    decoded("events.k8s.io/v1", "Event", { 2: { 1: 60, 2: 5_000 }, 10: "Hello" }),
  ).toMatchObject({
    eventTime: "1970-01-01T00:01:00.000005Z",
    note: "Hello",
  });
  expect(decoded("v1", "Event", { 4: "Hello", 6: { 1: 60 } })).toMatchObject({
    message: "Hello",
    firstTimestamp: "1970-01-01T00:01:00Z",
  });
});

it.each<[string, string, Message, object]>([
  ["apps/v1", "DeleteOptions", { 1: 0, 5: ["All"] }, { gracePeriodSeconds: 0, dryRun: ["All"] }],
  ["autoscaling/v1", "Scale", { 2: { 1: 3 } }, { spec: { replicas: 3 } }],
  ["policy/v1", "Eviction", { 2: { 1: 5 } }, { deleteOptions: { gracePeriodSeconds: 5 } }],
  [
    "authentication.k8s.io/v1",
    "TokenRequest",
    { 2: { 4: 600 } },
    { spec: { expirationSeconds: 600 } },
  ],
  [
    "authorization.k8s.io/v1",
    "SubjectAccessReview",
    { 2: { 5: { 1: "a", 2: { 1: ["b", "c"] } } } },
    { spec: { extra: { a: ["b", "c"] } } },
  ],
  ["v1", "Secret", { 2: { 1: "a", 2: "hi" } }, { data: { a: "aGk=" } }],
])("decodes %s %s", (apiVersion, kind, message, object) => {
  expect(decoded(apiVersion, kind, message)).toEqual({ apiVersion, kind, ...object });
});

it("refuses what it would otherwise lose", () => {
  expect(decoded("v1", "Pod", { 2: { 999: "" } })).toMatchObject({ spec: {} });
  expect(() => decoded("v1", "Pod", { 2: { 999: "new" } })).toThrow(
    "PodSpec has no field number 999",
  );
  expect(() => decoded("v1", "Pod", { 1: 7 })).toThrow("wrong wire type");
  expect(() => decoded("example.com/v1", "Pod", {})).toThrow("is not a built-in kind");
});
