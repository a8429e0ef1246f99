import { suite } from "@/lib/grader/harness/api";
import type { Code, FrameworkPlugin } from "@reconcile/api";
import type { Modules } from "./behaviours/student";
import { pod, SchedulerScene } from "./behaviours/scene";
import { hiddenCases } from "./hidden-cases";

export default suite<Modules>((lab) => {
  lab.group("failures", { en: "Stage 4: when something fails", zh: "阶段 4：出错时" }, () => {
    lab.test(
      "more.balance",
      {
        en: "With random plugin results, every reservation is bound or rolled back, and no pod is lost",
        zh: "插件随机返回各种结果时，预留的资源要么绑定，要么撤销，Pod 不丢失",
      },
      (t) =>
        t.seeds(8, async (seed) => {
          const { random } = t.sim({ seed });
          const reserved = new Map<string, number>();
          const bound = new Set<string>();
          const tried = new Set<string>();

          const say = (...codes: (Code | undefined)[]) => {
            const code = random.pick(codes);
            return code === undefined ? undefined : { code, reasons: ["chance"] };
          };

          const chance = (name: string): FrameworkPlugin => ({
            name,
            filter: (_state, one) => {
              tried.add(one.metadata?.name ?? "");
              return say(undefined, undefined, undefined, "Unschedulable");
            },
            reserve: (_state, one) => {
              reserved.set(`${name} ${one.metadata?.name ?? ""}`, 1);
              return say(undefined, undefined, undefined, "Unschedulable");
            },
            unreserve: (_state, one) => {
              reserved.delete(`${name} ${one.metadata?.name ?? ""}`);
            },
            permit: () => {
              const status = say(undefined, undefined, "Wait", "Unschedulable");
              return status === undefined ? undefined : { status, timeout: random.int(10, 2_000) };
            },
            preBind: () => Promise.resolve(say(undefined, undefined, undefined, "Error")),
          });

          const scene = new SchedulerScene(t, [
            chance("A"),
            chance("B"),
            {
              name: "Binder",
              bind: (_state, one) => {
                const status = say(undefined, "Error");
                if (status === undefined) bound.add(one.metadata?.name ?? "");
                return Promise.resolve(status);
              },
            },
          ]);

          const names = Array.from({ length: 12 }, (_, i) => `p${i}`);
          for (const name of names) {
            scene.create(pod(name));
            await scene.pass(random.int(0, 500));
          }
          await scene.pass(5_000);

          t.expect([...tried].sort(), {
            en: "The scheduler should have tried every pod",
            zh: "调度器应尝试过每一个 Pod",
          }).toEqual([...names].sort());

          const placed = Object.values(scene.onNodes).flat().sort();
          const waiting = Object.keys(scene.places);
          t.expect(placed, {
            en: "At the end, the cache should list only bound pods on its nodes",
            zh: "最后，只有绑定成功的 Pod 应计入节点",
          }).toEqual([...bound].sort());
          t.expect([...waiting, ...placed].sort(), {
            en: "Every pod should be either in the queue or on a node",
            zh: "每个 Pod 应当要么在队列里，要么在节点上",
          }).toEqual([...names].sort());
          t.expect(
            [...reserved.keys()].filter((key) => !bound.has(key.split(" ")[1] ?? "")),
            {
              en: "Nothing should stay reserved for a pod that wasn't bound",
              zh: "不应继续为未绑定的 Pod 预留资源",
            },
          ).toEqual([]);
        }),
    );
  });

  hiddenCases(lab);
});
