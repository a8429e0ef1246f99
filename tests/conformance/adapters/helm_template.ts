import type { RenderOptions } from "@/labs/helm/solution/built_ins";
import { environment, render } from "@/labs/helm/solution/engine";
import { parse } from "@/labs/helm/solution/parser";
import { execute } from "@/labs/helm/solution/execute";
import type { TemplateError } from "@/labs/helm/solution/syntax";
import { coalesceValues } from "@/labs/helm/solution/values";
import { excepted } from "../exceptions";
import type { Fields } from "../fields";
import { chartOf, helmAdapter, valuesAt } from "./helm";

const leftOut =
  /date|duration|toml|^(now|ago|unixEpoch|rand.+|shuffle|uuidv4|gen.+|.*crypt.*|htpasswd|derivePassword|buildCustomCert|urlParse|urlJoin)$/i;

function check(fields: Fields, run: (options: RenderOptions) => unknown): void {
  if (fields.optional<string[]>("uses", []).some((name) => leftOut.test(name)))
    excepted("helm:functions");
  const options: RenderOptions = {
    release: valuesAt(fields, "release"),
    strict: fields.optional("strict", false),
    lint: fields.optional("lint", false),
    cluster: fields.optional("cluster", undefined),
  };
  if (fields.isNil("error"))
    return fields.equal(run(options), fields.value("expected"), "the output");
  const { kind, message } = fields.failure(() => run(options), "the output") as TemplateError;
  fields.equal(kind, fields.string("error"), `the kind of "${message}"`);
  if (fields.has("message")) fields.equal(message, fields.string("message"), "the message");
}

export const helmTemplate = helmAdapter({
  render(fields) {
    const text = fields.string("template");
    const dot = fields.has("data") ? fields.value("data") : {};
    check(fields, (options) => {
      const env = environment(new Map(), options);
      parse("<main>", text, env.templates);
      return execute("<main>", dot, env).replaceAll("<no value>", "");
    });
  },
  renderChart(fields) {
    const chart = chartOf(fields.object("chart"));
    const values = valuesAt(fields, "values");
    check(fields, (options) => render(chart, coalesceValues(chart, values), options));
  },
});
