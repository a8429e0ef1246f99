import type { RequestListener } from "node:http";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import Negotiator from "negotiator";
import {
  referenceIn,
  type Schema,
  type Schemas,
} from "@/cluster/kubernetes/apiserver/openapi/schema";
import { kubernetesVersion } from "@/cluster/basics/version";

type Field = readonly [number: number, value: string | Uint8Array | undefined];

function message(...fields: readonly Field[]): Uint8Array {
  const writer = new BinaryWriter();
  for (const [number, value] of fields)
    if (value) writer.tag(number, WireType.LengthDelimited).bytes(Buffer.from(value));
  return writer.finish();
}

/** kubectl works out the patch for `apply` from these. */
const extensionsOf = (schema: Schema) =>
  Object.entries(schema).filter(([name]) => name.startsWith("x-kubernetes-"));

/** Older versions of kubectl read only this encoding. The field numbers are those of gnostic's OpenAPIv2.proto. */
function asProtobuf(schemas: Schemas): Uint8Array {
  const named = (all: Schemas) =>
    message(
      ...Object.entries(all).map(([name, schema]): Field => [
        1,
        message([1, name], [2, encode(schema)]),
      ]),
    );
  function encode(schema: Schema): Uint8Array {
    const { description, type, items, properties, additionalProperties, required = [] } = schema;
    const reference = referenceIn(schema);
    return message(
      [1, reference && `#/definitions/${reference}`],
      [4, description],
      ...required.map((name): Field => [19, name]),
      [21, additionalProperties && message([1, encode(additionalProperties)])],
      [22, type && message([1, type])],
      [23, items && message([1, encode(items)])],
      [25, properties && named(properties)],
      ...extensionsOf(schema).map(([name, value]): Field => [
        31,
        message([1, name], [2, message([2, JSON.stringify(value)])]),
      ]),
    );
  }
  return message([1, "2.0"], [9, named(schemas)]);
}

function asJson(schemas: Schemas): string {
  const named = (all: Schemas) =>
    Object.fromEntries(Object.entries(all).map(([name, schema]) => [name, convert(name, schema)]));
  function convert(name: string, schema: Schema): object {
    const { description, type, format, required, items, properties, additionalProperties } = schema;
    const reference = referenceIn(schema);
    return {
      description,
      format,
      required,
      // Version 2 has no `oneOf` for a string or a number.
      type: /\.(Quantity|IntOrString)$/.test(name) ? "string" : type,
      $ref: reference && `#/definitions/${reference}`,
      items: items && convert("", items),
      properties: properties && named(properties),
      additionalProperties: additionalProperties && convert("", additionalProperties),
      ...Object.fromEntries(extensionsOf(schema)),
    };
  }
  const info = { title: "Kubernetes", version: kubernetesVersion };
  return JSON.stringify({ swagger: "2.0", info, paths: {}, definitions: named(schemas) });
}

const json = "application/json";
const protobuf = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";
const olderProtobuf = "application/com.github.proto-openapi.spec.v2@v1.0+protobuf";

/** Serves /openapi/v2 with the definitions of the built-in kinds, in the encoding that the client prefers. */
export function openApiV2Server(schemas: Schemas): RequestListener {
  const documents = new Map<string, string | Uint8Array>();
  return (incoming, outgoing) => {
    const wanted = new Negotiator(incoming).mediaType([json, protobuf, olderProtobuf]);
    if (!wanted) return void outgoing.writeHead(406).end();
    const type = wanted === json ? json : protobuf;
    if (!documents.has(type)) documents.set(type, (type === json ? asJson : asProtobuf)(schemas));
    outgoing.writeHead(200, { "content-type": type, vary: "Accept" }).end(documents.get(type));
  };
}
