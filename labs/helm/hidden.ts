import { deepCopy } from "@reconcile/api";
import { suite } from "@/lib/grader/harness/api";
import { merged } from "./behaviours/cluster";
import { Session, type Step } from "./behaviours/session";
import { stages } from "./behaviours/stages";
import type { Context, Modules } from "./behaviours/student";
import { page } from "./behaviours/charts";
import { hiddenCases } from "./hidden-cases";
import * as reference from "./solution";

function picker(t: Context) {
  const { random } = t.sim();
  return <const T>(...choices: T[]) => random.pick(choices);
}

const sameAsHelm = {
  en: "Your result differs from the reference solution's",
  zh: "你的结果与参考实现不一致",
};

/** The hidden tests: random inputs. */
export default suite<Modules>((lab) => {
  lab.group("defaults", stages.defaults, () => {
    lab.test(
      "hidden.values",
      { en: "Random values over three levels of charts", zh: "三层 chart 上的随机 values" },
      (t) => {
        const pick = picker(t);
        const tree = (extra: unknown) => {
          const leaves = () => ({
            [pick("a", "b")]: pick(0, "x", [1], extra),
            [pick("b", "c")]: pick(false, 7, extra),
          });
          return {
            ...leaves(),
            map: leaves(),
            global: { map: { [pick("a", "b")]: pick(1, 2, 3) } },
          };
        };
        for (let round = 0; round < 10; round++) {
          // The subchart has a default for every key that its parent may set. The instructions
          // leave open whether a user's null stays after it has removed only the parent's default.
          const everyKey = { a: "db", b: "db", c: "db" };
          const db = {
            name: "db",
            values: reference.values.coalesceTables(tree("db"), { ...everyKey, map: everyKey }),
            subcharts: [{ name: "backup", values: tree("backup") }],
          };
          const chart = {
            name: "shop",
            values: { ...tree("shop"), db: tree("shop") },
            subcharts: [db],
          };
          const values = { ...tree(null), db: { ...tree(null), backup: tree(null) } };
          const expected = reference.values.coalesceValues(chart, values);
          t.expect(t.student.values.coalesceValues(chart, values), sameAsHelm).toEqual(expected);
        }
      },
    );
  });

  lab.group("chart", stages.chart, () => {
    lab.test(
      "hidden.nested",
      { en: "Nested range, with, include and tpl", zh: "嵌套的 range、with、include 和 tpl" },
      (t) => {
        const name = `host${t.seed % 1000}`;
        page(
          t,
          '{{ define "paths" }}{{ range $i, $p := .paths }}{{ with $p }}{{ $i }}{{ . }}{{ $.port }}{{ else }}{{ continue }}{{ end }},{{ end }}{{ end }}',
          '{{ $n := 0 }}{{ range $host, $rule := .Values }}{{ $n = add1 $n }}{{ tpl $host $ }}={{ include "paths" $rule }};{{ end }}{{ $n }}',
          { "z{{ .Release.Name }}": { paths: [] }, [name]: { port: 80, paths: ["/", "", "/api"] } },
          `${name}=0/80,2/api80,;zprod=;2`,
        );
      },
    );
  });

  lab.group("merge", stages.merge, () => {
    lab.test(
      "hidden.merge",
      {
        en: "Random changes made by the chart and by other clients",
        zh: "chart 和其他客户端各自做出随机改动",
      },
      (t) => {
        const pick = picker(t);
        const labels = () =>
          Object.fromEntries(
            [..."abcdef"].filter(() => pick(true, false)).map((key) => [key, pick("1", "2")]),
          );
        for (let round = 0; round < 8; round++) {
          const previous = labels();
          const next = labels();
          const live = labels();
          const foreign = Object.fromEntries(
            Object.entries(live).filter(([key]) => !(key in previous)),
          );
          merged(
            t,
            { labels: previous },
            { labels: next },
            { labels: live },
            { labels: { ...foreign, ...next } },
          );
        }
      },
    );
  });

  lab.group("rollback", stages.rollback, () => {
    lab.test(
      "hidden.history",
      {
        en: "Random commands in a cluster that sometimes fails",
        zh: "在时而出错的集群上执行随机命令",
      },
      (t) => {
        const pick = picker(t);
        const steps = Array.from({ length: 20 }, (_, i) => {
          const step: Step = {
            values: pick({}, { a: `${i}` }, { b: `${i}` }),
            fail: pick([], [], [], [pick("preHook", "apply", "wait", "postHook")]),
            rollbackOnFailure: i > 0 && pick(true, false),
            keepHistory: true,
            replace: true,
          };
          return {
            command:
              i === 0
                ? "install"
                : pick("upgrade", "upgrade", "upgrade", "rollback", pick("install", "uninstall")),
            step,
          };
        });
        const play = (helm: Modules) => {
          const session = new Session(helm);
          return deepCopy(steps).map(({ command, step }) => [
            session.run(command, step),
            session.history,
            session.data,
          ]);
        };
        const expected = play(reference);
        t.expect(play(t.student), sameAsHelm).toEqual(expected);
      },
    );
  });

  hiddenCases(lab);
});
