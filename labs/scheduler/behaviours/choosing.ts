import { MapCycleState } from "../framework/cycle_state";
import { node, pod, zoneKey, selects } from "@/labs/world/manifests";
import { studentProfile } from "./profile";
import { ProfileRunner } from "./runner";
import { Scene } from "./scene";
import type { Builder } from "./student";

export function choosingTests(lab: Builder): void {
  lab.test(
    "choose.best",
    { en: "The node with the highest total is chosen", zh: "选总分最高的节点" },
    (t) => {
      const { random } = t.sim();
      const scores = [
        { name: "a", totalScore: 3 },
        { name: "b", totalScore: 7 },
        { name: "c", totalScore: 5 },
      ];
      const chosen = new Set(
        Array.from({ length: 40 }, () => t.student.select_host.selectHost(scores, random)),
      );
      t.expect([...chosen], {
        en: "a has 3, b has 7, c has 5. The nodes chosen in 40 draws",
        zh: "总分：a 是 3，b 是 7，c 是 5。40 次选中的节点",
      }).toEqual(["b"]);
      t.expect(t.student.select_host.selectHost([{ name: "a", totalScore: 0 }], random), {
        en: "The node chosen from a list of only one, whose total is 0",
        zh: "只有一个节点，总分为 0：选中的节点",
      }).toBe("a");
      t.expect(
        t.student.select_host.selectHost(
          [
            { name: "a", totalScore: 90 },
            { name: "b", totalScore: 99 },
            { name: "c", totalScore: 100 },
          ],
          random,
        ),
        {
          en: "a has 90, b has 99, c has 100. The chosen node",
          zh: "总分：a 是 90，b 是 99，c 是 100。选中的节点",
        },
      ).toBe("c");
    },
  );

  lab.test(
    "choose.ties",
    {
      en: "If several nodes are equal, each is chosen equally often",
      zh: "分数相同时由随机决定，机会均等",
    },
    (t) => {
      const { random } = t.sim();
      const scores = ["low-1", "low-2", "a", "low-3", "b", "c", "d"].map((name) => ({
        name,
        totalScore: name.startsWith("low") ? 1 : 9,
      }));
      const counts: Record<string, number> = {};
      for (let i = 0; i < 4000; i++) {
        const host = t.student.select_host.selectHost(scores, random);
        counts[host] = (counts[host] ?? 0) + 1;
      }
      const fair = ["a", "b", "c", "d"].every((name) => Math.abs((counts[name] ?? 0) - 1000) < 150);
      t.expect(fair && Object.keys(counts).length === 4, {
        en: `Whether each of the best nodes was chosen about 1000 times out of 4000. The nodes are low-1, low-2, a, low-3, b, c, d. The low ones have a total of 1, the others 9. The choices were ${JSON.stringify(counts)}`,
        zh: `依次是 low-1、low-2、a、low-3、b、c、d：名字带 low 的各 1 分，其余各 9 分。选 4000 次，四个 9 分的节点是否各出现 1000 次左右；实际：${JSON.stringify(counts)}`,
      }).toBe(true);
      const zeros = ["a", "b"].map((name) => ({ name, totalScore: 0 }));
      const chosen = new Set(
        Array.from({ length: 40 }, () => t.student.select_host.selectHost(zeros, random)),
      );
      t.expect([...chosen].sort(), {
        en: "a and b both have a total of 0. The nodes chosen in 40 draws",
        zh: "a 和 b 的总分都是 0。40 次里选中过的节点",
      }).toEqual(["a", "b"]);
    },
  );

  lab.test(
    "choose.whole",
    {
      en: "All together: a pod goes to the best node, or learns why it fits nowhere",
      zh: "合在一起：Pod 去最好的节点；去不了就说明原因",
    },
    (t) => {
      const scene = new Scene(
        t,
        [
          node("a1", { zone: "a" }),
          node("a2", { zone: "a", taints: ["age=7:PreferNoSchedule"] }),
          node("b1", { zone: "b", cpu: "2" }),
          node("gpu", { zone: "b", taints: ["dedicated=gpu:NoSchedule"] }),
        ],
        [
          pod("db", { cpu: "3", memory: "4Gi", on: "a1", labels: { app: "db" } }),
          pod("cache", { cpu: "1", memory: "1Gi", on: "b1", labels: { app: "cache" } }),
        ],
      );
      const profile = studentProfile(t, scene.snapshot);
      const algorithm = new t.student.schedule_one.ScheduleAlgorithm(
        new ProfileRunner(profile, scene.snapshot, t.student.run_score.runScorePlugins),
        { random: scene.sim.random },
      );
      const place = (name: string, form: Parameters<typeof pod>[1]) => {
        const next = pod(name, form);
        scene.table(profile, next);
        try {
          return algorithm.schedulePod(new MapCycleState(), next, scene.snapshot).suggestedHost;
        } catch (error) {
          return error instanceof Error ? error.message : String(error);
        }
      };
      t.expect(place("web", { cpu: "500m", memory: "1Gi", labels: { app: "web" } }), {
        en: "a1 is nearly full, a2 has a PreferNoSchedule taint, b1 is half empty, and gpu has a taint that the pod does not tolerate. The chosen node",
        zh: "a1 几乎满了，a2 有 PreferNoSchedule 污点，b1 空着一半，gpu 有 Pod 不能容忍的污点。选中的节点",
      }).toBe("b1");
      t.expect(
        place("near-db", {
          cpu: "500m",
          memory: "1Gi",
          spec: {
            affinity: {
              podAffinity: {
                requiredDuringSchedulingIgnoredDuringExecution: [
                  { topologyKey: zoneKey, ...selects("app=db") },
                ],
              },
            },
          },
        }),
        {
          en: "The same, but the pod has to be in db's zone, so only a1 and a2 remain. Taints count three times. The chosen node",
          zh: "同样的 Pod，但要与 db 同区：a1 或 a2，而污点的权重是 3。选中的节点",
        },
      ).toBe("a1");
      t.expect(
        place("huge", { cpu: "3500m", memory: "1Gi", spec: { nodeSelector: { [zoneKey]: "b" } } }),
        {
          en: "The pod requests 3.5 CPUs and has to be in zone b. b1 is too small, gpu has its taint, and the others are in zone a. The result",
          zh: "Pod 请求 3.5 个 CPU，并且要在 b 区：b1 太小，gpu 有污点，其余节点在 a 区。结果",
        },
      ).toBe(
        "0/4 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s), 2 node(s) didn't match Pod's node affinity/selector.",
      );
    },
  );
}
