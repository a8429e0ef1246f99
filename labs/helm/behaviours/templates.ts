import { frozen } from "@/labs/world/testing/given";
import type { Values } from "../starter/chart";
import { check, outputOf } from "./check";
import type { Builder, Context } from "./student";

export function output(t: Context, template: string, dot: Values, expected: unknown): void {
  const { parser, functions, execute } = t.student;
  const env = { templates: new Map(), functions: functions.library };
  parser.parse("main", template, env.templates);
  const actual = outputOf(t, () => execute.execute("main", frozen(dot), env), expected);
  check(
    t,
    { en: `The template ${template} rendered incorrectly`, zh: `模板 ${template} 的输出不对` },
    { template, dot },
    actual,
    expected,
  );
}

export function templateTests(lab: Builder): void {
  lab.test(
    "template.print",
    {
      en: "Text is copied, and values print as they do in Go",
      zh: "文本原样输出，值按 Go 的格式打印",
    },
    (t) => {
      output(t, "name: {{ .name | upper }}", { name: "web" }, "name: WEB");
      output(
        t,
        "{{ .big }} {{ .list }} {{ 0 }} {{ .missing }}",
        { big: 1000000, list: ["a", "b"] },
        "1e+06 [a b] 0 <no value>",
      );
      output(
        t,
        "[{{ .off }}|{{ .zero }}|{{ .empty }}]",
        { off: false, zero: 0, empty: "" },
        "[false|0|]",
      );
    },
  );
  lab.test(
    "template.if",
    { en: "An if block treats an empty list or map as false", zh: "if 把空列表和空 map 当作假" },
    (t) => {
      const template = "{{ if .a }}{{ .a }}{{ else if .b }}b{{ else }}neither{{ end }}";
      output(t, template, { a: "a" }, "a");
      output(t, template, { a: 0, b: "false" }, "b");
      output(t, template, { a: [], b: {} }, "neither");
      output(t, "{{ if .db }}{{ .name }}{{ end }}", { name: "shop", db: { name: "pg" } }, "shop");
    },
  );
  lab.test(
    "template.with",
    { en: "A with block changes the dot, but not $", zh: "with 会改变当前上下文（.），但不改变 $" },
    (t) => {
      const template =
        "{{ with .db }}{{ .name }} of {{ $.name }}{{ else }}just {{ .name }}{{ end }}, {{ .name }}";
      output(t, template, { name: "shop", db: { name: "pg" } }, "pg of shop, shop");
      output(t, template, { name: "shop" }, "just shop, shop");
      output(t, template, { name: "shop", db: {} }, "just shop, shop");
    },
  );
  lab.test(
    "template.variables",
    {
      en: "A variable goes out of scope at the end of its block",
      zh: "变量的作用域到所在的块结束为止",
    },
    (t) => {
      output(t, "{{ $x := 1 }}{{ if true }}{{ $x = 2 }}{{ end }}{{ $x }}", {}, "2");
      output(t, "{{ $x := 1 }}{{ if true }}{{ $x := 2 }}{{ $x }}{{ end }}{{ $x }}", {}, "21");
      output(t, "{{ $x := 1 }}{{ with $x := 2 }}{{ $x }}{{ end }}{{ $x }}", {}, "21");
      output(
        t,
        "{{ $x := 1 }}{{ if $x := 0 }}{{ else }}{{ $x }}{{ $x := 2 }}{{ end }}{{ $x }}",
        {},
        "01",
      );
      output(t, "{{ $x := 1 }}{{ if $x := 2 }}{{ $x }}{{ end }}{{ $x }}", {}, "21");
    },
  );
  lab.test(
    "template.range",
    { en: "range walks a list, and its index is an int", zh: "range 遍历列表，下标是整数" },
    (t) => {
      const dot = { list: ["a", "b"] };
      output(t, "{{ range $v := .list }}{{ . }}{{ $v }};{{ else }}none{{ end }}", dot, "aa;bb;");
      output(t, '{{ range $i, $v := .list }}{{ printf "%d=%s;" $i $v }}{{ end }}', dot, "0=a;1=b;");
      for (const empty of [{}, { list: [] }])
        output(t, "{{ range .list }}x{{ else }}none{{ end }}", empty, "none");
      output(t, "{{ range .list }}x{{ end }}", { list: "ab" }, { error: "exec" });
      output(t, "{{ $v := 1 }}{{ range $v := .list }}{{ end }}{{ $v }}", dot, "1");
      output(
        t,
        "{{ $x := 0 }}{{ $y := 0 }}{{ range .list }}{{ $x }}{{ $x := . }}{{ $y = . }}{{ end }}{{ $y }}",
        dot,
        "00b",
      );
      output(
        t,
        "{{ range .list }}{{ . }}{{ $.name }}{{ else }}none{{ end }}",
        { name: ";", list: [0] },
        "0;",
      );
      output(
        t,
        "{{ range .map }}x{{ else }}{{ .name }}{{ end }}",
        { name: "none", map: {} },
        "none",
      );
    },
  );
  lab.test(
    "template.range-map",
    { en: "range walks a map in key order", zh: "range 按键的顺序遍历 map" },
    (t) =>
      output(
        t,
        "{{ range $k, $v := .env }}{{ $k }}={{ $v }};{{ end }}",
        { env: { b: 2, c: 3, a: 1 } },
        "a=1;b=2;c=3;",
      ),
  );
  lab.test(
    "template.range-keys",
    {
      en: "range sorts numeric-looking keys as text, and a single variable gets the item",
      zh: "形似数字的键也按文本排序；只有一个变量时，它得到的是元素",
    },
    (t) => {
      output(
        t,
        "{{ range $v := .ports }}{{ $v }}{{ . }};{{ end }}",
        { ports: { 9: "b", 10: "a" } },
        "aa;bb;",
      );
    },
  );

  lab.test(
    "template.break",
    {
      en: "break and continue apply to the innermost range",
      zh: "break 和 continue 作用于最近的 range",
    },
    (t) => {
      const loop = (jump: string) =>
        `{{ range until 3 }}<{{ if eq . 1 }}{{ ${jump} }}{{ end }}{{ . }}>{{ end }}`;
      output(t, loop("continue"), {}, "<0><<2>");
      output(t, `{{ range until 2 }}${loop("break")};{{ end }}`, {}, "<0><;<0><;");
      output(
        t,
        "{{ range .list }}{{ if . }}x{{ else }}{{ break }}{{ end }};{{ end }}",
        { list: [1, 0, 1] },
        "x;",
      );
      output(
        t,
        "{{ range .list }}{{ with . }}{{ if . }}{{ continue }}{{ end }}{{ end }}{{ . }}{{ end }}",
        { list: [1, 0, 1] },
        "0",
      );
      output(t, "{{ range .list }}{{ break }}{{ else }}none{{ end }}end", { list: [1] }, "end");
      output(t, "{{ range .list }}{{ continue }}{{ end }}end", { list: [1] }, "end");
      output(
        t,
        "{{ range .list }}{{ range . }}{{ . }}{{ else }}{{ continue }}{{ end }};{{ end }}",
        { list: [[], [1]] },
        "1;",
      );
    },
  );
  lab.test(
    "template.named",
    { en: "A named template sees only what you pass it", zh: "命名模板只能看到传给它的值" },
    (t) => {
      const define = '{{ define "t" }}{{ .name }} {{ $.name }}{{ end }}';
      const dot = { name: "shop", db: { name: "pg" } };
      output(t, `${define}{{ template "t" .db }}`, dot, "pg pg");
      output(t, `${define}{{ template "t" }}`, dot, "<no value> <no value>");
      output(t, '{{ template "typo" . }}', {}, { error: "exec" });
      output(t, '{{ define "t" }}{{ . }}{{ end }}<{{ template "t" false }}>', {}, "<false>");
    },
  );
}
