import { suite } from "@/lib/grader/harness/api";
import { randomRun } from "./behaviours/binding";
import { pod, Scene } from "./behaviours/scene";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";

export default suite<Modules>((lab) => {
  lab.group("binding", { en: "Stage 8: when a binding fails", zh: "阶段 8：绑定失败时" }, () => {
    lab.test(
      "more.random",
      {
        en: "Longer runs: no node is ever overcommitted, and no pod is lost",
        zh: "更长的随机场景下，节点不超额分配，Pod 不丢失",
      },
      (t) => t.seeds(6, (seed) => randomRun(t, seed, 50)),
    );
  });

  lab.group(
    "backoff",
    { en: "Stage 2: back off after a failure", zh: "阶段 2：失败之后退避" },
    () => {
      lab.test(
        "more.backoff",
        {
          en: "Each pod leaves backoffQ after its backoff ends, and by the next flush at the latest",
          zh: "每个 Pod 在退避结束之后才离开 backoffQ，且不晚于下一次检查",
        },
        (t) =>
          t.seeds(3, async () => {
            const backoff = 5_000;
            const scene = new Scene(t, { podInitialBackoff: backoff });
            const ends = new Map<string, number>();
            for (const name of ["mail", "cron", "dns", "ledger", "wiki"]) {
              await scene.pass(scene.sim.random.int(1, 900));
              scene.add(pod(name));
              await scene.tryInVain(t, name);
              ends.set(name, scene.sim.now + backoff);
            }
            while (scene.sim.now < 11_000) {
              await scene.pass(500);
              const { now } = scene.sim;
              for (const [name, end] of ends) {
                const place = t.expect(scene.places[name], {
                  en: `The backoff of ${name} ends at ${end} ms. Its queue at ${now} ms`,
                  zh: `${name} 的退避在 ${end} ms 结束。${now} ms 时它所在的队列`,
                });
                if (now < end) place.toBe("backoffQ");
                if (now > end + 1_000) place.toBe("activeQ");
              }
            }
          }),
      );
    },
  );

  hiddenCases(lab);
});
