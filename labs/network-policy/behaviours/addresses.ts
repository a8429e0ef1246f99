import type { Pod } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { frozen } from "@/labs/world/testing/given";
import { inPhase, newPod, terminating } from "../play/fixtures";
import { nameOf } from "../starter/objects";
import { play, survivesChurn } from "./simulated";
import type { Builder, Context } from "./student";

const pod = (name: string, address = "10.0.1.5") => newPod(`shop/${name}`, address, {});

/** Tries both orders, because a cache has none. */
function expectOwners(t: Context, pods: Pod[], expected: string[], situation: Text): void {
  for (const ordered of [pods, [...pods].reverse()]) {
    const order = ordered.map(nameOf).join(", ");
    t.expect(t.student.addresses.addressOwners(frozen(ordered)).map(nameOf).sort(), {
      en: `${situation.en} For the list [${order}], \`addressOwners\` returned the wrong pods.`,
      zh: `${situation.zh}对于列表 [${order}]，\`addressOwners\` 返回的 Pod 不对。`,
    }).toEqual(expected);
  }
}

export function addressesTests(lab: Builder): void {
  lab.test(
    "addresses.reused",
    {
      en: "A new pod doesn't inherit the rights of a finished one",
      zh: "新 Pod 不会继承已结束 Pod 的权限",
    },
    (t) =>
      play(
        t,
        false,
        {
          en: "The pod migration (app=api) has finished, and the pod blog got its address.",
          zh: "Pod migration（app=api）已经结束，Pod blog 拿到了它的地址。",
        },
        [
          (cluster) => cluster.start("db", "db", "10.0.1.1"),
          (cluster) => cluster.start("migration", "api", "10.0.2.1"),
          (cluster) => cluster.end("migration", "Succeeded"),
          (cluster) => cluster.start("blog", "web", "10.0.2.1"),
        ],
      ),
  );

  lab.test(
    "addresses.phases",
    {
      en: "A pod has its address from its setup until it ends",
      zh: "Pod 从网络就绪起持有地址，直到结束",
    },
    (t) => {
      const phases = ["Pending", "Running", "Succeeded", "Failed", "Unknown"] as const;
      const pods = phases.map((phase, i) =>
        inPhase(pod(phase.toLowerCase(), `10.0.1.${i + 1}`), phase),
      );
      const waiting: Pod = { ...pod("waiting"), status: { phase: "Pending" } };
      expectOwners(t, [...pods, waiting], ["pending", "running", "unknown"], {
        en: "Five pods are named after their phases, and have different addresses. The pod waiting has none yet.",
        zh: "有五个 Pod 以各自的 phase 命名，地址互不相同。Pod waiting 还没有地址。",
      });
    },
  );

  lab.test(
    "addresses.host-network",
    { en: "A pod on the host's network owns no address", zh: "使用主机网络的 Pod 不拥有地址" },
    (t) => {
      const withHostNetwork = (one: Pod, hostNetwork: boolean): Pod => ({
        ...one,
        spec: { ...one.spec!, hostNetwork },
      });
      const pods = [
        withHostNetwork(pod("agent", "192.168.1.1"), true),
        withHostNetwork(pod("web"), false),
      ];
      expectOwners(t, pods, ["web"], {
        en: "agent has `hostNetwork: true`, and web has `hostNetwork: false`.",
        zh: "agent 设置了 `hostNetwork: true`，web 设置了 `hostNetwork: false`。",
      });
    },
  );

  lab.test(
    "addresses.terminating",
    { en: "A terminating pod keeps its rules", zh: "正在终止的 Pod 仍然保有自己的规则" },
    (t) => {
      const story = {
        en: "db and api are terminating, but their containers still run.",
        zh: "db 和 api 正在终止，但它们的容器还在运行。",
      };
      play(t, false, story, [
        (cluster) => cluster.start("db", "db", "10.0.1.1"),
        (cluster) => cluster.start("api", "api", "10.0.2.1"),
        (cluster) => cluster.start("blog", "web", "10.0.2.2"),
        (cluster) => cluster.terminate("api"),
        (cluster) => cluster.terminate("db"),
      ]);
    },
  );

  lab.test(
    "addresses.two-claims",
    {
      en: "Of two pods with one address, only one owns it",
      zh: "两个 Pod 报告同一个地址时，只有一个是主人",
    },
    (t) => {
      const old = terminating(pod("old"));
      const next = inPhase(newPod("pay/next", "10.0.1.5", {}), "Pending");
      expectOwners(t, [old, pod("other", "10.0.1.50"), next], ["next", "other"], {
        en: "old is terminating. next is starting in another namespace, with the same address. other has another address.",
        zh: "old 正在终止。另一个命名空间里的 next 正在启动，地址与 old 相同。other 的地址与它们不同。",
      });
      expectOwners(t, [old, inPhase(pod("done"), "Succeeded")], ["old"], {
        en: "done finished long ago. old got its address, and is now terminating.",
        zh: "done 早已结束。old 后来拿到了它的地址，现在正在终止。",
      });
      const { addressOwners } = t.student.addresses;
      t.expect(addressOwners(frozen([old, terminating(pod("older"))])).length, {
        en: "Two terminating pods have the same address. `addressOwners` returned the wrong number of pods.",
        zh: "两个正在终止的 Pod 地址相同。`addressOwners` 返回的 Pod 数量不对。",
      }).toBe(1);
      t.expect(addressOwners(frozen([pod("one"), pod("two")])).length, {
        en: "Two running pods show the same address. `addressOwners` returned the wrong number of pods.",
        zh: "两个运行中的 Pod 显示同一个地址。`addressOwners` 返回的 Pod 数量不对。",
      }).toBe(1);
    },
  );

  lab.test(
    "addresses.random",
    {
      en: "The rules follow the pods as addresses are reused",
      zh: "地址不断被重复使用，规则始终跟着 Pod 走",
    },
    (t) => t.seeds(2, (seed) => survivesChurn(t, seed, false)),
  );
}
