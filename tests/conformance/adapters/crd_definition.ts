import { isDeepStrictEqual } from "node:util";
import type { CustomResourceDefinition, FieldError, JSONSchemaProps } from "@/labs/api";
import { schemaAt } from "@/labs/crd/definition/selectable-fields";
import { definitionErrors, withRequiredFields } from "@/labs/crd/definition/validate";
import { storedVersionsErrors } from "@/labs/crd/solution/stored_versions";
import { Fields } from "../fields";
import type { Adapter } from "../types";
import { foundErrors, type ExpectedError } from "./field_errors";

/** Whether a CustomResourceDefinition is acceptable. */
export const crdDefinition: Adapter = async (testCase, file) => {
  const fields = new Fields(testCase, "case");
  const compare = (errors: readonly FieldError[], normal: ReturnType<typeof inInternalForm>) => {
    const expected = fields.json<readonly ExpectedError[]>("expected");
    const { actual, wanted } = foundErrors(errors, expected, { counts: true, normal });
    fields.equal(actual, wanted, "errors");
  };
  switch (fields.string("op")) {
    case "create":
    case "update": {
      const crd = fields.json<CustomResourceDefinition>("crd");
      const old = fields.has("old") ? fields.json<CustomResourceDefinition>("old") : undefined;
      compare(definitionErrors(crd, old), inInternalForm(crd));
      break;
    }
    case "storedVersions": {
      const storage = fields.string("storageVersion");
      const versions = fields
        .strings("versions")
        .map((name) => ({ name, storage: name === storage }));
      compare(
        storedVersionsErrors("status.storedVersions", fields.strings("storedVersions"), versions),
        (errors) => [...errors],
      );
      break;
    }
    case "fieldPath":
      fields.equal(
        schemaAt(file.fieldPathSchema as JSONSchemaProps, fields.string("fieldPath")) !== undefined,
        fields.boolean("expected"),
        "whether the path leads to a field",
      );
      break;
    default:
      fields.unknown("op");
  }
  fields.finish();
};

/** What all versions have alike, upstream says once, at the top of the spec. */
const shared = {
  schema: "validation",
  subresources: "subresources",
  additionalPrinterColumns: "additionalPrinterColumns",
  selectableFields: "selectableFields",
} as const;

/** Errors with their paths in upstream's internal form. What is wrong with a schema that all versions share counts once. */
function inInternalForm({ spec }: CustomResourceDefinition) {
  const { versions } = withRequiredFields(spec);
  const isShared = (key: keyof typeof shared) =>
    versions[0]?.[key] !== undefined &&
    versions.every((version) => isDeepStrictEqual(version[key], versions[0]?.[key]));
  return (errors: readonly ExpectedError[]): ExpectedError[] => {
    /** By path and reason: how often each version has the error. */
    const counts = new Map<string, number[]>();
    return errors.flatMap(({ path, reason }) => {
      const [, index = "", key = "", rest = ""] =
        /^spec\.versions\[(\d+)\]\.(\w+)(.*)$/.exec(path) ?? [];
      if (!Object.hasOwn(shared, key) || !isShared(key as keyof typeof shared)) {
        const internal = path
          .replace("conversion.webhook.clientConfig", "conversion.webhookClientConfig")
          .replace("conversion.webhook.conversion", "conversion.conversion");
        return { path: internal, reason };
      }
      const internal = `spec.${shared[key as keyof typeof shared]}${rest}`;
      const count = counts.get(`${internal} ${reason}`) ?? versions.map(() => 0);
      const most = Math.max(...count);
      count[Number(index)] = (count[Number(index)] ?? 0) + 1;
      counts.set(`${internal} ${reason}`, count);
      return Math.max(...count) > most ? { path: internal, reason } : [];
    });
  };
}
