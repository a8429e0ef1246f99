import {
  isNotFound,
  parseQuantity,
  StatusError,
  type Event,
  type KubernetesObject,
  type List,
  type Status,
} from "@reconcile/api";
import type { Table } from "@/cluster/kubernetes/apiserver/tables";
import {
  compareFirstSeen,
  compareLastSeen,
  hasExactTime,
  type TimedEvent,
} from "@/cluster/basics/client/event-time";
import { formatRepeats, joined, pairsOf } from "@/cluster/basics/printers/format";
import { goText } from "@/cluster/basics/printers/go-values";
import { apiVersionOf, pathOf, qualifiedKind, type Resource } from "./api";
import { withFlags, type Commands, type Invocation } from "./command";
import { forEach } from "./errors";
import { alignColumns, printing, printObject, selectorOfPath, warnNothingFound } from "./output";
import {
  fetchAll,
  pathFor,
  readReferences,
  selectorsOf,
  targetOf,
  type Reference,
  type Target,
} from "./targets";

const asTable = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";
const wantsTable = ({ flag }: Invocation) => (flag("output") ?? "wide") === "wide";
const includeObject = ({ has }: Invocation) => (has("sort-by") ? "Object" : undefined);

/** Gives the cells to print for a row of the server's table. */
type CellsOf = (
  row: Table["rows"][number],
  columns: Table["columnDefinitions"],
) => readonly string[];

/** Unlike the server's table, and so `kubectl get events`, `kubectl events` counts repeats and prints `Pod/web`. */
function eventCells(call: Invocation): CellsOf {
  return ({ cells, object }, columns) => {
    const event = object as Event;
    const { kind = "", name = "" } = event.involvedObject ?? {};
    const repeats = call.oldBehaviors.eventsOmitRepeats ? "" : formatRepeats(event, call.now());
    return cells.map((cell, i) => {
      if (columns[i]?.name === "Object") return `${kind}/${name}`;
      return columns[i]?.name === "Last Seen" ? cell + repeats : cell;
    });
  };
}

/** The order of `kubectl events`. It is no path, because an Event has its last time in one of several fields. */
const byLastSeen = "(last seen)";

function sortByFlag<T extends { readonly object: unknown }>(
  call: Invocation,
  items: readonly T[],
): readonly T[] {
  const path = call.flag("sort-by")?.replace(/[{}]/g, "");
  if (!path) return items;
  const eventOf = ({ object }: T) => object as TimedEvent;
  if (path === byLastSeen) return items.toSorted((a, b) => compareLastSeen(eventOf(a), eventOf(b)));
  const valuesOf = selectorOfPath(call, path);
  const key = ({ object }: T) => sortKeyOf(valuesOf(object)[0] ?? "");
  return items.toSorted(
    (a, b) => compareKeys(key(a), key(b)) || compareWithinSecond(path, eventOf(a), eventOf(b)),
  );
}

/** kubectl leaves the order of equal keys open. Events that are sorted by a timestamp get the order in which they happened. */
function compareWithinSecond(path: string, a: TimedEvent, b: TimedEvent): number {
  if (!path.endsWith("Timestamp") || !(hasExactTime(a) || hasExactTime(b))) return 0;
  return path.endsWith("lastTimestamp") ? compareLastSeen(a, b) : compareFirstSeen(a, b);
}

/** Missing values come first, then amounts, then texts. With a partial order, the result would depend on the engine's algorithm. */
function compareKeys(a: string | number, b: string | number): number {
  const rankOf = (key: string | number) => (key === "" ? 0 : typeof key === "number" ? 1 : 2);
  return rankOf(a) - rankOf(b) || Number(a > b) - Number(a < b);
}

function sortKeyOf(value: unknown): string | number {
  const text = String(value);
  return /^\d+(\.\d+)?(m|k|[KMGT]i|[MGT])?$/.test(text) ? parseQuantity(text).milliValue() : text;
}

/** A cell as Go prints it. */
function cellText({ oldBehaviors }: Invocation, value: unknown): string {
  return goText(value, oldBehaviors.jsonPathIsLenient ? "null" : undefined);
}

/** Reads each reference, and prints what was found even if some are missing. */
async function readEach(
  call: Invocation,
  wanted: readonly Reference[],
  read: (reference: Reference) => Promise<unknown>,
  print: (isComplete: boolean) => void,
): Promise<void> {
  let missingCount = wanted.length;
  await forEach(wanted, (one) =>
    read(one).then(
      () => missingCount--,
      (error: unknown) => {
        if (!call.has("ignore-not-found") || !isNotFound(error)) throw error;
      },
    ),
  ).finally(() => print(missingCount === 0));
}

