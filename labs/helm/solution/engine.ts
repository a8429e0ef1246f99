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
  const { strict = false, maxDepth = 1000 } = options;
  let depth = 0;
  const include = fn("sa", (name, dot) => {
    if (depth >= maxDepth) throw new TemplateError("exec", `"${name}" is included too deeply`);
    depth++;
    const text = execute(name, dot ?? undefined, env);
    depth--;
    return text;
  });
  const tpl = fn("sa", (text, dot) => {
    const copy = new Map(templates);
    parse("<tpl>", text, copy);
    return clean(
      execute("<tpl>", dot, environment(copy, { ...options, maxDepth: maxDepth - depth })),
    );
  });
  const env: Environment = {
    templates,
    strict,
    functions: { ...builtInFunctions(options), include, tpl },
  };
  return env;
}

/** The output of each template, by its full path. `values` have already been coalesced. */
export function render(
  chart: Chart,
  values: Values,
  options: RenderOptions,
): Record<string, string> {
  const files: { path: string; text: string; dot: Values }[] = [];
  function collect(current: Chart, folder: string, own: Values): Values {
    const subcharts = (current.subcharts ?? []).map((subchart) => {
      const section = own[subchart.name] as Values;
      return [subchart.name, collect(subchart, `${folder}/charts/${subchart.name}`, section)];
    });
    const dot = {
      ...builtInObjects(current, current === chart, options),
      Values: own,
      Subcharts: Object.fromEntries(subcharts),
    };
    for (const [name, text] of Object.entries(current.templates ?? {})) {
      const path = `${folder}/${name}`;
      files.push({
        path,
        text,
        dot: { ...dot, Template: { Name: path, BasePath: `${folder}/templates` } },
      });
    }
    return dot;
  }
  collect(chart, chart.name, values);

  // The last definition of a name wins, so parents are parsed after their subcharts.
  const depthOf = (path: string) => path.split("/").length;
  files.sort((a, b) => depthOf(b.path) - depthOf(a.path) || compare(b.path, a.path));
  const templates: Templates = new Map();
  for (const { path, text } of files) parse(path, text, templates);

  const env = environment(templates, options);
  const visible = files.filter(({ path }) => !/\/_[^/]*$/.test(path));
  return Object.fromEntries(visible.map(({ path, dot }) => [path, clean(execute(path, dot, env))]));
}

function clean(output: string): string {
  return output.replaceAll("<no value>", "");
}
