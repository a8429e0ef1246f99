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
      en: "A pod may stay for 300 s on a node that is not ready or unreachable",
      zh: "Pod 在未就绪或不可达的节点上可以再留 300 秒",
    },
    async (t) => {
      t.expect(await admitted(t, tolerating({ key: "gpu", operator: "Exists" })), {
        en: "The tolerations of a pod that already had one, for gpu",
        zh: "一个自带 gpu 容忍的 Pod，最终的容忍",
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
      en: "A pod's own tolerations for these taints are kept",
      zh: "Pod 自己对这些污点的容忍原样保留",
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
          en: "A pod that stays for only 5 s on a node that is not ready",
          zh: "在未就绪节点上只停留 5 秒的 Pod",
        },
      ).toEqual(["not-ready Exists NoExecute 5 s", "unreachable Exists NoExecute 300 s"]);
      t.expect(await admitted(t, tolerating({ operator: "Exists" })), {
        en: "A pod that tolerates everything: operator Exists, without a key or an effect",
        zh: "容忍一切的 Pod：没有 key 和 effect，operator 为 Exists",
      }).toEqual(["* Exists *"]);
      t.expect(
        await admitted(
          t,
          tolerating({ key: keys.unreachable, operator: "Exists", effect: "NoSchedule" }),
        ),
        {
          en: "A pod that tolerates unreachable with the effect NoSchedule, which does not cover NoExecute",
          zh: "对 unreachable 只容忍 NoSchedule 的 Pod，这与 NoExecute 无关",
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
          en: `The tolerations of an updated pod that came with ${JSON.stringify(own)}`,
          zh: `更新 Pod 时它自带 ${JSON.stringify(own)}，准入之后的容忍`,
        }).toEqual([...own.map(read), ...appended.map((key) => `${key} Exists NoExecute 300 s`)]);
      }
    },
  );

  lab.test(
    "tolerations.pods-only",
    {
      en: "Only pods are changed, not their subresources, and nothing is added twice",
      zh: "只处理 Pod，不处理其子资源，也不重复添加",
    },
    async (t) => {
      t.expect(await admitted(t, request({ operation: "UPDATE", subresource: "status" })), {
        en: "An UPDATE of pods/status: tolerations of the pod",
        zh: "对 pods/status 的 UPDATE：Pod 的容忍",
      }).toEqual([]);
      const deployment = request({
        resource: { group: "apps", version: "v1", resource: "deployments" },
        kind: { group: "apps", version: "v1", kind: "Deployment" },
      });
      t.expect(await admitted(t, deployment), {
        en: "A Deployment: tolerations in its spec",
        zh: "Deployment：spec 里的容忍",
      }).toEqual([]);
      const metrics = request({
        resource: { group: "metrics.k8s.io", version: "v1", resource: "pods" },
        kind: { group: "metrics.k8s.io", version: "v1", kind: "PodMetrics" },
      });
      t.expect(await admitted(t, metrics), {
        en: "An object of the resource pods in the group metrics.k8s.io, which is not a pod",
        zh: "metrics.k8s.io 组的 pods，并不是 Pod",
      }).toEqual([]);
      const twice = request();
      await admitted(t, twice);
      t.expect(await admitted(t, twice), {
        en: "A pod that goes through admission twice",
        zh: "同一个 Pod 经过两次准入之后的容忍",
      }).toEqual(["not-ready Exists NoExecute 300 s", "unreachable Exists NoExecute 300 s"]);
      const service = request({
        resource: { group: "", version: "v1", resource: "services" },
        kind: { group: "", version: "v1", kind: "Service" },
      });
      t.expect(await admitted(t, service), {
        en: "A Service, which is in the core group too: tolerations in its spec",
        zh: "同属核心组的 Service：它的 spec 里的容忍",
      }).toEqual([]);
    },
  );
}
