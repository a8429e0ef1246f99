import {
  deepEqual,
  fieldChild,
  fieldInvalid,
  fieldKey,
  fieldNotSupported,
  fieldRequired,
  isDNS1035Label,
  isDNS1123Subdomain,
  type CustomResourceDefinition,
  type CustomResourceDefinitionNames,
  type CustomResourceDefinitionVersion,
  type FieldError,
} from "@reconcile/api";
import { storedVersionsErrors } from "../solution/stored_versions";
import { conversionErrors } from "./conversion-rules";
import { checksFor, firstChecks, type DefinitionChecks } from "./ratcheting";
import { schemaErrors } from "./schema-rules";
import { schemaHas } from "./schema-walk";
import { selectableFieldErrors } from "./selectable-fields";
import { columnErrors, deprecationErrors, scaleErrors } from "./version-rules";

type Spec = CustomResourceDefinition["spec"];

/**
 * Whether a CustomResourceDefinition can be accepted: apiextensions-apiserver pkg/apis/apiextensions/validation. What was wrong in the old one is tolerated. Paths are those of v1;
 * upstream names a schema that all versions share `spec.validation`.
 */
export function definitionErrors(
  given: CustomResourceDefinition,
  old?: CustomResourceDefinition,
): FieldError[] {
  const crd = { ...given, spec: withRequiredFields(given.spec) };
  const { spec, status, metadata } = crd;
  const checks = old === undefined ? firstChecks : checksFor(old, crd);
  return [
    ...(old === undefined ? nameErrors(crd) : []),
    ...specErrors(crd, checks),
    ...(old === undefined ? [] : immutableErrors(crd, old, checks)),
    ...namesErrors("status.acceptedNames", status?.acceptedNames ?? {}),
    ...storedVersionsErrors("status.storedVersions", status?.storedVersions ?? [], spec.versions),
    ...approvalErrors(spec.group, metadata?.annotations, old?.metadata?.annotations),
    ...(spec.preserveUnknownFields && !old?.spec.preserveUnknownFields
      ? [
          fieldInvalid(
            "spec.preserveUnknownFields",
            true,
            "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead",
          ),
        ]
      : []),
  ];
}

/** A client can omit required fields. Go decodes them as empty values, which validation then reports. */
export function withRequiredFields(spec: Partial<Spec> | undefined): Spec {
  return {
    ...spec,
    group: spec?.group ?? "",
    names: { ...spec?.names, plural: spec?.names?.plural ?? "", kind: spec?.names?.kind ?? "" },
    versions: spec?.versions ?? [],
  } as Spec;
}

function nameErrors({ metadata, spec }: CustomResourceDefinition): FieldError[] {
  const name = metadata?.name ?? "";
  if (name === "") return [fieldRequired("metadata.name", "name or generateName is required")];
  return [
    ...isDNS1123Subdomain(name),
    ...(name === `${spec.names.plural}.${spec.group}`
      ? []
      : ['must be spec.names.plural+"."+spec.group']),
  ].map((problem) => fieldInvalid("metadata.name", name, problem));
}

function specErrors({ spec }: CustomResourceDefinition, checks: DefinitionChecks): FieldError[] {
  const { group = "", scope, names, versions, conversion } = spec;
  const found: FieldError[] = [];

  const groupProblems = isDNS1123Subdomain(group);
  if (group === "") found.push(fieldRequired("spec.group"));
  else if (groupProblems.length > 0)
    found.push(fieldInvalid("spec.group", group, groupProblems.join(",")));
  else if (!group.includes("."))
    found.push(fieldInvalid("spec.group", group, "should be a domain with at least one dot"));

  if (!scope) found.push(fieldRequired("spec.scope"));
  else if (!["Cluster", "Namespaced"].includes(scope))
    found.push(fieldNotSupported("spec.scope", scope, ["Cluster", "Namespaced"]));
  for (const name of ["plural", "singular", "kind", "listKind"] as const)
    if (!names[name]) found.push(fieldRequired(`spec.names.${name}`));
  found.push(...namesErrors("spec.names", names));

  versions.forEach((version, i) =>
    found.push(...versionErrors(fieldKey("spec.versions", i), version, spec, checks)),
  );
  if (new Set(versions.map(({ name }) => name)).size < versions.length)
    found.push(fieldInvalid("spec.versions", versions, "must contain unique version names"));
  if (versions.filter(({ storage }) => storage).length !== 1) {
    found.push(
      fieldInvalid(
        "spec.versions",
        versions,
        "must have exactly one version marked as storage version",
      ),
    );
  }

  const hasDefaults = versions.some(({ schema }) =>
    schemaHas(schema?.openAPIV3Schema, (one) => one.default !== undefined && one.default !== null),
  );
  if (spec.preserveUnknownFields && hasDefaults) {
    found.push(
      fieldInvalid(
        "spec.preserveUnknownFields",
        true,
        "must be false in order to use defaults in the schema",
      ),
    );
  }

  if (conversion !== undefined) {
    if (conversion.strategy !== "None" && spec.preserveUnknownFields) {
      found.push(
        fieldInvalid(
          "spec.conversion.strategy",
          conversion.strategy,
          "must be None if spec.preserveUnknownFields is true",
        ),
      );
    }
    found.push(...conversionErrors("spec.conversion", conversion, checks.conversion));
  }

  return found;
}

