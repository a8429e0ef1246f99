import { stringify } from "yaml";
import { isMap } from "@/labs/world/patch/strategic";
import { render } from "@/labs/world/printers/jsonpath";
import type { Invocation } from "./command";

/** Lines up cells. Pass the same `widths` again, and later rows line up with earlier ones. */
export function aligned(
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

export const toYaml = (value: unknown) =>
  stringify(value, {
    sortMapEntries: true,
    indentSeq: false,
    lineWidth: 0,
    aliasDuplicateObjects: false,
    version: "1.1",
  });

const sortKeys = (_key: string, value: unknown) =>
  isMap(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value;

export function printObject({ flag, write }: Invocation, object: unknown): void {
  const format = flag("output") ?? "";
  if (format === "json") write(`${JSON.stringify(object, sortKeys, 4)}\n`);
  else if (format === "yaml") write(toYaml(object));
  else if (format.startsWith("jsonpath=")) write(render(object, format.slice("jsonpath=".length)));
  else
    throw new Error(
      `unable to match a printer suitable for the output format "${format}", allowed formats are: custom-columns,json,jsonpath,name,wide,yaml`,
    );
}
