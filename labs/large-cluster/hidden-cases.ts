import { newResourceExpired, newTooManyRequests } from "@reconcile/api";
import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { delays } from "./behaviours/backoff";
import { summary } from "./behaviours/herd";
import type { Builder } from "./behaviours/student";
import { checksThatWrite } from "./behaviours/writes";
import { selection } from "./play/list-cost";

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "select",
    { en: "podQuery selects the pods of another node", zh: "podQuery 能选出另一个节点上的 Pod" },
    (t, same) => {
      const { scanned, returned } = selection(t.student.queries.podQuery("node-3172"), "node-3172");
      same({ scanned, returned }, { scanned: 30, returned: 23 });
    },
  );

  hiddenCase(
    lab,
    "writes",
    {
      en: "The reporter writes at the right checks when the status changes at other times",
      zh: "状态在其他时刻变化时，上报同样发生在正确的检查点",
    },
    (t, same) => {
      same(
        checksThatWrite(
          t,
          14,
          (check) => ({ lag: check < 6 ? "low" : check < 11 ? "high" : "low" }),
          [6],
        ),
        [0, 6, 7, 11],
      );
    },
  );

  hiddenCase(
    lab,
    "backoff",
    {
      en: "The delays are right for failures at other times",
      zh: "故障发生在其他时刻时，等待时间依然正确",
    },
    (t, same) => {
      same(delays(t, 0.25, [7, 11, 93, 180, 333, 340]), [1000, 2000, 4000, 8000, 1000, 2000]);
      same(
        delays(t, 0.75, [7, 11, 19, 31], newTooManyRequests("busy", 3)),
        [5250, 5250, 5600, 11200],
      );
    },
  );

  hiddenCase(
    lab,
    "herd",
    {
      en: "A connection resumes from other versions, with another query",
      zh: "换用其他版本号和查询条件，连接同样能正确恢复",
    },
    (t, same) => {
      const connection = new t.student.connection.Connection(
        { labelSelector: "tier=edge" },
        t.sim().random,
        { delay: () => 1_370 },
      );

      connection.first();
      const watch = connection.next({ kind: "listed", resourceVersion: "5081" }, 0);
      connection.onEvent("5140");
      const resumed = connection.next({ kind: "failed", error: new Error("reset by peer") }, 10);
      const relisted = connection.next(
        { kind: "failed", error: newResourceExpired("too old") },
        20,
      );

      same(
        [watch, resumed, relisted].map((call) => ({
          ...summary(call),
          labelSelector: call.options.labelSelector,
        })),
        [
          { verb: "watch", resourceVersion: "5081", after: 0, labelSelector: "tier=edge" },
          { verb: "watch", resourceVersion: "5140", after: 1370, labelSelector: "tier=edge" },
          { verb: "list", resourceVersion: undefined, after: 1370, labelSelector: "tier=edge" },
        ],
      );
    },
  );
}
