import { frozen } from "@/labs/world/testing/given";
import type { RenderOptions } from "../starter/built_ins";
import type { Chart, Values } from "../starter/chart";
import { check, outputOf } from "./check";
import type { Builder, Context } from "./student";

function rendered(t: Context, chart: Chart, values: Values, expected: unknown): void {
  const actual = outputOf(
    t,
    () =>
      t.student.engine.render(
        frozen(chart),
        frozen(values),
        frozen({ release: { Name: "prod" }, maxDepth: 5 }),
      ),
    expected,
  );
  check(
    t,
    { en: "render returned the wrong files or contents", zh: "render 返回的文件或内容不对" },
    { chart, values },
    actual,
    expected,
  );
}

/** A chart with a helpers file and one template. */
export function page(
  t: Context,
  helpers: string,
  template: string,
  values: Values,
  expected: unknown,
): void {
  const templates = { "templates/A.yaml": template, "templates/_helpers.tpl": helpers };
  rendered(
    t,
    { name: "web", templates },
    values,
    typeof expected === "string" ? { "web/templates/A.yaml": expected } : expected,
  );
}

export function chartTests(lab: Builder): void {
  lab.test(
    "chart.files",
    { en: "Each file is rendered with the built-in objects", zh: "每个文件都能用到内置对象" },
    (t) => {
      const templates = {
        "templates/a":
          "{{ .Release.Name }}-{{ .Chart.Name }}:{{ .Values.port }}[{{ .Values.x }}{{ .Values.z }}]",
        "templates/b": "{{ .Template.Name }} in {{ .Template.BasePath }}",
      };
      rendered(
        t,
        { name: "web", templates },
        { port: 80 },
        {
          "web/templates/a": "prod-web:80[]",
          "web/templates/b": "web/templates/b in web/templates",
        },
      );
      rendered(
        t,
        { name: "web", templates: { "templates/a": '{{ required "no port" .Values.port }}' } },
        {},
        { error: "fail" },
      );
      rendered(
        t,
        {
          name: "web",
          templates: {
            "templates/_dir/a": "{{ .Template.BasePath }}",
            "templates/dir/_b": '{{ fail "not a manifest" }}',
            "templates/empty": "",
          },
        },
        {},
        { "web/templates/_dir/a": "web/templates", "web/templates/empty": "" },
      );
    },
  );
  lab.test(
    "chart.include",
    {
      en: "include returns a helper's text, and helper files aren't output",
      zh: "include 返回辅助模板的文本，辅助文件本身不输出",
    },
    (t) => {
      const templates = {
        "templates/my_app.yaml": 'labels:{{ include "labels" .Chart | nindent 2 }}',
        "templates/_helpers.tpl": '{{ define "labels" }}app: {{ .Name }}\ntier: front{{ end }}',
      };
      rendered(
        t,
        { name: "web", templates },
        {},
        { "web/templates/my_app.yaml": "labels:\n  app: web\n  tier: front" },
      );
      page(
        t,
        '{{ define "x" }}{{ .missing }}{{ end }}',
        '{{ include "x" . | upper }}',
        {},
        "<NO VALUE>",
      );
    },
  );
  lab.test(
    "chart.depth",
    {
      en: "maxDepth limits nesting, not the number of calls",
      zh: "maxDepth 限制的是嵌套层数，不是调用次数",
    },
    (t) => {
      const countdown =
        '{{ define "n" }}{{ . }}{{ if . }}{{ include "n" (sub . 1) }}{{ end }}{{ end }}';
      page(t, countdown, '{{ range until 4 }}{{ include "n" 1 }}{{ end }}', {}, "10101010");
      page(t, countdown, '{{ include "n" 7 }}', {}, { error: "exec" });
      page(t, countdown, '{{ include "n" 4 }}', {}, "43210");
      page(t, countdown, '{{ include "n" 5 }}', {}, { error: "exec" });
    },
  );
  lab.test(
    "chart.tpl",
    {
      en: "tpl renders a value as a template, and its definitions don't leak out",
      zh: "tpl 把值当作模板渲染，其中的定义不会外泄",
    },
    (t) => {
      const helper = '{{ define "who" }}chart{{ end }}';
      page(
        t,
        helper,
        "{{ tpl .Values.text . | upper }}",
        { text: '{{ .Release.Name }}-{{ include "who" . }}{{ .x }}' },
        "PROD-CHART",
      );
      page(
        t,
        helper,
        '{{ tpl .Values.text . }} {{ include "who" . }}',
        { text: '{{ define "who" }}user{{ end }}{{ include "who" . }}' },
        "user chart",
      );
    },
  );

  lab.test(
    "chart.options",
    {
      en: "The options apply to every template, including inside include and tpl",
      zh: "选项对每个模板都生效，在 include 和 tpl 内部也一样",
    },
    (t) => {
      const nested =
        '{{ define "n" }}{{ if . }}{{ include "n" (sub . 1) }}{{ else }}deep{{ end }}{{ end }}{{ include "n" 11 }}';
      const cases: [template: string, RenderOptions, expected: unknown][] = [
        ["{{ .Values.x }}", { strict: true }, { error: "exec" }],
        ['{{ tpl "{{ .Values.x }}" . }}', { strict: true }, { error: "exec" }],
        ['{{ fail "no" }}{{ tpl `{{ fail "no" }}` . }}', { lint: true }, ""],
        ['{{ tpl "{{ .x }}{{ .port }}{{ .y }}" .Values | upper }}', {}, "80"],
        ['{{ tpl `<{{ tpl "{{ . }}" .port }}>` .Values }}', {}, "<80>"],
        [nested, {}, "deep"],
      ];
      for (const [template, options, expected] of cases) {
        const actual = outputOf(
          t,
          () =>
            t.student.engine.render(
              frozen({ name: "web", templates: { "templates/a": template } }),
              frozen({ port: 80 }),
              frozen(options),
            )["web/templates/a"],
          expected,
        );
        check(
          t,
          {
            en: `The template ${template} rendered incorrectly with the options ${JSON.stringify(options)}`,
            zh: `选项为 ${JSON.stringify(options)} 时，模板 ${template} 的输出不对`,
          },
          { template, values: { port: 80 } },
          actual,
          expected,
        );
      }
    },
  );
  lab.test(
    "chart.subcharts",
    {
      en: "A subchart sees only the values under its own name",
      zh: "子 chart 只能看到属于自己的那部分 values",
    },
    (t) => {
      const text = "{{ .Chart.Name }} {{ .Chart.IsRoot }} {{ .Values.port }}";
      const templates = { "templates/a": text };
      const db = { name: "db", templates, subcharts: [{ name: "backup", templates }] };
      const shop = {
        name: "shop",
        templates: { "templates/a": `${text} {{ .Subcharts.db.Chart.Name }}` },
        subcharts: [db],
      };
      rendered(
        t,
        shop,
        { port: 80, db: { port: 5432, backup: { port: 22 } } },
        {
          "shop/templates/a": "shop true 80 db",
          "shop/charts/db/templates/a": "db false 5432",
          "shop/charts/db/charts/backup/templates/a": "backup false 22",
        },
      );
      const cache = {
        name: "cache",
        templates: {
          "templates/a":
            "{{ .Template.Name }} {{ .Template.BasePath }} {{ .Release.Name }} {{ .Chart.IsRoot }}",
        },
      };
      rendered(
        t,
        {
          name: "cache",
          templates: {
            "templates/a": "{{ .Subcharts.db.Values.port }} {{ .Subcharts.cache.Values.port }}",
          },
          subcharts: [{ name: "db" }, cache],
        },
        { db: { port: 1 }, cache: { port: 2 } },
        {
          "cache/templates/a": "1 2",
          "cache/charts/cache/templates/a":
            "cache/charts/cache/templates/a cache/charts/cache/templates prod false",
        },
      );
    },
  );
  lab.test(
    "chart.override",
    {
      en: "A parent's definition replaces the subchart's everywhere",
      zh: "父 chart 的定义会全面覆盖子 chart 的同名定义",
    },
    (t) => {
      const define = (text: string) => `{{ define "name" }}${text}{{ end }}`;
      const db = {
        name: "db",
        templates: { "templates/a": `${define("db")}{{ include "name" . }}` },
      };
      const templates = { "templates/_a": define("shop a"), "templates/_b": define("shop b") };
      rendered(
        t,
        { name: "shop", templates, subcharts: [db] },
        { db: {} },
        { "shop/charts/db/templates/a": "shop a" },
      );
      rendered(
        t,
        {
          name: "shop",
          templates: {
            "templates/a/_a": define("deeper"),
            "templates/z": `${define("z")}{{ include "name" . }}`,
          },
        },
        {},
        { "shop/templates/z": "z" },
      );
    },
  );
}
