import { StatusError, type KubernetesObject, type List, type Status } from "@reconcile/api";
import type { Table } from "@/labs/world/kube-apiserver/tables";
import { joined, pairsOf } from "@/labs/world/printers/format";
import { printValue, select } from "@/labs/world/printers/jsonpath";
import { pathOf, qualifiedKind, type Resource } from "./api";
import type { Commands, Invocation } from "./command";
import { aligned, printObject } from "./output";
import {
  fetchAll,
  references,
  selectorsOf,
  targetOf,
  type Reference,
  type Target,
} from "./targets";

const asTable = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";
const wantsTable = ({ flag }: Invocation) => (flag("output") ?? "wide") === "wide";
const includeObject = ({ has }: Invocation) => (has("sort-by") ? "Object" : undefined);

function sorted<T extends { readonly object: unknown }>(
  { flag }: Invocation,
  items: readonly T[],
): readonly T[] {
  const path = flag("sort-by")?.replace(/[{}]/g, "");
  if (!path) return items;
  const key = ({ object }: T) => (select(object, path)[0] ?? "") as string | number;
  return [...items].sort((a, b) => Number(key(a) > key(b)) - Number(key(a) < key(b)));
}

/** Returns a function that prints the server's tables of one resource, with the header only once. */
function tablePrinter(
  call: Invocation,
  resource: Resource,
  withKind: boolean,
): (table: Table) => void {
  const widths: number[] = [];
  return ({ columnDefinitions: columns, rows }) => {
    if (rows.length === 0) return;
    const line = (namespace: string, cells: readonly string[], labels: string) => [
      ...(resource.namespaced && call.namespace === "" ? [namespace] : []),
      ...cells.filter((_, i) => columns[i]?.priority === 0 || call.has("output")),
      ...(call.has("show-labels") ? [labels] : []),
    ];
    const lines = sorted(call, rows).map(({ cells, object: { metadata } }) =>
      line(
        metadata?.namespace ?? "",
        cells.map((cell, i) =>
          withKind && columns[i]?.format === "name" ? `${qualifiedKind(resource)}/${cell}` : cell,
        ),
        joined(pairsOf(metadata?.labels)),
      ),
    );
    if (widths.length === 0 && !call.has("no-headers"))
      lines.unshift(
        line(
          "NAMESPACE",
          columns.map(({ name }) => name.toUpperCase()),
          "LABELS",
        ),
      );
    call.print(aligned(lines, 3, widths));
  };
}

async function printTables(call: Invocation, wanted: readonly Reference[]): Promise<void> {
  const tables = new Map<string, { resource: Resource; table: Table }>();
  for (const { resource, namespace, name } of wanted) {
    const query = { ...selectorsOf(call), includeObject: includeObject(call) };
    const table = await call.api.json<Table>("GET", pathOf(resource, namespace, name), {
      accept: asTable,
      query,
    });
    const rows = [...(tables.get(qualifiedKind(resource))?.table.rows ?? []), ...table.rows];
    tables.set(qualifiedKind(resource), { resource, table: { ...table, rows } });
  }
  const filled = [...tables.values()].filter(({ table }) => table.rows.length > 0);
  for (const [i, { resource, table }] of filled.entries()) {
    if (i > 0) call.print("");
    tablePrinter(call, resource, tables.size > 1)(table);
  }
  const where =
    call.namespace && wanted[0]?.resource.namespaced ? ` in ${call.namespace} namespace.` : "";
  if (filled.length === 0) call.print(`No resources found${where}`);
}

function printObjects(call: Invocation, found: readonly Target[], isSingle: boolean): void {
  const format = call.flag("output") ?? "";
  const items = found.map(({ object }) => object);
  if (format === "name") return found.forEach(({ label }) => call.print(label));
  if (!format.startsWith("custom-columns="))
    return printObject(call, isSingle ? items[0] : { apiVersion: "v1", kind: "List", items });
  const columns = format
    .slice("custom-columns=".length)
    .split(",")
    .map((one) => one.split(/:(.*)/));
  const rows = items.map((item) =>
    columns.map(([, path = ""]) => joined(select(item, path).map(printValue))),
  );
  call.print(
    aligned(call.has("no-headers") ? rows : [columns.map(([name = ""]) => name), ...rows]),
  );
}

async function watch(call: Invocation, { resource, namespace, name }: Reference): Promise<void> {
  const path = pathOf(resource, namespace);
  const accept = wantsTable(call) ? asTable : undefined;
  const query = {
    ...selectorsOf(call),
    includeObject: includeObject(call),
    ...(name && { fieldSelector: `metadata.name=${name}` }),
  };
  const printTable = tablePrinter(call, resource, false);
  const print = (object: KubernetesObject) =>
    accept ? printTable(object as Table) : printObjects(call, [targetOf(resource, object)], true);
  const list = await call.api.json<List<KubernetesObject>>("GET", path, { accept, query });
  (accept ? [list] : list.items).forEach(print);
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

async function get(call: Invocation): Promise<void> {
  const raw = call.flag("raw");
  if (raw) {
    for await (const line of call.api.lines(raw)) call.print(line);
    return;
  }
  const wanted = await references(call);
  const only = wanted.length === 1 ? wanted[0] : undefined;
  if (call.has("watch")) {
    if (!only) throw new Error("you may only specify a single resource type");
    return watch(call, only);
  }
  if (wantsTable(call)) return printTables(call, wanted);
  printObjects(call, sorted(call, await fetchAll(call, wanted)), only?.name !== undefined);
}

export const getCommands: Commands = {
  get: {
    summary: { en: "List objects, or watch them change", zh: "列出对象，或持续观察它们的变化" },
    usage: "TYPE [NAME] [-o wide|json|yaml|name|jsonpath=…|custom-columns=…]",
    flags:
      "output|o= watch|w selector|l= field-selector= all-namespaces|A filename|f= show-labels no-headers sort-by= raw=",
    run: get,
  },
  events: {
    summary: { en: "List events, oldest first", zh: "按时间顺序列出事件" },
    usage: "[--for TYPE/NAME] [--types Warning]",
    flags: "for= types= watch|w all-namespaces|A output|o=",
    async run(call) {
      const [about] = call.has("for") ? await references(call, call.flags("for")) : [];
      const types = call.flag("types")?.split(",") ?? [];
      const fields = [
        about && `involvedObject.kind=${about.resource.kind}`,
        about?.name && `involvedObject.name=${about.name}`,
        types.length === 1 && `type=${types[0]}`,
      ];
      const implied: Record<string, string> = {
        "sort-by": ".lastTimestamp",
        "field-selector": fields.filter(Boolean).join(","),
      };
      await get({
        ...call,
        args: ["events"],
        flag: (name) => implied[name] ?? call.flag(name),
        has: (name) => name in implied || call.has(name),
      });
    },
  },
};
