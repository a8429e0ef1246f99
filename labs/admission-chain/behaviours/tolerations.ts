import type { AdmissionAttributes, Pod, Toleration } from "@reconcile/api";
import { pod, request } from "./requests";
import { Scene, outcome } from "./scene";
import type { Builder, Context } from "./student";

const keys = {
  notReady: "node.kubernetes.io/not-ready",
  unreachable: "node.kubernetes.io/unreachable",
};
const read = ({ key = "*", operator = "Equal", effect, tolerationSeconds }: Toleration): string =>
  `${key.replace("node.kubernetes.io/", "")} ${operator} ${effect ?? "*"}${tolerationSeconds === undefined ? "" : ` ${tolerationSeconds} s`}`;

export function tolerationTests(lab: Builder): void {
  const admitted = async (
    t: Context,
    attributes: AdmissionAttributes,
  ): Promise<string[] | string> => {
    const plugin = new t.student.default_toleration_seconds.DefaultTolerationSeconds();
    const ending = await new Scene(t).call("DefaultTolerationSeconds.admit", attributes, () =>
      plugin.admit(attributes),
    );
    return "error" in ending
      ? outcome(ending)
      : ((attributes.object as Pod).spec?.tolerations ?? []).map(read);
  };
  const tolerating = (...tolerations: Toleration[]) =>
    request({ object: pod({}, { containers: [], tolerations }) });

  lab.test(
    "tolerations.added",
    {
      en: "A pod gets 300 s tolerations for not-ready and unreachable nodes",
      zh: "Pod 会得到对未就绪和不可达节点的 300 秒容忍",
    },
    async (t) => {
      t.expect(await admitted(t, request()), {
        en: "The pod has no spec.tolerations field. Both default tolerations should be added, so the new list must be stored in the pod",
        zh: "这个 Pod 没有 spec.tolerations 字段。两个默认容忍度都应加上，所以新建的列表必须存回 Pod 里",
      }).toEqual(["not-ready Exists NoExecute 300 s", "unreachable Exists NoExecute 300 s"]);
      t.expect(await admitted(t, tolerating({ key: "gpu", operator: "Exists" })), {
        en: "The pod already has a toleration for the taint gpu. Both default tolerations should be appended after it",
        zh: "Pod 自带对 gpu 的容忍，两条默认容忍应追加在它后面",
      }).toEqual([
        "gpu Exists *",
        "not-ready Exists NoExecute 300 s",
        "unreachable Exists NoExecute 300 s",
      ]);
    },
  );

  lab.test(
    "tolerations.kept",
    {
      en: "A pod's own not-ready and unreachable tolerations are kept",
      zh: "保留 Pod 自己对 not-ready 和 unreachable 的容忍",
    },
    async (t) => {
      t.expect(
        await admitted(
          t,
          tolerating({
            key: keys.notReady,
            operator: "Exists",
            effect: "NoExecute",
            tolerationSeconds: 5,
          }),
        ),
        {
          en: "The pod tolerates a not-ready node for 5 s, so only the unreachable toleration should be added",
          zh: "Pod 自带对未就绪节点的 5 秒容忍，所以只应添加 unreachable 的容忍",
        },
      ).toEqual(["not-ready Exists NoExecute 5 s", "unreachable Exists NoExecute 300 s"]);
      t.expect(await admitted(t, tolerating({ operator: "Exists" })), {
        en: "The pod tolerates everything (operator Exists, with no key or effect), so nothing should be added",
        zh: "Pod 容忍一切（operator 为 Exists，没有 key 和 effect），所以不应再添加",
      }).toEqual(["* Exists *"]);
      t.expect(
        await admitted(
          t,
          tolerating({ key: keys.unreachable, operator: "Exists", effect: "NoSchedule" }),
        ),
        {
          en: "The pod tolerates unreachable only for NoSchedule, not NoExecute, so both defaults should be added",
          zh: "Pod 对 unreachable 只容忍 NoSchedule，不包括 NoExecute，所以两条默认容忍都应添加",
        },
      ).toEqual([
        "unreachable Exists NoSchedule",
        "not-ready Exists NoExecute 300 s",
        "unreachable Exists NoExecute 300 s",
      ]);
    },
  );

  lab.test(
    "tolerations.key-and-effect",
    {
      en: "A toleration counts only if both its key and its effect match the taint",
      zh: "只有 key 和 effect 都与污点匹配，容忍才算数",
    },
    async (t) => {
      const both = ["not-ready", "unreachable"];
      const cases: [own: Toleration[], appended: string[]][] = [
        [[{ operator: "Exists", effect: "NoSchedule" }], both],
        [[{ operator: "Exists", effect: "NoExecute" }], []],
        [[{ key: "", operator: "Exists" }], []],
        [[{ key: keys.unreachable }], ["not-ready"]],
        [
          [
            { key: `${keys.notReady}-yet`, effect: "NoExecute" },
            { key: "node.kubernetes.io/un", effect: "NoExecute" },
          ],
          both,
        ],
        [
          [
            { key: keys.notReady, effect: "NoSchedule" },
            { key: "gpu", effect: "NoExecute" },
          ],
          both,
        ],
        [
          [
            { key: keys.notReady, effect: "NoSchedule" },
            { key: keys.notReady, effect: "NoExecute" },
          ],
          ["unreachable"],
        ],
      ];
      for (const [own, appended] of cases) {
        const attributes = request({
          operation: "UPDATE",
          object: pod({}, { containers: [], tolerations: [...own] }),
        });
        await new t.student.default_toleration_seconds.DefaultTolerationSeconds().admit(attributes);
        t.expect((attributes.object as Pod).spec?.tolerations?.map(read), {
          en: `A pod is updated with the tolerations ${JSON.stringify(own)}. Each default toleration should be added unless the pod already has one that matches both the taint's key and its effect`,
          zh: `更新的 Pod 自带容忍 ${JSON.stringify(own)}。除非其中有一条的 key 和 effect 都匹配，否则应添加默认容忍`,
        }).toEqual([...own.map(read), ...appended.map((key) => `${key} Exists NoExecute 300 s`)]);
      }
    },
  );

  lab.test(
    "tolerations.pods-only",
    {
      en: "Tolerations are added only to pods, and only once",
      zh: "默认容忍只添加给 Pod（不含子资源），且不重复添加",
    },
    async (t) => {
      t.expect(await admitted(t, request({ operation: "UPDATE", subresource: "status" })), {
        en: "An UPDATE of pods/status should not add tolerations",
        zh: "对 pods/status 的 UPDATE 不应添加容忍",
      }).toEqual([]);
      const deployment = request({
        resource: { group: "apps", version: "v1", resource: "deployments" },
        kind: { group: "apps", version: "v1", kind: "Deployment" },
      });
      t.expect(await admitted(t, deployment), {
        en: "A Deployment should not get tolerations",
        zh: "不应给 Deployment 添加容忍",
      }).toEqual([]);
      const metrics = request({
        resource: { group: "metrics.k8s.io", version: "v1", resource: "pods" },
        kind: { group: "metrics.k8s.io", version: "v1", kind: "PodMetrics" },
      });
      t.expect(await admitted(t, metrics), {
        en: 'The group metrics.k8s.io also has a resource named "pods". Its objects are not Pods, so they should not get tolerations',
        zh: "metrics.k8s.io 组的 pods 并不是 Pod，不应添加容忍",
      }).toEqual([]);
      const twice = request();
      await admitted(t, twice);
      t.expect(await admitted(t, twice), {
        en: "A pod that goes through admission twice should get each toleration only once",
        zh: "同一个 Pod 经过两次准入，每条容忍也只应添加一次",
      }).toEqual(["not-ready Exists NoExecute 300 s", "unreachable Exists NoExecute 300 s"]);
      const service = request({
        resource: { group: "", version: "v1", resource: "services" },
        kind: { group: "", version: "v1", kind: "Service" },
      });
      t.expect(await admitted(t, service), {
        en: "A Service should not get tolerations, even though it is in the core group",
        zh: "Service 虽然同属核心组，也不应添加容忍",
      }).toEqual([]);
    },
  );

  lab.test(
    "tolerations.own-list",
    { en: "Each pod gets its own list of tolerations", zh: "每个 Pod 都有自己的容忍列表" },
    async (t) => {
      const plugin = new t.student.default_toleration_seconds.DefaultTolerationSeconds();
      const lists: Toleration[][] = [];
      for (const attributes of [request(), request(), tolerating(), tolerating()]) {
        await plugin.admit(attributes);
        lists.push((attributes.object as Pod).spec?.tolerations ?? []);
      }
      t.expect(new Set(lists).size, {
        en: "Four pods without tolerations were admitted. Each should get an array of its own, or a later plugin that appends a toleration to one pod would change the others too. Number of different arrays in their spec.tolerations",
        zh: "四个没有容忍的 Pod 先后经过准入。每个 Pod 都应得到自己的数组，否则后面的插件给其中一个追加容忍时，其他 Pod 也会被修改。它们的 spec.tolerations 中不同数组的个数",
      }).toBe(4);
    },
  );
}
