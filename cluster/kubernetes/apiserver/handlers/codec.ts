import { deepCopy, fieldInvalid, newBadRequest, newInvalid } from "@reconcile/api";
import type { GroupVersionKind, KubernetesObject, StatusError } from "@reconcile/api";
import type { ScalePaths } from "@/labs/world/apiserver/strategy";
import { ObjectType } from "@/labs/server-side-apply/solution/object_type";
import { decode, DecodingError, keepingStored, type Decoded } from "../openapi/decoder";
import {
  nameOfKind,
  objectMeta,
  referenceTo,
  withObjectFields,
  type Schema,
  type Schemas,
} from "../openapi/schema";
import { goText } from "@/cluster/basics/printers/go-values";
import type { Body } from "./body";

/** One served version of a custom resource. */
export interface CustomSchema {
  readonly schema: Schema;
  readonly scale: ScalePaths | undefined;
  /** Removes the fields that the schema doesn't have, and returns their paths. */
  prune(object: KubernetesObject): readonly string[];
}

/** What a request's `fieldValidation` makes of unknown and duplicate fields. */
export interface FieldValidation {
  readonly directive: string;
  readonly warnings: string[];
}

/** Turns what clients send into objects of one kind, with upstream's errors. */
export class Codec {
  readonly type: ObjectType;
  readonly gvk: GroupVersionKind;
  readonly apiVersion: string;
  readonly #schema: Schema;
  readonly #schemas: Schemas;
  readonly #custom: CustomSchema | undefined;

  constructor(gvk: GroupVersionKind, schemas: Schemas, custom?: CustomSchema) {
    this.gvk = gvk;
    this.apiVersion = gvk.group ? `${gvk.group}/${gvk.version}` : gvk.version;
    this.#schemas = schemas;
    this.#custom = custom;
    this.#schema = custom
      ? withObjectFields(custom.schema)
      : referenceTo(nameOfKind(schemas, gvk) ?? "");
    this.type = new ObjectType(this.#schema, schemas);
  }

  get isCustom(): boolean {
    return this.#custom !== undefined;
  }

  /** Go's zero value of the kind. */
  empty(): KubernetesObject {
    return this.#custom ? {} : this.decode({}).value;
  }

  /** @throws DecodingError */
  decode<T extends KubernetesObject>(object: T): Decoded<T> {
    if (!this.#custom) return decode(object, this.#schema, this.#schemas);
    const { value: metadata, unknown } = decode(
      object.metadata ?? {},
      referenceTo(objectMeta),
      this.#schemas,
    );
    const value = { ...object, metadata };
    const copy = { ...deepCopy(value), apiVersion: this.apiVersion };
    return {
      value,
      unknown: [
        ...unknown.map((path) => `metadata.${path}`),
        ...[...this.#custom.prune(copy)].sort(),
      ],
    };
  }

  /** The body of a create or an update. */
  decodeBody({ object, duplicates }: Body, validation: FieldValidation): KubernetesObject {
    const { group, version, kind } = this.gvk;
    const sentKind = object.kind || kind;
    const sentVersion = object.apiVersion || this.apiVersion;
    const refuse = (why: string) =>
      newBadRequest(
        `${sentKind} in version "${String(sentVersion).split("/").at(-1)}" cannot be handled as a ${kind}: ${why}`,
      );
    if (this.#custom && !object.kind) {
      throw newBadRequest(
        `the object provided is unrecognized (must be of type ${kind}): Object 'Kind' is missing`,
      );
    }
    if (this.#custom && sentKind !== kind) {
      throw newInvalid({ group, kind: sentKind }, object.metadata?.name ?? "", [
        fieldInvalid("kind", sentKind, `must be ${kind}`),
      ]);
    }
    if (this.#custom && sentVersion !== this.apiVersion) {
      throw newBadRequest(
        `the API version in the data (${sentVersion}) does not match the expected API version (${this.apiVersion})`,
      );
    }
    if (sentVersion !== this.apiVersion) {
      throw refuse(
        `no kind "${sentKind}" is registered for version "${sentVersion}" in scheme "pkg/api/legacyscheme/scheme.go:30"`,
      );
    }
    if (sentKind !== kind) {
      throw refuse(
        `converting (${version}.${sentKind}) to (${group.split(".")[0] || "core"}.${kind}): unknown conversion`,
      );
    }
    return this.#checked(object, duplicates, validation, refuse);
  }

  /** A well-formed patch can still produce a malformed object. */
  decodePatched<T extends KubernetesObject>(
    object: T,
    strategicPatch: unknown,
    validation: FieldValidation,
  ): T {
    return this.#checked(object, [], validation, (why) => {
      const shown = strategicPatch ? goText(strategicPatch) : JSON.stringify(object);
      const detail = strategicPatch ? conversionWording(why) : why;
      return newInvalid({ group: "", kind: "" }, "", [fieldInvalid("patch", shown, detail)]);
    });
  }

  /** See {@link keepingStored}. */
  keepingStored<T extends KubernetesObject>(decoded: T, stored: T): T {
    if (this.#custom) return decoded;
    try {
      return deepCopy(keepingStored(decoded, this.decode(stored).value, stored)) as T;
    } catch (error) {
      // A component has stored something malformed, and this write repairs it.
      if (error instanceof DecodingError) return decoded;
      throw error;
    }
  }

  #checked<T extends KubernetesObject>(
    object: T,
    duplicates: readonly string[],
    validation: FieldValidation,
    refuse: (why: string) => StatusError,
  ): T {
    try {
      const { value, unknown } = this.decode(object);
      checkStrictly(
        [...duplicates, ...unknown.map((path) => `unknown field "${path}"`)],
        validation,
        refuse,
      );
      return value;
    } catch (error) {
      throw error instanceof DecodingError ? refuse(error.message) : error;
    }
  }
}

export function checkStrictly(
  problems: readonly string[],
  { directive, warnings }: FieldValidation,
  refuse: (why: string) => StatusError,
): void {
  if (problems.length > 0 && directive === "Strict")
    throw refuse(`strict decoding error: ${problems.join(", ")}`);
  if (directive !== "Ignore") warnings.push(...problems);
}

/** The result of a strategic merge patch is converted from a map, not unmarshaled, and the converter has its own errors. */
function conversionWording(why: string): string {
  const [, found = "", type = ""] =
    /^json: cannot unmarshal (\w+).* of type (\S+)$/.exec(why) ?? [];
  if (found === "number" && type === "string") return "cannot convert int64 to string";
  return /^(int\d+|bool|string)$/.test(type) ? `unrecognized type: ${type}` : why;
}
