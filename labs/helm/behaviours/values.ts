import { deepCopy } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import type { Chart, Values } from "../starter/chart";
import type { Flag } from "../starter/flags";
import type { ValuesMode } from "../starter/release";
import { check } from "./check";
import type { Builder, Context } from "./student";

export function tables(t: Context, high: Values, low: Values, expected: Values, keepNulls = false) {
  const actual = t.student.values.coalesceTables(deepCopy(high), deepCopy(low), keepNulls);
  const call = `coalesceTables(${JSON.stringify(high)}, ${JSON.stringify(low)}, ${keepNulls})`;
  check(t, { en: call, zh: call }, { high, low }, actual, expected);
}

export function flags(t: Context, typed: [Flag["kind"], string][], expected: Values) {
  const actual = t.student.values.userValues(frozen(typed.map(([kind, text]) => ({ kind, text }))));
  const line = typed.map(([kind, text]) => `${kind} '${text}'`).join(" ");
  check(
    t,
    { en: `${line} produced the wrong values`, zh: `${line} 得到的 values 不对` },
    { flags: line },
    actual,
    expected,
  );
}

/** Changes every map and list in a value. */
function scribble(value: unknown): void {
  if (typeof value !== "object" || value === null) return;
  Object.values(value).forEach(scribble);
  if (Array.isArray(value)) value.push("changed");
  else Object.assign(value, { changed: true });
}

export function valueTests(lab: Builder): void {
  lab.test(
    "values.merge",
    { en: "Maps merge key by key, and lists are replaced", zh: "map 逐键合并，列表整个替换" },
    (t) => {
      tables(
        t,
        { image: { tag: "2" } },
        { image: { name: "web", tag: "1" }, port: 80 },
        { image: { name: "web", tag: "2" }, port: 80 },
      );
      tables(t, { args: ["c"] }, { args: ["a", "b"] }, { args: ["c"] });
      tables(t, { a: "x", b: { c: 1 } }, { a: { c: 1 }, b: "x" }, { a: "x", b: { c: 1 } });
      tables(
        t,
        { a: {}, b: { c: 1 }, c: ["x"], d: [] },
        { a: { c: 1 }, b: ["x"], c: { c: 1 }, d: [1] },
        { a: { c: 1 }, b: { c: 1 }, c: ["x"], d: [] },
      );
      tables(
        t,
        { a: { b: { c: 1 } }, own: 1 },
        { a: { b: { d: 2 } }, other: "x" },
        { a: { b: { c: 1, d: 2 } }, own: 1, other: "x" },
      );
    },
  );
  lab.test(
    "values.falsy",
    { en: "0, false and an empty string are real values", zh: "0、false 和空字符串都是有效的值" },
    (t) => {
      const high = { replicas: 0, tls: false, tag: "" };
      tables(t, high, { replicas: 3, tls: true, tag: "1" }, high);
      tables(t, {}, high, high);
    },
  );
  lab.test(
    "values.null",
    { en: "A null removes the lower-precedence value", zh: "null 会删掉优先级更低的值" },
    (t) => {
      const high = { probe: { http: null } };
      const low = { probe: { http: 80, period: 5 } };
      tables(t, high, low, { probe: { period: 5 } });
      tables(t, high, low, { probe: { http: null, period: 5 } }, true);
      tables(t, { a: null, b: null }, { b: null, c: null }, { a: null, b: null, c: null });
      tables(
        t,
        { a: null, b: null, c: null, d: { e: null } },
        { a: 0, b: false, c: { d: 1 } },
        { d: { e: null } },
      );
      tables(t, { a: { b: 1 }, c: 1 }, { a: null, c: null }, { a: { b: 1 }, c: 1 });
      check(
        t,
        {
          en: "Without keepNulls, coalesceTables({ a: null }, { a: 1 }) should remove the key",
          zh: "不传 keepNulls 时，coalesceTables({ a: null }, { a: 1 }) 应删除这个键",
        },
        {},
        t.student.values.coalesceTables({ a: null }, { a: 1 }),
        {},
      );
    },
  );
  lab.test(
    "values.copies",
    { en: "The result shares nothing with the inputs", zh: "结果不与输入共用对象" },
    (t) => {
      const high = { a: {} };
      const low = { b: {} };
      for (const map of Object.values(t.student.values.coalesceTables(high, low)))
        Object.assign(map as Values, { changed: true });
      check(
        t,
        {
          en: "The inputs changed. coalesceTables must not merge into them, or put their maps into its result, which the test then changed. Use copies",
          zh: "传入的参数被改动了。coalesceTables 不能直接合并到参数里，也不能把参数里的 map 放进结果（测试随后修改了结果）。请使用副本",
        },
        {},
        { high, low },
        { high: { a: {} }, low: { b: {} } },
      );
      const nested = () =>
        [
          { own: [{}], both: { a: [] }, wins: [{}] },
          { other: { a: [{}] }, both: { b: {} }, wins: 1 },
        ] as const;
      const inputs = nested();
      scribble(t.student.values.coalesceTables(...inputs));
      check(
        t,
        {
          en: "The test changed every map and list in the result, which should not affect the inputs",
          zh: "测试修改了结果里的每个 map 和列表，传入的参数不应随之改变",
        },
        {},
        inputs,
        nested(),
      );
    },
  );
  lab.test(
    "values.flags",
    { en: "--set overrides -f, wherever it appears", zh: "无论写在哪里，--set 都优先于 -f" },
    (t) => {
      flags(
        t,
        [
          ["-f", "db: {host: a, user: a}"],
          ["-f", "db: {host: b}"],
        ],
        { db: { host: "b", user: "a" } },
      );
      flags(
        t,
        [
          ["--set-string", "tag=c"],
          ["--set", "tag=b,args[1]=z"],
          ["-f", "{tag: a, args: [v, w]}"],
        ],
        { tag: "c", args: ["v", "z"] },
      );
      flags(
        t,
        [
          ["--set", "a=y"],
          ["--set-json", '{"a":"w","b":{"c":"w"}}'],
          ["--set", "a=x"],
          ["--set-json", 'b.d="v"'],
          ["-f", "b: {c: f, e: f}"],
        ],
        { a: "x", b: { c: "w", d: "v", e: "f" } },
      );
      flags(t, [], {});
    },
  );
  lab.test(
    "values.file-null",
    {
      en: "A null in a later file is kept, so that it can remove a chart default",
      zh: "后一个文件里的 null 要保留，以便删除 chart 的默认值",
    },
    (t) =>
      flags(
        t,
        [
          ["-f", "probe: http"],
          ["-f", "probe: null"],
        ],
        { probe: null },
      ),
  );
}

