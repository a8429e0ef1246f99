import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import {
  nameOfKind,
  referenceIn,
  referenceTo,
  resolve,
  typeNameOf,
  type Schema,
  type Schemas,
} from "@/cluster/kubernetes/apiserver/openapi/schema";

/** A field on the wire: a varint, a double, or the bytes of a string or a message. */
type Value = bigint | number | Uint8Array;
type Fields = ReadonlyMap<number, readonly Value[]>;

const magic = Buffer.from("k8s\0");
const deleteOptions = "io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions";

function bytesOf(value: Value = new Uint8Array()): Buffer {
  if (typeof value !== "object") throw new Error("wrong wire type: expected bytes, got a number");
  return Buffer.from(value.buffer, value.byteOffset, value.length);
}

function numberOf(value: Value = 0): number {
  if (typeof value === "object") throw new Error("wrong wire type: expected a number, got bytes");
  return Number(value);
}

function fieldsOf(message: Value | undefined): Fields {
  const reader = new BinaryReader(bytesOf(message));
  const fields = new Map<number, Value[]>();
  while (reader.pos < reader.len) {
    const [number, wireType] = reader.tag();
    const values = fields.get(number) ?? [];
    fields.set(number, values);
    if (wireType === WireType.Varint) values.push(BigInt(reader.int64()));
    else if (wireType === WireType.Bit64) values.push(reader.double());
    else if (wireType === WireType.LengthDelimited) values.push(reader.bytes());
    else throw new Error(`field ${number} has the unsupported wire type ${wireType}`);
  }
  return fields;
}

const last = (fields: Fields, number: number) => fields.get(number)?.at(-1);
const textAt = (fields: Fields, number: number) => bytesOf(last(fields, number)).toString();

function timeOf(fields: Fields, fraction: string): string | undefined {
  if (fields.size === 0) return undefined;
  return new Date(numberOf(last(fields, 1)) * 1000).toISOString().replace(".000", fraction);
}

function rawJson(fields: Fields): unknown {
  const text = textAt(fields, 1);
  return text === "" ? undefined : JSON.parse(text);
}

/** Go also writes the fields that are empty. */
function isEmpty(value: Value): boolean {
  if (typeof value !== "object") return Number(value) === 0;
  try {
    return [...fieldsOf(value).values()].flat().every(isEmpty);
  } catch {
    // Not a message, so a text.
    return false;
  }
}

class Decoder {
  readonly #schemas: Schemas;

  constructor(schemas: Schemas) {
    this.#schemas = schemas;
  }

  value(value: Value | undefined, declared: Schema): unknown {
    if (referenceIn(declared)) return this.#message(fieldsOf(value), declared);
    if (declared.type === "string")
      return bytesOf(value).toString(declared.format === "byte" ? "base64" : "utf8");
    // A list in a map is wrapped in a message.
    if (declared.items) return this.#field(fieldsOf(value).get(1) ?? [], declared);
    return declared.type === "boolean" ? numberOf(value) !== 0 : numberOf(value);
  }

  #message(fields: Fields, declared: Schema): unknown {
    const nested = (number: number) =>
      this.value(last(fields, number), referenceTo(referenceIn(declared)!.replace(/Or\w+$/, "")));
    switch (typeNameOf(declared)) {
      case "Time":
        return timeOf(fields, "");
      case "MicroTime":
        return timeOf(
          fields,
          `.${String(Math.floor(numberOf(last(fields, 2)) / 1000)).padStart(6, "0")}`,
        );
      case "Quantity":
        return textAt(fields, 1);
      case "IntOrString":
        return numberOf(last(fields, 1)) ? textAt(fields, 3) : numberOf(last(fields, 2));
      case "FieldsV1":
      case "JSON":
      case "RawExtension":
        return rawJson(fields);
      case "JSONSchemaPropsOrArray":
      case "JSONSchemaPropsOrStringArray":
        if (fields.has(2))
          throw new Error("a schema's `items` or `dependencies` must not be a list");
        return nested(1);
      case "JSONSchemaPropsOrBool":
        return fields.has(2) ? nested(2) : numberOf(last(fields, 1)) !== 0;
      default:
        return this.#struct(fields, declared);
    }
  }

  #struct(fields: Fields, declared: Schema): object {
    const properties = Object.entries(resolve(declared, this.#schemas).properties ?? {});
    const result: Record<string, unknown> = {};
    const read = (from: Fields, inlinedAt: readonly number[]): void => {
      for (const [number, values] of from) {
        const path = [...inlinedAt, number];
        const [name, field] =
          properties.find(([, one]) => path.every((n, i) => one["x-protobuf"]?.[i] === n)) ?? [];
        if (!name || !field) {
          if (!values.every(isEmpty)) {
            throw new Error(
              `${typeNameOf(declared)} has no field number ${path.join(".")} in this cluster`,
            );
          }
        } else if (field["x-protobuf"]!.length > path.length) read(fieldsOf(values.at(-1)), path);
        else {
          const value = this.#field(values, field);
          if (value || field["x-go-pointer"] || field.default === value) result[name] = value;
        }
      }
    };
    read(fields, []);
    return result;
  }

  #field(values: readonly Value[], field: Schema): unknown {
    const { items, additionalProperties } = field;
    if (items) return values.map((value) => this.value(value, items));
    if (!additionalProperties) return this.value(values.at(-1), field);
    return Object.fromEntries(
      values
        .map(fieldsOf)
        .map((entry) => [textAt(entry, 1), this.value(last(entry, 2), additionalProperties)]),
    );
  }
}

/** Go clients send built-in kinds as protobuf, and don't fall back to JSON. Throws if the body can't be decoded whole. */
export function protobufToJson(body: Buffer, schemas: Schemas): string {
  if (!body.subarray(0, magic.length).equals(magic))
    throw new Error('the body does not start with "k8s\\0"');
  const envelope = fieldsOf(body.subarray(magic.length));
  const type = fieldsOf(last(envelope, 1));
  const apiVersion = textAt(type, 1);
  const kind = textAt(type, 2);
  const [version = "", group = ""] = apiVersion.split("/").reverse();
  const name =
    kind === "DeleteOptions" ? deleteOptions : nameOfKind(schemas, { group, version, kind });
  if (!name)
    throw new Error(`"${kind}" in "${apiVersion}" is not a built-in kind; send it as JSON`);
  const object = new Decoder(schemas).value(last(envelope, 2), referenceTo(name)) as object;
  return JSON.stringify({ apiVersion, kind, ...object });
}
