import {
  isForbidden,
  isNotFound,
  labelSelectorAsSelector,
  type KubernetesObject,
  type LabelSelector,
} from "@reconcile/api";
import { ageOf, none } from "@/cluster/basics/printers/format";
import { select } from "@/cluster/basics/printers/jsonpath";
import { dateAt, parseTime } from "@/cluster/basics/time";
import type { Invocation } from "../command";
import { alignColumns } from "../output";
import { toYaml } from "@/cluster/basics/serializer/to-yaml";

/** Labeled lines. A list has one item per line, undefined is left out, and text that starts with a line break is indented below its label. */
export interface Fields {
  readonly [label: string]: string | number | boolean | undefined | string[] | Detailed | Fields;
}

/** A value with details below it, which are indented but share its column, as a container's state does. */
export class Detailed {
  readonly value: string;
  readonly details: Fields;

  constructor(value: string, details: Fields) {
    this.value = value;
    this.details = details;
  }
}

/** By kind. Each gets an object of its own kind. */
export type Describers = Readonly<
  Record<string, (object: never, call: Invocation) => Fields | Promise<Fields>>
>;

const splitLines = (item: string): string[] => String(item).replace(/\n$/, "").split("\n");

export function formatFields(call: Invocation, fields: Fields): string {
  const shown = Object.entries(fields)
    .flatMap(([label, value]): [string, Fields[string]][] =>
      value instanceof Detailed
        ? [
            [label, value.value],
            ...Object.entries(value.details).map(([name, one]): [string, Fields[string]] => [
              `  ${name}`,
              one,
            ]),
          ]
        : [[label, value]],
    )
    .filter(([, value]) => value !== undefined);
  const width = Math.max(...shown.map(([label]) => label.length)) + 3;
  return shown
    .map(([label, value]) => {
      const head = `${label}:`;
      if (Array.isArray(value)) {
        const lines = call.oldBehaviors.describeIsBrief ? value : value.flatMap(splitLines);
        return head.padEnd(width) + (lines.join(`\n${" ".repeat(width)}`) || none);
      }
      const inner = typeof value === "object" ? formatFields(call, value as Fields) : undefined;
      const text = inner === undefined ? String(value) : inner ? `\n${inner}` : none;
      return text.startsWith("\n")
        ? head + text.replaceAll("\n", "\n  ")
        : head.padEnd(width) + text;
    })
    .join("\n");
}

export const table = (header: readonly string[], rows: readonly (readonly unknown[])[]) =>
  rows.length === 0
    ? none
    : `\n${alignColumns([header, header.map((name) => "-".repeat(name.length)), ...rows.map((row) => row.map((cell) => String(cell ?? "")))], 2)}`;

export const conditionsOf = (object: KubernetesObject) =>
  table(
    ["Type", "Status", "Reason"],
    (select(object, ".status.conditions[*]") as Record<string, string>[]).map(
      ({ type, status, reason }) => [type, status, reason],
    ),
  );

export const yamlBlock = (value: unknown) =>
  value === undefined ? undefined : `\n${toYaml(value).trimEnd()}`;

export const selectorText = (selector: LabelSelector | undefined) =>
  labelSelectorAsSelector(selector).toString() || none;

export const dateText = (time: string | undefined) =>
  time && dateAt(parseTime(time)).toUTCString().replace("GMT", "+0000");

/** Leaves out a field under the old behavior `describeIsBrief`. */
export const unlessBrief = <T>(call: Invocation, value: T): T | undefined =>
  call.oldBehaviors.describeIsBrief ? undefined : value;

/** Leaves out fields under the old behavior `describeOmitsState`. */
export const stateFields = (call: Invocation, fields: Fields): Fields =>
  call.oldBehaviors.describeOmitsState ? {} : fields;

/**
 * Returns undefined for an object that has no conditions.
 * @param times the conditions' fields that hold a time
 */
export function detailedConditionsOf(
  object: KubernetesObject,
  times: readonly string[] = ["lastTransitionTime"],
): string | undefined {
  const conditions = select(object, ".status.conditions[*]") as Record<string, string>[];
  if (conditions.length === 0) return undefined;

  const timeHeaders = times.map((name) => name.replace("last", "Last"));
  const rows = conditions.map((one) => [
    one.type,
    one.status,
    one.reason,
    ...times.map((name) => dateText(one[name])),
    one.message,
  ]);

  return table(["Type", "Status", "Reason", ...timeHeaders, "Message"], rows);
}

/** The phase of a pod, a claim or a volume, or for how long it has been terminating. */
export function phaseText(object: KubernetesObject, call: Invocation): string | undefined {
  const deletedAt = object.metadata?.deletionTimestamp;
  if (!deletedAt) return select(object, ".status.phase")[0] as string | undefined;

  return call.oldBehaviors.describeOmitsState
    ? "Terminating"
    : `Terminating (lasts ${ageOf(deletedAt, call.now())})`;
}

/** Like kubectl, a description continues without a related object that is missing, or that the user may not read. */
export function unlessUnavailable(error: unknown): undefined {
  if (!isForbidden(error) && !isNotFound(error)) throw error;

  return undefined;
}

/** Lists the objects of a `v1` type in a namespace. The core group is "". */
export async function listRelated<T extends KubernetesObject>(
  call: Invocation,
  group: string,
  type: string,
  namespace = "",
): Promise<T[] | undefined> {
  if (call.oldBehaviors.describeReadsStorage) {
    const stored = call.listStored?.<T>([group, type, namespace].filter(Boolean).join("/"));
    return call.has("as") ? undefined : unlessBrief(call, stored);
  }

  const prefix = group ? `/apis/${group}` : "/api";
  return call.api.list<T>(`${prefix}/v1/namespaces/${namespace}/${type}`).catch(unlessUnavailable);
}