/** Returns a function that prints the server's tables of one resource, with the header only once. */
function tablePrinter(
  call: Invocation,
  resource: Resource,
  withKind: boolean,
  cellsOf: CellsOf,
): (table: Table) => void {
  const widths: number[] = [];
  const labelKeys = call.list("label-columns");

  return ({ columnDefinitions: columns, rows }) => {
    if (rows.length === 0) return;

    // The last of `labels` is the LABELS column. The others are the columns of `--label-columns`.
    const visibleCells = (
      namespace: string,
      cells: readonly string[],
      labels: readonly string[],
    ) => [
      ...(resource.namespaced && call.namespace === "" ? [namespace] : []),
      ...cells.filter((_, i) => columns[i]?.priority === 0 || call.has("output")),
      ...(call.has("show-labels") ? labels : labels.slice(0, -1)),
    ];

    const lines = sortByFlag(call, rows).map((row) => {
      const { metadata } = row.object;
      const kind = qualifiedKind(resource);
      const namespace = metadata?.namespace ?? "";
      const cells = cellsOf(row, columns).map((cell, i) => ({
        name: columns[i]?.name ?? "",
        cell: cellText(call, cell ?? ""),
        isName: columns[i]?.format === "name",
        isWide: columns[i]?.priority !== 0,
      }));
      const printed = visibleCells(
        namespace,
        cells.map(({ cell, isName }) => (withKind && isName ? `${kind}/${cell}` : cell)),
        [
          ...labelKeys.map((key) => metadata?.labels?.[key] ?? ""),
          joined(pairsOf(metadata?.labels)),
        ],
      );
      const shown = cells.filter(({ isWide }) => !isWide || call.has("output"));
      call.onPrinted?.({ row: { kind, namespace, columns: shown }, text: printed.join(" ") });
      return printed;
    });

    if (widths.length === 0 && !call.has("no-headers")) {
      lines.unshift(
        visibleCells(
          "NAMESPACE",
          columns.map(({ name }) => name.toUpperCase()),
          [...labelKeys.map((key) => key.replace(/^.*\//, "").toUpperCase()), "LABELS"],
        ),
      );
    }
    call.print(alignColumns(lines, 3, widths));
  };
}

function printTables(
  call: Invocation,
  wanted: readonly Reference[],
  cellsOf: CellsOf,
): Promise<void> {
  const tables = new Map<Resource, Table>();
  const withKind =
    call.has("show-kind") ||
    new Set(wanted.map(({ resource }) => qualifiedKind(resource))).size > 1;
  async function read(reference: Reference): Promise<void> {
    const query = { ...selectorsOf(call), includeObject: includeObject(call) };
    const table = await call.api.json<Table>("GET", pathFor(call, reference), {
      accept: asTable,
      query,
    });
    const rows = [...(tables.get(reference.resource)?.rows ?? []), ...(table.rows ?? [])];
    if (rows.length > 0) tables.set(reference.resource, { ...table, rows });
  }
  return readEach(call, wanted, read, (isComplete) => {
    for (const [i, [resource, table]] of [...tables].entries()) {
      if (i > 0 && !call.has("no-headers")) call.print("");
      tablePrinter(call, resource, withKind, cellsOf)(table);
    }
    if (tables.size === 0 && isComplete && !call.has("ignore-not-found"))
      warnNothingFound(call, wanted[0]?.resource.namespaced);
  });
}

function printObjects(call: Invocation, found: readonly Target[], isSingle: boolean): void {
  const format = call.flag("output") ?? "";
  const items = found.map(({ object }) => object);
  for (const { object, label } of found)
    call.onPrinted?.({ object, ...(format === "name" && { text: label }) });
  if (format === "name") return found.forEach(({ label }) => call.print(label));
  if (!format.startsWith("custom-columns=")) return printObject(call, isSingle ? items[0]! : items);
  const columns = format
    .slice("custom-columns=".length)
    .split(",")
    .map((one) => one.split(/:(.*)/));
  const selectors = columns.map(([, path = ""]) => selectorOfPath(call, path));
  const rows = items.map((item) =>
    selectors.map((valuesOf) => joined(valuesOf(item).map((value) => cellText(call, value)))),
  );
  call.print(
    alignColumns(call.has("no-headers") ? rows : [columns.map(([name = ""]) => name), ...rows]),
  );
}

async function watch(
  call: Invocation,
  { resource, namespace, name }: Reference,
  cellsOf: CellsOf,
): Promise<void> {
  const path = pathOf(resource, namespace);
  const accept = wantsTable(call) ? asTable : undefined;
  const query = {
    ...selectorsOf(call),
    includeObject: includeObject(call),
    ...(name && { fieldSelector: `metadata.name=${name}` }),
  };
  const printTable = tablePrinter(call, resource, false, cellsOf);
  const print = (object: KubernetesObject) =>
    accept ? printTable(object as Table) : printObjects(call, [targetOf(resource, object)], true);
  const list = await call.api.json<List<KubernetesObject>>("GET", path, { accept, query });
  if (!call.has("watch-only")) (accept ? [list] : list.items).forEach(print);
  const { resourceVersion } = list.metadata ?? {};
  for await (const line of call.api.lines(path, {
    accept,
    query: { ...query, resourceVersion, watch: "true" },
  })) {
    const { type, object } = JSON.parse(line) as { type: string; object: KubernetesObject };
    if (type === "ERROR") throw new StatusError(object as Status);
    print(object);
  }
}

async function get(call: Invocation, cellsOf: CellsOf = ({ cells }) => cells): Promise<void> {
  const raw = call.flag("raw");
  if (raw) {
    for await (const line of call.api.lines(raw)) call.print(line);
    return;
  }
  const wanted = await readReferences(call);
  const onlyReference = wanted.length === 1 ? wanted[0] : undefined;
  if (call.has("watch") || call.has("watch-only")) {
    if (!onlyReference) throw new Error("you may only specify a single resource type");
    return watch(call, onlyReference, cellsOf);
  }
  if (wantsTable(call)) return printTables(call, wanted, cellsOf);
  const found: Target[][] = [];
  await readEach(
    call,
    wanted,
    async (one) => found.push(await fetchAll(call, [one])),
    () => {
      if (found.length > 0)
        printObjects(call, sortByFlag(call, found.flat()), onlyReference?.name !== undefined);
    },
  );
}

async function printEvents(call: Invocation): Promise<void> {
  if (call.namespace === "" && call.flag("for")?.includes("/"))
    throw new Error('"--for" with "-A" is not simulated. Use "-n NAMESPACE".');

  const capitalize = (type: string) =>
    type.toLowerCase().replace(/^./, (first) => first.toUpperCase());
  const types = [...new Set(call.list("types").map(capitalize))];
  if (types.some((type) => type !== "Normal" && type !== "Warning")) {
    const problem = "valid --types are Normal or Warning";
    if (!call.oldBehaviors.eventsAcceptAnyType) throw new Error(problem);
    call.warn(`error: ${problem}`);
  }

  const [about] = call.has("for") ? await readReferences(call, call.flags("for")) : [];
  const fields = [
    about && `involvedObject.kind=${about.resource.kind}`,
    about && `involvedObject.apiVersion=${apiVersionOf(about.resource)}`,
    about?.name && `involvedObject.name=${about.name}`,
    types.length === 1 && `type=${types[0]}`,
  ];
  const implied = { "sort-by": byLastSeen, "field-selector": fields.filter(Boolean).join(",") };

  const warn = (line: string) =>
    call.warn(line.replace(/^No resources (.*?)\.?$/, "No events $1."));
  await get({ ...withFlags(call, implied), args: ["events"], warn }, eventCells(call));
}

export const getCommands: Commands = {
  get: {
    summary: { en: "List objects, or watch them change", zh: "列出对象，或持续观察它们的变化" },
    usage: "TYPE [NAME] [-o wide|json|yaml|name|jsonpath=…|go-template=…|custom-columns=…]",
    flags: `${printing} watch|w watch-only selector|l= field-selector= all-namespaces|A filename|f= show-labels label-columns|L= show-kind no-headers sort-by= ignore-not-found subresource= raw=`,
    run: get,
  },
  events: {
    summary: { en: "List events, oldest first", zh: "按时间顺序列出事件" },
    usage: "[--for TYPE/NAME] [--types Warning]",
    flags: "for= types= watch|w all-namespaces|A output|o=",
    run: printEvents,
  },
};
