import { fieldRequired, fieldTypeInvalid, newBadRequest, newInvalid } from "@reconcile/api";
import type {
  AdmissionPlugin,
  FieldError,
  Filter,
  KubernetesObject,
  ServedResource,
  UserInfo,
} from "@reconcile/api";
import { queryOf } from "../apiserver/query";
import { errorResponse } from "../apiserver/responses";
import { warningHeader } from "../kube-apiserver/warnings";
import { isBuiltIn, propertyOf, resolve, schemaName, type Schema, type Schemas } from "./schema";

/** Does what Go's typed structs do upstream: drops nulls and unknown fields, and rejects values of the wrong type. */
class Decoder {
  readonly errors: FieldError[] = [];
  readonly unknown: string[] = [];
  readonly #schemas: Schemas;
  readonly #isPatch: boolean;

  constructor(schemas: Schemas, isPatch: boolean) {
    this.#schemas = schemas;
    this.#isPatch = isPatch;
  }

  decode(value: unknown, declared: Schema, path = ""): unknown {
    const schema = resolve(declared, this.#schemas);
    const { type, format, items = {} } = schema;
    if (type === undefined) return value;
    if (typeof value === "number" && format === "quantity") return String(value);
    if (Number.isInteger(value) && (type === "integer" || format === "int-or-string")) return value;
    if (value === null || (Array.isArray(value) ? "array" : typeof value) !== type) {
      this.errors.push(fieldTypeInvalid(path, value, `must be of type ${type}`));
      return value;
    }
    if (Array.isArray(value))
      return value.map((item, i) => this.decode(item, items, `${path}[${i}]`));
    return typeof value === "object" ? this.#fields(value, schema, path && `${path}.`) : value;
  }

  #fields(object: object, schema: Schema, path: string): object {
    const fields = new Map<string, unknown>();
    for (const [name, value] of Object.entries(object)) {
      const field = propertyOf(schema, name) ?? schema.additionalProperties;
      if (this.#isPatch && (value === null || name.startsWith("$"))) fields.set(name, value);
      else if (field === undefined) this.unknown.push(`unknown field "${path}${name}"`);
      else if (value !== null) fields.set(name, this.decode(value, field, path + name));
    }
    if (!this.#isPatch && !path.startsWith("status."))
      for (const name of schema.required ?? [])
        if (!fields.has(name)) this.errors.push(fieldRequired(path + name));
    return Object.fromEntries(fields);
  }
}

/** The cluster's own components send typed objects, and most of the requests. */
const isComponent = ({ username = "" }: UserInfo = {}) =>
  /^system:(?!serviceaccount:)/.test(username);

/** Checks request bodies against the schemas, and honors `fieldValidation`. */
export function withDecoding(schemas: Schemas, resources: () => readonly ServedResource[]): Filter {
  return (next) => async (request, context) => {
    const { info, user } = context;
    if (!info || !["create", "update", "patch"].includes(info.verb) || isComponent(user))
      return next(request, context);
    const { apiGroup: group, apiVersion: version } = info;
    const { kind = "" } =
      resources().find((one) => one.group === group && one.resource === info.resource) ?? {};
    const schema = isBuiltIn(group) && !info.subresource && schemas[schemaName(version, kind)];
    const sent = objectIn(request.body);
    if (!schema || !sent) return next(request, context);
    const decoder = new Decoder(schemas, info.verb === "patch");
    const body = JSON.stringify(decoder.decode(sent, schema));
    const validation = queryOf(request.url).query.get("fieldValidation");
    if (validation === "Strict" && decoder.unknown.length > 0)
      return errorResponse(
        newBadRequest(
          `${kind} in version "${version}" cannot be handled as a ${kind}: strict decoding error: ${decoder.unknown.join(", ")}`,
        ),
      );
    if (decoder.errors.length > 0)
      return errorResponse(
        newInvalid({ group, kind }, String(sent.metadata?.name ?? info.name), decoder.errors),
      );
    const response = await next({ ...request, body }, context);
    if (validation === "Ignore" || decoder.unknown.length === 0) return response;
    const warning = [warningHeader(decoder.unknown), response.headers.warning]
      .filter(Boolean)
      .join(", ");
    return { ...response, headers: { ...response.headers, warning } };
  };
}

/** A well-formed patch can still produce a malformed object, which would crash the controllers that read it. */
export function patchedTypes(schemas: Schemas): AdmissionPlugin {
  return {
    name: "PatchedTypes",
    handles: (operation) => operation === "UPDATE",
    async admit(attributes) {
      const { kind, name, object, userInfo } = attributes;
      const schema = isBuiltIn(kind.group) && schemas[schemaName(kind.version, kind.kind)];
      if (!schema || isComponent(userInfo)) return;
      const decoder = new Decoder(schemas, false);
      attributes.object = decoder.decode(
        JSON.parse(JSON.stringify(object)),
        schema,
      ) as KubernetesObject;
      if (decoder.errors.length > 0) throw newInvalid(kind, name, decoder.errors);
    },
  };
}

/** Undefined for anything but a JSON object: the router handles the rest. */
function objectIn(body = ""): KubernetesObject | undefined {
  try {
    return body.trimStart().startsWith("{") ? (JSON.parse(body) as KubernetesObject) : undefined;
  } catch {
    return undefined;
  }
}
