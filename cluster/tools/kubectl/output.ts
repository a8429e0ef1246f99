import type { KubernetesObject } from "@reconcile/api";
import { isMap } from "@/labs/world/patch/strategic";
import { escapeHtml, render, select } from "@/cluster/basics/printers/jsonpath";
import { toYaml } from "@/cluster/basics/serializer/to-yaml";
import type { Invocation } from "./command";
import { printTemplate } from "./go-template/print";
import { parseShortPath, printJsonPath } from "./jsonpath/print";
import { readFile } from "./manifests";

/** The flags that choose an output format, in the format of `Command.flags`. */
export const printing = "output|o= template= show-managed-fields";

/** Lines up cells. Pass the same `widths` again, and later rows line up with earlier ones. */
export function alignColumns(
  rows: readonly (readonly string[])[],
  gap = 3,
  widths: number[] = [],
): string {
  for (const row of rows)
    row.forEach((cell, i) => (widths[i] = Math.max(widths[i] ?? 0, cell.length)));
  return rows
    .map((row) =>
      row
        .map((cell, i) => cell.padEnd((widths[i] ?? 0) + gap))
        .join("")
        .trimEnd(),
    )
    .join("\n");
}

const sortKeys = (_key: string, value: unknown) =>
  isMap(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value;

/** JSON as Go writes a map: sorted, and safe to put into HTML. */
export const toJson = (value: unknown, indent?: number) =>
  escapeHtml(JSON.stringify(value, sortKeys, indent));

/** The object without its managedFields, which are long and seldom of interest. */
export function visiblePart({ has }: Invocation, object: KubernetesObject): KubernetesObject {
  if (has("show-managed-fields") || !object.metadata?.managedFields) return object;
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

/** The template that `-o` and `--template` give. Undefined unless the format's name matches. */
function templateOf(call: Invocation, formats: RegExp): string | undefined {
  const [format = "", inlineValue = ""] = (call.flag("output") ?? "").split(/=(.*)/s);
  if (!formats.test(format)) return undefined;
  const value = call.flag("template") || inlineValue;
  if (!value) throw new Error("template format specified but no template given");
  return format.endsWith("file") ? readFile(call, value) : value;
}

/** Prints one object, or several as a List. */
export function printObject(call: Invocation, found: KubernetesObject | KubernetesObject[]): void {
  const format = call.flag("output") ?? "";
  const buildOutput = (transform: (object: KubernetesObject) => KubernetesObject) =>
    Array.isArray(found)
      ? {
          apiVersion: "v1",
          kind: "List",
          metadata: { resourceVersion: "" },
          items: found.map(transform),
        }
      : transform(found);
  const visible = buildOutput((object) => visiblePart(call, object));
  const whole = () => toJson(buildOutput((object) => object));
  const template = templateOf(call, /^(go-template|go-template-file|template|templatefile)$/);
  const jsonPath = call.oldBehaviors.jsonPathIsLenient
    ? undefined
    : templateOf(call, /^jsonpath(-file|-as-json)?$/);
  if (template !== undefined) {
    printTemplate(call, template, whole());
  } else if (format === "json") {
    call.print(toJson(visible, 4));
  } else if (format === "yaml") {
    call.write(toYaml(visible));
  } else if (call.oldBehaviors.jsonPathIsLenient && format.startsWith("jsonpath=")) {
    call.write(render(JSON.parse(whole()), format.slice("jsonpath=".length), call.oldBehaviors));
  } else if (jsonPath !== undefined) {
    call.write(printJsonPath(jsonPath, JSON.parse(whole()), format.startsWith("jsonpath-as-json")));
  } else {
    const jsonPathFormats = call.oldBehaviors.jsonPathIsLenient
      ? "jsonpath"
      : "jsonpath,jsonpath-as-json,jsonpath-file";
    throw new Error(
      `unable to match a printer suitable for the output format "${format}", allowed formats are: custom-columns,go-template,go-template-file,json,${jsonPathFormats},name,template,templatefile,wide,yaml`,
    );
  }
}

export const warnNothingFound = ({ warn, namespace }: Invocation, isNamespaced = true) =>
  warn(`No resources found${namespace && isNamespaced ? ` in ${namespace} namespace.` : ""}`);

/** Parses the path of a flag such as `--sort-by`, and returns a function that selects its values. */
export function selectorOfPath(
  { oldBehaviors }: Invocation,
  path: string,
): (object: unknown) => unknown[] {
  if (!oldBehaviors.jsonPathIsLenient) return parseShortPath(path);
  return (object) => select(object, path.replace(/[{}]/g, ""), oldBehaviors);
}
