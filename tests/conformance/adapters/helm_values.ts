import type { Chart } from "@/labs/helm/solution/chart";
import { enabledCharts, importValues } from "@/labs/helm/solution/dependencies";
import { applySet, type Flag } from "@/labs/helm/solution/flags";
import { installOrder, sortByKind, uninstallOrder } from "@/labs/helm/solution/manifests";
import {
  coalesceTables,
  coalesceValues,
  upgradeValues,
  userValues,
} from "@/labs/helm/solution/values";
import type { Json } from "@/lib/sim";
import { excepted } from "../exceptions";
import { Fields } from "../fields";
import type { VectorFile } from "../types";
import { chartOf, checkResult, helmAdapter, valuesAt } from "./helm";

const overDefaults = (keepNulls: boolean) => (fields: Fields) => {
  const chart = chartOf(fields.object("chart"));
  const values = valuesAt(fields, "values");
  checkResult(fields, () => coalesceValues(chart, values, keepNulls));
};
const overTable = (keepNulls: boolean) => (fields: Fields) =>
  checkResult(fields, () =>
    coalesceTables(valuesAt(fields, "dst"), valuesAt(fields, "src"), keepNulls),
  );

/** Listed against their precedence, which `userValues` has to restore. */
const flagKinds = {
  setLiteral: "--set-literal",
  setFile: "--set-file",
  setString: "--set-string",
  set: "--set",
  setJson: "--set-json",
  files: "-f",
} as const;

export const helmValues = helmAdapter({
  coalesceValues: overDefaults(false),
  mergeValues: overDefaults(true),
  coalesceTables: overTable(false),
  mergeTables: overTable(true),
  cliValues(fields) {
    const files = fields.optional("fileContents", {});
    const flags = Object.entries(flagKinds).flatMap(([name, kind]) =>
      fields.optional<string[]>(name, []).map((text) => ({ kind, text, files })),
    );
    checkResult(fields, () => userValues(flags));
  },
  upgradeValues(fields) {
    const next = { chart: chartOf(fields.object("chart")), values: valuesAt(fields, "values") };
    const current = {
      chart: chartOf(fields.object("oldChart")),
      values: valuesAt(fields, "oldValues"),
    };
    checkResult(fields, () => {
      const { chart, values } = upgradeValues(next, current, fields.json("mode"));
      return { stored: values, effective: coalesceValues(chart, values) };
    });
  },
});

function namedChart(fields: Fields, file: VectorFile): Chart {
  const chart = fields.value("chart");
  return chartOf(
    typeof chart === "string"
      ? new Fields(file["charts"] as Json, "charts").object(chart)
      : fields.object("chart"),
  );
}

function pathsOf({ name, subcharts = [] }: Chart): string[] {
  return [name, ...subcharts.flatMap(pathsOf).map((path) => `${name}.${path}`)];
}

export const helmDependencies = helmAdapter({
  enabledCharts: (fields, file) =>
    checkResult(fields, () =>
      pathsOf(enabledCharts(namedChart(fields, file), valuesAt(fields, "values"))).sort(),
    ),
  // As in Helm's ProcessDependencies, aliases and conditions are resolved before anything is imported.
  importValues(fields, file) {
    const chart = namedChart(fields, file);
    const values = valuesAt(fields, "values");
    checkResult(fields, () => importValues(enabledCharts(chart, values)).values);
  },
  renderValues(fields, file) {
    const chart = namedChart(fields, file);
    const values = valuesAt(fields, "values");
    checkResult(fields, () => coalesceValues(importValues(enabledCharts(chart, values)), values));
  },
});

const keysIn = (value: unknown): string[] =>
  typeof value !== "object" || value === null
    ? []
    : [
        ...(Array.isArray(value) ? [] : Object.keys(value)),
        ...Object.values(value).flatMap(keysIn),
      ];

const parseSet = (kind: Flag["kind"]) => (fields: Fields) => {
  const base = valuesAt(fields, "base");
  const inputs = [fields.string("input"), fields.optional("input2", "")];
  const isGiven = (key: string) => inputs.join().includes(key) || keysIn(base).includes(key);
  if (fields.string("op") === "setInto" && !keysIn(valuesAt(fields, "values")).every(isGiven))
    excepted("helm:incomplete case");
  checkResult(
    fields,
    () => inputs.reduce((values, text) => applySet(values, { kind, text }), base),
    "values",
  );
};

export const helmSetAndKindOrder = helmAdapter({
  set: parseSet("--set"),
  setInto: parseSet("--set"),
  setString: parseSet("--set-string"),
  setJSON: parseSet("--set-json"),
  sortByKind(fields) {
    const order =
      { install: installOrder, uninstall: uninstallOrder }[fields.string("order")] ??
      fields.unknown("order");
    const items = fields
      .json<{ name: string; kind: string }[]>("manifests")
      .map((object) => ({ object }));
    checkResult(
      fields,
      () =>
        sortByKind(items, order)
          .map(({ object }) => object.name)
          .join(""),
      "expectedNames",
    );
  },
});
