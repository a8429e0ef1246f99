import { type Module, type ModuleTable, type Replacements } from "@/cluster/live/linker/link";
import { moduleId } from "@/cluster/live/linker/module-id";
import type { SourceLine } from "./explanation";

/** A frame in a module that the linker has named. WebKit ignores those names, so its steps have no source. */
const frame = /[\s(@](module|mutant|student)\/([\w./-]+?)(?:\.ts)?:(\d+):(\d+)\)?$/;

/** Code that only carries a write to the API server, whoever asked for it. */
const plumbing = [
  /^cluster\/basics\/(client\/client|client\/node-status|objects\/objects)$/,
  /^cluster\/kubernetes\/(scheduler\/scheduler-client|node\/kubelet\/status-additions)$/,
  /^labs\/(rest-client|informer|resync|workqueue)\//,
];

/**
 * Maps a position in compiled code to its source line. `lines` alternates offsets in the code and source
 * lines.
 */
function lineIn({ code, lines }: Module, row: number, column: number): number | undefined {
  if (!lines || typeof code !== "string") return undefined;
  const offset = code
    .split("\n", row - 1)
    .reduce((sum, { length }) => sum + length + 1, column - 1);
  let line: number | undefined;
  for (let i = 0; i < lines.length && lines[i]! <= offset; i += 2) line = lines[i + 1];
  return line;
}

/** The line that made a write: the innermost one in the student's code, or else the innermost one in a component. */
export function sourceOf(
  stack: string,
  table: ModuleTable,
  replacements: Replacements,
): SourceLine | undefined {
  const found: SourceLine[] = [];
  for (const text of stack.split("\n")) {
    const [, kind, name = "", row, column] = frame.exec(text) ?? [];
    const isOwn = kind === "student";
    const id = isOwn ? name.replace(/^[^/]+/, "labs/$&/solution") : name;
    if (!kind || plumbing.some((one) => one.test(id)) || text.includes("at async ")) continue;
    const lab = /^labs\/([^/]+)\/(solution|starter)\//.exec(id)?.[1];
    const replaced = replacements[lab ?? ""]?.find((one) => moduleId(lab!, one.id) === id);
    const module = kind === "mutant" ? replaced : table[id];
    const revision = isOwn && replaced?.revision;
    const line = isOwn ? Number(row) : module && lineIn(module, Number(row), Number(column));
    const origin = { lab, isOwn, ...(kind === "mutant" && { isMutant: true as const }) };
    if (line) found.push({ file: `${id}.ts`, line, ...origin, ...(revision && { revision }) });
  }
  return found.find(({ isOwn }) => isOwn) ?? found[0];
}