function coalesced(t: Context, chart: Chart, values: Values, expected: Values, keepNulls = false) {
  const given = deepCopy({ chart, values });
  const actual = keepNulls
    ? t.student.values.coalesceValues(given.chart, given.values, true)
    : t.student.values.coalesceValues(given.chart, given.values);
  const call = `coalesceValues(chart, ${JSON.stringify(values)}, ${keepNulls})`;
  check(t, { en: call, zh: call }, { chart, values }, actual, expected);
  unchanged(t, call, given, { chart, values });
}

function unchanged(t: Context, call: string, after: object, before: object): void {
  check(
    t,
    {
      en: `${call} should not change its arguments`,
      zh: `${call} 不应修改传入的参数`,
    },
    {},
    after,
    before,
  );
}

const shop: Chart = {
  name: "shop",
  values: { db: { size: "2Gi", user: "shop" } },
  subcharts: [{ name: "db", values: { size: "1Gi", user: "root", port: 5432 } }],
};

function upgraded(
  t: Context,
  mode: ValuesMode,
  values: Values,
  expected: { defaults: Values; values: Values },
) {
  const current = {
    chart: { name: "web", values: { tag: "1" } },
    values: { replicas: 5, host: "a" },
  };
  const next = { chart: { name: "web", version: "2.0.0", values: { tag: "2" } }, values };
  const actual = t.student.values.upgradeValues(deepCopy(next), deepCopy(current), mode);
  check(
    t,
    {
      en: `upgradeValues returned the wrong result in the mode "${mode}"`,
      zh: `模式为 "${mode}" 时，upgradeValues 的结果不对`,
    },
    { current, next },
    actual,
    { chart: { ...next.chart, values: expected.defaults }, values: expected.values },
  );
}

