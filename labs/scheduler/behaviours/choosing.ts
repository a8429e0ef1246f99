import { frozen, requireThis } from "@/labs/world/testing/given";
import { MapCycleState } from "../framework/cycle_state";
import { node, pod, zoneKey, selects } from "@/labs/world/manifests";
import { studentProfile } from "./profile";
import { ProfileRunner } from "./runner";
import { Scene } from "./scene";
import type { Builder } from "./student";

export function selectTests(lab: Builder): void {
  lab.test(
    "choose.best",
    { en: "The node with the highest total is chosen", zh: "选总分最高的节点" },
    (t) => {
      const { random } = t.sim();
      const scores = frozen([
        { name: "a", totalScore: 3 },
        { name: "b", totalScore: 7 },
        { name: "c", totalScore: 5 },
      ]);
      const chosen = new Set(
        Array.from({ length: 40 }, () => t.student.select_host.selectHost(scores, random)),
      );
      t.expect([...chosen], {
        en: "The totals are a: 3, b: 7 and c: 5. selectHost should always choose b. Nodes chosen in 40 calls",
        zh: "总分：a 是 3，b 是 7，c 是 5。selectHost 应当总是选 b。调用 40 次选中过的节点",
      }).toEqual(["b"]);
      t.expect(t.student.select_host.selectHost([{ name: "a", totalScore: 0 }], random), {
        en: "selectHost should choose the only node, even though its total is 0",
        zh: "只有一个节点时，即使总分为 0，selectHost 也应选它",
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
          en: "The totals are a: 90, b: 99 and c: 100. selectHost should choose the highest",
          zh: "总分：a 是 90，b 是 99，c 是 100。selectHost 应选最高的",
        },
      ).toBe("c");
    },
  );

  lab.test(
    "choose.ties",
    {
      en: "Tied nodes are chosen equally often",
      zh: "同分的节点被选中的概率相同",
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
        en: `The nodes are low-1, low-2, a, low-3, b, c and d. The three named "low" have a total of 1, and the others have 9. In 4000 calls, each of the best four should be chosen about 1000 times, but the counts were ${JSON.stringify(counts)}`,
        zh: `节点依次是 low-1、low-2、a、low-3、b、c、d，名字带 low 的各 1 分，其余各 9 分。选 4000 次，四个 9 分的节点应各被选中约 1000 次，实际为 ${JSON.stringify(counts)}`,
      }).toBe(true);
      const zeros = frozen(["a", "b"].map((name) => ({ name, totalScore: 0 })));
      const guarded = requireThis(t, random);
      const chosen = new Set(
        Array.from({ length: 40 }, () => t.student.select_host.selectHost(zeros, guarded)),
      );
      t.expect([...chosen].sort(), {
        en: "Nodes a and b both have a total of 0, so each should be chosen sometimes. Nodes chosen in 40 calls",
        zh: "a 和 b 的总分都是 0，两者都应有机会被选中。调用 40 次选中过的节点",
      }).toEqual(["a", "b"]);
    },
  );
}

export function endToEndTests(lab: Builder): void {
  lab.test(
    "choose.whole",
    {
      en: "End to end: a pod gets the best node, or a message that explains why none fits",
      zh: "完整流程：为 Pod 选出最好的节点，选不出来就说明原因",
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
          en: "The pod must be in db's zone, so only a1 (nearly full) and a2 (PreferNoSchedule taint) are feasible. The taint score has a weight of 3. The chosen node",
          zh: "Pod 必须与 db 同区，所以只有 a1（几乎满了）和 a2（有 PreferNoSchedule 污点）可行。污点得分的权重是 3。选中的节点",
        },
      ).toBe("a1");
      t.expect(
        place("huge", { cpu: "3500m", memory: "1Gi", spec: { nodeSelector: { [zoneKey]: "b" } } }),
        {
          en: "The pod requests 3.5 CPUs and must be in zone b. b1 is too small, gpu is tainted, and the other nodes are in zone a. Scheduling should fail with a message that gives all three reasons",
          zh: "Pod 请求 3.5 个 CPU，并且必须在 b 区。b1 太小，gpu 有污点，其余节点在 a 区。调度应当失败，消息里要列出这三个原因",
        },
      ).toBe(
        "0/4 nodes are available: 1 Insufficient cpu, 1 node(s) had untolerated taint(s), 2 node(s) didn't match Pod's node affinity/selector.",
      );
    },
  );
}
