import { frozen } from "@/labs/world/testing/given";
import { processOf } from "../samples";
import { expectOrder, outcome } from "./scene";
import type { Builder } from "./student";

export function orderTests(lab: Builder): void {
  lab.test(
    "order.waves",
    { en: "Independent processes start together", zh: "互不依赖的进程同批启动" },
    (t) => {
      expectOrder(t, [["mongo"], ["api", "mongo"], ["redis"]], [["mongo", "redis"], ["api"]]);
      expectOrder(t, [], []);
    },
  );
  lab.test(
    "order.all",
    { en: "A process waits for all of its dependencies", zh: "进程排在它的所有依赖之后" },
    (t) => {
      expectOrder(
        t,
        [["api", "mongo", "migrate"], ["migrate", "mongo"], ["mongo"]],
        [["mongo"], ["migrate"], ["api"]],
      );
      expectOrder(
        t,
        [["db"], ["cache", "db"], ["api", "db"], ["web", "cache", "api", "db"]],
        [["db"], ["api", "cache"], ["web"]],
      );
      expectOrder(t, [["db"], ["api", "db", "db"]], [["db"], ["api"]]);
      expectOrder(
        t,
        [["db-2", "api"], ["api", "db"], ["db"], ["d", "db-2"]],
        [["db"], ["api"], ["db-2"], ["d"]],
      );
    },
  );
  lab.test(
    "order.names",
    { en: "Misspelled and duplicate names are rejected", zh: "拼错或重复的名称要报错" },
    (t) => {
      expectOrder(t, [["api", "mnogo"], ["mongo"]], "unknown-dependency: mnogo");
      expectOrder(t, [["api"], ["api"]], "duplicate: api");
      expectOrder(t, [["mongo"], ["api", "mongo", "mongo-2"]], "unknown-dependency: mongo-2");
      expectOrder(t, [["mongo-2"], ["api", "mongo"]], "unknown-dependency: mongo");
      expectOrder(t, [["web"], ["api"], ["mongo"], ["api", "mongo"]], "duplicate: api");
    },
  );
  lab.test(
    "order.cycle",
    {
      en: "A cycle error names only the processes that are part of the cycle",
      zh: "报告循环依赖时，只列出环上的进程",
    },
    (t) => {
      expectOrder(
        t,
        [["api", "user"], ["user", "mongo", "group"], ["group", "user"], ["mongo"]],
        "cycle: group, user",
      );
      expectOrder(t, [["api", "api"]], "cycle: api");
      expectOrder(
        t,
        [
          ["web", "api"],
          ["api", "a"],
          ["a", "b"],
          ["b", "c"],
          ["c", "a"],
        ],
        "cycle: a, b, c",
      );
      const two = [
        ["a", "b"],
        ["b", "a", "c"],
        ["c", "d"],
        ["d", "c"],
      ];
      const processes = frozen(
        two.map(([name = "", ...dependsOn]) => processOf(name, { dependsOn })),
      );
      t.expect<unknown>(["cycle: a, b", "cycle: c, d"], {
        en: 'The processes "a" and "b" depend on each other, and so do "c" and "d". In addition, "b" depends on "c". The AppError should name exactly one of the two cycles',
        zh: "a 和 b 互相依赖，c 和 d 互相依赖，b 还依赖 c。AppError 应当只列出其中一个环",
      }).toContain(outcome(t, () => t.student.order.startOrder(processes)));
    },
  );
}