export function defaultTests(lab: Builder): void {
  lab.test(
    "defaults.chart",
    {
      en: "The chart's defaults supply the values that the user didn't set",
      zh: "用户没有设置的值由 chart 的默认值补上",
    },
    (t) => {
      const chart = { name: "web", values: { port: 80, probe: "http", auth: { token: null } } };
      coalesced(t, chart, { probe: null }, { port: 80, auth: {} });
      coalesced(t, chart, { probe: null }, { port: 80, probe: null, auth: { token: null } }, true);
    },
  );
  lab.test(
    "defaults.subchart",
    {
      en: "User values override the parent's, and the parent's override the subchart's",
      zh: "用户的值优先于父 chart 的值，父 chart 的值优先于子 chart 的值",
    },
    (t) => {
      coalesced(
        t,
        shop,
        { db: { size: "9Gi" } },
        { db: { size: "9Gi", user: "shop", port: 5432, global: {} } },
      );
      coalesced(t, { name: "shop", subcharts: [{ name: "db" }] }, {}, { db: { global: {} } });
      coalesced(t, shop, {}, { db: { size: "2Gi", user: "shop", port: 5432, global: {} } });
    },
  );
  lab.test(
    "defaults.subchart-null",
    {
      en: "A null removes both the parent's and the subchart's default",
      zh: "null 会同时删掉父 chart 和子 chart 的默认值",
    },
    (t) =>
      coalesced(t, shop, { db: { user: null } }, { db: { size: "2Gi", port: 5432, global: {} } }),
  );
  lab.test(
    "defaults.nulls-below",
    {
      en: "Nulls and keepNulls work in the same way in subcharts",
      zh: "null 和 keepNulls 在子 chart 里的作用相同",
    },
    (t) => {
      const chart = {
        name: "shop",
        subcharts: [{ name: "db", values: { user: "root", token: null } }],
      };
      coalesced(t, chart, { db: { user: null }, other: null }, { db: { global: {} }, other: null });
      coalesced(
        t,
        chart,
        { db: { user: null } },
        { db: { user: null, token: null, global: {} } },
        true,
      );
    },
  );

  lab.test(
    "defaults.global",
    {
      en: "Global values pass down to subcharts, but not to parents or siblings",
      zh: "global 只传给子 chart，不传给父 chart 和同级的 chart",
    },
    (t) => {
      const db = { name: "db", values: { global: { zone: "a" } }, subcharts: [{ name: "backup" }] };
      const chart = {
        name: "shop",
        values: { global: { region: "eu" } },
        subcharts: [db, { name: "cache" }],
      };
      const top = { global: { region: "eu" } };
      const below = { global: { region: "eu", zone: "a" } };
      coalesced(
        t,
        chart,
        { db: { global: { region: "us" } } },
        { ...top, db: { ...below, backup: below }, cache: top },
      );
      const image = { global: { image: { registry: "user", tag: "1", pull: "always" } } };
      coalesced(
        t,
        {
          name: "shop",
          values: { global: { image: { registry: "shop", tag: "1" } } },
          subcharts: [{ name: "db" }],
        },
        {
          global: { image: { registry: "user" } },
          db: { global: { image: { tag: "2", pull: "always" } } },
        },
        { global: { image: { registry: "user", tag: "1" } }, db: image },
      );
    },
  );
  lab.test(
    "defaults.upgrade",
    {
      en: "By default, an upgrade keeps the old values only if it is given no new ones",
      zh: "默认情况下，升级只有在不带任何新值时才沿用旧值",
    },
    (t) => {
      const defaults = { tag: "2" };
      upgraded(t, "default", {}, { defaults, values: { replicas: 5, host: "a" } });
      upgraded(t, "default", { host: "b" }, { defaults, values: { host: "b" } });
      upgraded(t, "reset", {}, { defaults, values: {} });
      upgraded(t, "default", { replicas: 0 }, { defaults, values: { replicas: 0 } });
      upgraded(t, "reset", { host: "b" }, { defaults, values: { host: "b" } });
    },
  );
  lab.test(
    "defaults.reuse",
    {
      en: "--reuse-values also keeps the old chart's defaults",
      zh: "--reuse-values 连旧 chart 的默认值也一起沿用",
    },
    (t) => {
      const values = { replicas: 5, host: "b" };
      upgraded(t, "resetThenReuse", { host: "b" }, { defaults: { tag: "2" }, values });
      upgraded(
        t,
        "reuse",
        { host: "b" },
        { defaults: { tag: "1", replicas: 5, host: "a" }, values },
      );
      const configured = () =>
        [
          { chart: { name: "web", values: { added: true } }, values: { image: { tag: "2" } } },
          {
            chart: { name: "web", subcharts: [{ name: "db", values: { port: 1 } }] },
            values: { image: { name: "web", tag: "1" } },
          },
        ] as const;
      for (const mode of ["reuse", "resetThenReuse"] as const) {
        const given = configured();
        const [next, current] = configured();
        const defaults =
          mode === "reuse" ? { ...current.values, db: { port: 1, global: {} } } : next.chart.values;
        check(
          t,
          {
            en: `upgradeValues returned the wrong result in the mode "${mode}", with nested values and a subchart in the old chart`,
            zh: `模式为 "${mode}"、values 有嵌套、旧 chart 带有子 chart 时，upgradeValues 的结果不对`,
          },
          { current, next },
          t.student.values.upgradeValues(...given, mode),
          {
            chart: { name: "web", values: defaults },
            values: { image: { name: "web", tag: "2" } },
          },
        );
        unchanged(t, "upgradeValues", given, configured());
      }
    },
  );
}
