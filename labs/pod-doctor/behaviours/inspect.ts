import type { Event } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import {
  crashing,
  event,
  exited,
  messages,
  podWith,
  pullBackOff,
  running,
  Snapshot,
  waiting,
} from "../samples";
import { expectFindings, inspect } from "./scene";
import type { Builder } from "./student";

const creating = () => podWith([waiting("ContainerCreating")]);
const lacks = (secret: string) =>
  podWith([waiting("CreateContainerConfigError", `secret "${secret}" not found`)]);

export function inspectTests(lab: Builder): void {
  lab.test(
    "inspect.groups",
    {
      en: "Pods are grouped by cause and object, largest group first",
      zh: "按根因和对象分组，大的组在前",
    },
    (t) => {
      const cluster = new Snapshot()
        .add("mail-1", lacks("smtp"))
        .add("web-1", podWith([running(true)]))
        .add("api-1", lacks("db-password"))
        .add("db-0", creating(), [event("FailedMount", messages.noSecretFile)]);
      expectFindings(
        t,
        cluster,
        "config.secretMissing: shop/api-1 shop/db-0",
        "config.secretMissing: shop/mail-1",
      );
      const [first] = inspect(t, cluster);
      t.expect(first?.object, {
        en: "The first finding's object should be the missing Secret",
        zh: "第一条巡检结果的 object 应是缺少的 Secret",
      }).toBe("db-password");
      t.expect(first?.affected[0]?.diagnosis?.evidence, {
        en: "The evidence for the first pod in that finding should quote the error about the Secret",
        zh: "该结果中第一个 Pod 的证据应引用缺少 Secret 的报错",
      }).toContain(messages.noSecret);
    },
  );
  lab.test(
    "inspect.order",
    { en: "Events are sorted by time first", zh: "事件要先按时间排序" },
    (t) => {
      const events = [event("Failed", messages.noAccess, 9), event("Failed", messages.noTag, 2)];
      expectFindings(
        t,
        new Snapshot().add("web-1", podWith([pullBackOff()]), events),
        "image.noAccess: shop/web-1",
      );
    },
  );
  lab.test(
    "inspect.identity",
    {
      en: "Events about another object with the same name (a different UID or namespace) are ignored",
      zh: "名称相同但 UID 或命名空间不同的事件不作数",
    },
    (t) => {
      const events = [{ uid: "deleted-pod" }, { namespace: "staging", uid: "other" }].map(
        (involvedObject) => ({ ...event("FailedMount", messages.noSecretFile), involvedObject }),
      );
      expectFindings(t, new Snapshot().add("db-0", creating(), events), "pod.starting: shop/db-0");
    },
  );
  lab.test(
    "inspect.node",
    {
      en: "A finding names the node that all its pods share",
      zh: "受影响的 Pod 都在同一节点时，指出该节点",
    },
    (t) => {
      for (const [nodes, shared] of [
        [["n2", "n2"], "n2"],
        [["n2", "n2", "n3"], undefined],
        [["n2", "n3", "n2"], undefined],
        [["n2", "n2", "n2"], "n2"],
        [["n2"], undefined],
      ] as const) {
        const cluster = new Snapshot();
        nodes.forEach((node, i) =>
          cluster.add(`web-${i}`, podWith([crashing(exited(1))]), [], node),
        );
        t.expect(inspect(t, cluster)[0]?.node, {
          en: `The affected pods are on ${nodes.join(", ")}. The finding's node should be set only if two or more pods are all on the same node`,
          zh: `受影响的 Pod 位于 ${nodes.join("、")}。只有至少两个 Pod 且都在同一节点上时，巡检结果才应填写 node`,
        }).toBe(shared);
      }
    },
  );
  lab.test(
    "inspect.quota",
    {
      en: "A controller is reported if its last attempt to create a pod failed",
      zh: "控制器最近一次创建 Pod 失败时，也要报告",
    },
    (t) => {
      const cluster = new Snapshot();
      const record = (reason: string, message: string) =>
        cluster.events.push({
          ...event(reason, message, cluster.events.length),
          involvedObject: { kind: "ReplicaSet", namespace: "shop", name: "mail" },
        });
      record("FailedCreate", messages.quota);
      expectFindings(t, cluster, "quota.exceeded: shop/ReplicaSet/mail");
      record("SuccessfulCreate", "Created pod: mail-k2");
      expectFindings(t, cluster);
      record("FailedCreate", "denied by a webhook");
      expectFindings(t, cluster, "unknown: shop/ReplicaSet/mail");
    },
  );
  lab.test(
    "inspect.cost",
    { en: "The event list isn't searched once per pod", zh: "不为每个 Pod 遍历一遍全部事件" },
    (t) => {
      const size = 100;
      const cluster = new Snapshot();
      for (let i = 0; i < size; i++)
        cluster.add(`web-${i}`, creating(), [event("FailedMount", messages.noSecretFile)]);
      let reads = 0;
      const events = frozen(
        cluster.events.map((one) => ({
          ...one,
          get involvedObject() {
            reads++;
            return one.involvedObject;
          },
        })),
      );
      const findings = t.student.inspect.inspect(frozen(cluster.pods), events);
      t.expect(findings[0]?.affected.length, {
        en: "All the pods have the same cause, so the first finding should include all of them. Number of pods",
        zh: "所有 Pod 的根因相同，应全部归入第一条巡检结果。其中的 Pod 数",
      }).toBe(size);
      t.expect(reads / size, {
        en: `With ${size} pods, inspect read the events too often. Index them once instead of searching them for each pod. Reads of involvedObject per event`,
        zh: `共 ${size} 个 Pod 时，inspect 读取事件的次数过多。请先建好索引，不要为每个 Pod 都查找一遍。平均每个事件的 involvedObject 被读取的次数`,
      }).toBeLessThanOrEqual(30);
    },
  );

  lab.test(
    "inspect.no-node",
    {
      en: "A finding has no node if one of its pods is unscheduled",
      zh: "有 Pod 尚未调度时，巡检结果不填写 node",
    },
    (t) => {
      for (const nodes of [
        ["n1", undefined, "n1"],
        [undefined, "n1", "n1"],
        [undefined, undefined],
      ]) {
        const cluster = new Snapshot();
        for (const [i, nodeName] of nodes.entries()) {
          cluster.add(`web-${i}`, {
            spec: { containers: [], nodeName },
            status: { reason: "DeadlineExceeded" },
          });
        }
        const where = nodes.map((node) => node ?? "<none>").join(", ");
        t.expect(inspect(t, cluster)[0]?.node, {
          en: `The affected pods are on ${where}. They don't all share a node, so the finding's node should be undefined`,
          zh: `受影响的 Pod 位于 ${where}。它们并非都在同一节点上，巡检结果的 node 应为 undefined`,
        }).toBe(undefined);
      }
    },
  );

  lab.test(
    "inspect.keys",
    {
      en: "A finding has one cause and one object, and each pod keeps its own diagnosis",
      zh: "一条巡检结果对应一个根因和一个对象，每个 Pod 保留自己的诊断",
    },
    (t) => {
      const cluster = new Snapshot()
        .add("b", podWith([waiting("CreateContainerConfigError", 'configmap "db" not found')]))
        .add("c", podWith([waiting("CreateContainerConfigError", 'configmap "db" not found')]))
        .add("d", podWith([crashing(exited(41))]))
        .add("e", podWith([{ ...crashing(exited(42)), name: "proxy" }]))
        .add("f", podWith([crashing(exited(43))]))
        .add("a", lacks("db"));
      expectFindings(
        t,
        cluster,
        "app.error: shop/d shop/e shop/f",
        "config.configMapMissing: shop/b shop/c",
        "config.secretMissing: shop/a",
      );
      t.expect(
        inspect(t, cluster)[0]?.affected.find(({ name }) => name === "shop/e")?.diagnosis.evidence,
        {
          en: "The pod shop/e exited with 42, so its own evidence should include that code",
          zh: "Pod shop/e 的退出码为 42，它自己的证据里应包含这个退出码",
        },
      ).toContain("42");
    },
  );

  lab.test(
    "inspect.namespaces",
    {
      en: "Pods of the same name in two namespaces each get their own events",
      zh: "不同命名空间里的同名 Pod 各自只使用自己的事件",
    },
    (t) => {
      const cluster = new Snapshot().add("db-0", podWith([running(true)]));
      const metadata = { namespace: "staging", name: "db-0", uid: "other" };
      cluster.pods.unshift({ ...podWith([pullBackOff()]), metadata });
      const involvedObject = { kind: "Pod", ...metadata };
      const series = { count: 2, lastObservedTime: event("", "", 9).lastTimestamp };
      cluster.events.push(
        { ...event("Failed", messages.noAccess, 1), series, involvedObject },
        { ...event("Failed", messages.noTag, 2), involvedObject },
      );
      expectFindings(t, cluster, "image.noAccess: staging/db-0");
    },
  );

  lab.test(
    "inspect.controllers",
    {
      en: "Each controller is judged by its own latest attempt to create a pod",
      zh: "每个控制器只看自己最近一次创建 Pod 的结果",
    },
    (t) => {
      const cluster = new Snapshot().add("web-1", lacks("db"));
      const record = (controller: string, one: Event) => {
        const [namespace, kind, name] = controller.split("/");
        cluster.events.push({ ...one, involvedObject: { namespace, kind, name, uid: controller } });
      };
      record("shop/ReplicaSet/mail", event("FailedCreate", messages.quota, 2));
      record("shop/ReplicaSet/mail", event("SuccessfulCreate", "Created pod", 1));
      record("shop/ReplicaSet/mail", event("SuccessfulDelete", "Deleted pod", 3));
      record("shop/Job/mail", event("SuccessfulCreate", "Created pod", 5));
      record("shop/Job/mail", event("FailedCreate", messages.quota, 4));
      record("staging/ReplicaSet/mail", event("SuccessfulCreate", "Created pod", 6));
      record("shop/Job/report", event("FailedCreate", messages.quota, 7));
      record("shop/Job/cleanup", event("FailedDelete", "denied", 8));
      expectFindings(
        t,
        cluster,
        "quota.exceeded: shop/Job/report shop/ReplicaSet/mail",
        "config.secretMissing: shop/web-1",
      );
      const [quota] = inspect(t, cluster);
      t.expect(quota?.object, {
        en: "The object of the finding about the quota should be the name of the quota",
        zh: "配额问题的 object 应是配额的名称",
      }).toBe("compute");
      record("shop/Job/report", event("FailedCreate", "denied by a webhook", 9));
      t.expect(
        inspect(t, cluster).find(({ cause }) => cause === "unknown")?.affected[0]?.diagnosis
          .evidence,
        {
          en: "A controller's newest failure matches no pattern. Its evidence should still quote that failure",
          zh: "控制器最近一次失败不符合任何已知模式，证据中仍应引用这条失败消息",
        },
      ).toContain("denied by a webhook");
    },
  );
}
