// Renders a chart and its subcharts (Helm's pkg/engine/engine.go).
import { builtInFunctions, builtInObjects, type RenderOptions } from "./built_ins";
import type { Chart, Values } from "./chart";
import { execute } from "./execute";
import { compare } from "./go";
import { parse } from "./parser";
import type { Environment } from "./pipeline";
import { fn } from "./signature";
import { TemplateError, type Templates } from "./syntax";

/** The environment that templates run in: the built-in functions, plus `include` and `tpl`. */
export function environment(templates: Templates, options: RenderOptions): Environment {
  throw new Error("not written yet: environment");
}

/** The output of each template, by its full path. `values` have already been coalesced. */
export function render(
  chart: Chart,
  values: Values,
  options: RenderOptions,
): Record<string, string> {
  throw new Error("not written yet: render");
}
