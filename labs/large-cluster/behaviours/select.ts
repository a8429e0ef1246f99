import { selection } from "../play/list-cost";
import { nodeCount } from "../play/pods";
import { expectWithin } from "./budget";
import type { Builder, Context } from "./student";

function selected(t: Context) {
  const node = `node-${t.seed % nodeCount}`;
  return selection(t.student.queries.podQuery(node), node);
}

export function selectTests(lab: Builder): void {
  lab.test(
    "select.node",
    { en: "An agent asks only for its own node's pods", zh: "agent 只查询本节点的 Pod" },
    (t) => {
      const { scanned, returned } = selected(t);
      expectWithin(t, scanned, 30, {
        en: "Pods that the server examines for one agent's list",
        zh: "为响应一个 agent 的 list，服务端要检查的 Pod 数",
      });
      t.expect(returned, {
        en: "The query should select the node's pods. Number of pods returned",
        zh: "查询应选中本节点的 Pod。返回的 Pod 数",
      }).toBeGreaterThanOrEqual(1);
    },
  );
  lab.test(
    "select.finished",
    {
      en: "Finished pods are excluded, but pending pods are included",
      zh: "排除已结束的 Pod，保留 Pending 的",
    },
    (t) => {
      const phases = new Set(selected(t).local.map(({ phase }) => phase));
      t.expect([...phases], {
        en: "Only Pending and Running pods should be selected. Their phases",
        zh: "只应选中 Pending 和 Running 的 Pod。选中的 Pod 所处的 phase",
      }).toEqual(["Pending", "Running"]);
    },
  );
  lab.test(
    "select.opt-out",
    {
      en: "Of the unfinished pods, only those labeled logs=off are excluded",
      zh: "只排除带 logs=off 标签的 Pod",
    },
    (t) => {
      const values = new Set(selected(t).local.map(({ labels }) => labels.logs));
      t.expect([...values], {
        en: "Only pods labeled logs=off should be excluded. Values of that label among the selected pods",
        zh: "只应排除带 logs=off 标签的 Pod。选中的 Pod 中该标签的取值",
      }).toEqual([undefined, "debug"]);
    },
  );
}