function versionErrors(
  path: string,
  version: CustomResourceDefinitionVersion,
  { preserveUnknownFields }: Spec,
  checks: DefinitionChecks,
): FieldError[] {
  const { name, schema, subresources, additionalPrinterColumns = [], served } = version;
  const found: FieldError[] = [];
  const nameProblems = isDNS1035Label(name);
  if (nameProblems.length > 0)
    found.push(fieldInvalid(fieldChild(path, "name"), name, nameProblems.join(",")));
  found.push(...deprecationErrors(path, version));
  const schemaPath = fieldChild(path, "schema.openAPIV3Schema");
  const props = schema?.openAPIV3Schema;
  if (props !== undefined) {
    found.push(
      ...schemaErrors(
        schemaPath,
        props,
        { ...checks.schema, structural: checks.schema.structural || !preserveUnknownFields },
        subresources?.status !== undefined,
      ),
    );
  } else if (checks.hasSchema) {
    found.push(fieldRequired(schemaPath));
  } else if (served && !preserveUnknownFields) {
    found.push(fieldRequired(schemaPath, "because otherwise all fields are pruned"));
  }
  if (subresources?.scale !== undefined)
    found.push(...scaleErrors(fieldChild(path, "subresources.scale"), subresources.scale));
  additionalPrinterColumns.forEach((column, i) =>
    found.push(...columnErrors(fieldKey(fieldChild(path, "additionalPrinterColumns"), i), column)),
  );
  found.push(
    ...selectableFieldErrors(
      fieldChild(path, "selectableFields"),
      version.selectableFields ?? [],
      props,
      checks.manySelectableFields.has(name),
    ),
  );
  return found;
}

function namesErrors(path: string, names: Partial<CustomResourceDefinitionNames>): FieldError[] {
  const { kind = "", listKind = "", shortNames = [], categories = [] } = names;
  const label = (field: string, value = "", prefix = ""): FieldError[] => {
    const problems = value === "" ? [] : isDNS1035Label(prefix ? value.toLowerCase() : value);
    return problems.length === 0
      ? []
      : [fieldInvalid(fieldChild(path, field), value, prefix + problems.join(","))];
  };
  const mixed = "may have mixed case, but should otherwise match: ";
  return [
    ...label("plural", names.plural),
    ...label("singular", names.singular),
    ...label("kind", kind, mixed),
    ...label("listKind", listKind, mixed),
    ...shortNames.flatMap((name, i) => label(fieldKey("shortNames", i), name)),
    ...(kind !== "" && kind === listKind
      ? [fieldInvalid(`${path}.listKind`, listKind, "kind and listKind may not be the same")]
      : []),
    ...categories.flatMap((name, i) => label(fieldKey("categories", i), name)),
  ];
}

function immutableErrors(
  { spec }: CustomResourceDefinition,
  { spec: old }: CustomResourceDefinition,
  { names }: DefinitionChecks,
): FieldError[] {
  const fields: [string, unknown, unknown][] = [
    ["spec.group", spec.group, old.group],
    ["spec.names.plural", spec.names.plural, old.names.plural],
    // What is served already cannot be renamed.
    ...(names
      ? ([
          ["spec.scope", spec.scope, old.scope],
          ["spec.names.kind", spec.names.kind, old.names.kind],
        ] as [string, unknown, unknown][])
      : []),
  ];
  return fields.flatMap(([field, now, before]) =>
    deepEqual(now, before) ? [] : [fieldInvalid(field, now, "field is immutable")],
  );
}

const approval = "api-approved.kubernetes.io";
type Annotations = Readonly<Record<string, string>>;

/** Groups of the Kubernetes community need its approval, or have to say that they lack it. */
function approvalErrors(
  group = "",
  annotations: Annotations = {},
  old?: Annotations,
): FieldError[] {
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(group)) return [];
  const state = ({ [approval]: value = "" }: Annotations) =>
    value === ""
      ? "missing"
      : /^unapproved/.test(value)
        ? "bypassed"
        : /^[a-z][a-z0-9+.-]*:\/\/[^/\s]/i.test(value)
          ? "approved"
          : "invalid";
  const now = state(annotations);
  if (old !== undefined && state(old) === now) return [];
  const field = fieldKey("metadata.annotations", approval);
  const detail = `protected groups must have approval annotation ${JSON.stringify(approval)}`;
  if (now === "missing") return [fieldRequired(field, detail)];
  return now === "invalid"
    ? [
        fieldInvalid(
          field,
          annotations[approval],
          `${detail} with either a URL or a reason starting with "unapproved"`,
        ),
      ]
    : [];
}
