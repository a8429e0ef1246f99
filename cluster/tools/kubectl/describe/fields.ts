import { labelSelectorAsSelector, type KubernetesObject, type LabelSelector } from "@reconcile/api";
import { none } from "@/cluster/basics/printers/format";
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

/** Returns undefined with `--as`, because that user may not be allowed to list the objects. */
export const listRelated = <T extends KubernetesObject>(
  call: Invocation,
  path: string,
): T[] | undefined => (call.has("as") ? undefined : unlessBrief(call, call.listStored?.<T>(path)));

export const describeAnyKind = ({
  metadata: _metadata,
  kind: _kind,
  apiVersion: _apiVersion,
  ...rest
}: KubernetesObject): Fields =>
  Object.fromEntries(
    Object.entries(rest).map(([name, value]) => [
      name.replace(/^./, (first) => first.toUpperCase()),
      typeof value === "object" ? yamlBlock(value) : String(value),
    ]),
  );
