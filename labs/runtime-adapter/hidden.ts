import { suite } from "@/lib/grader/harness/api";
import { CriRuntime } from "@/labs/world/runtime/cri-runtime";
import { NodeScene, registry } from "./behaviours/node-scene";
import { drawCalls, play } from "./behaviours/random-calls";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";

/** The hidden tests. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group(
    "endings",
    { en: "Stage 3: errors, stopping and removing", zh: "阶段 3：错误、停止与删除" },
    () => {
      lab.test(
        "hidden.any-calls",
        {
          en: "The adapter behaves like a CRI runtime on random calls",
          zh: "任意顺序的调用，结果都与 CRI 运行时一致",
        },
        (t) =>
          t.seeds(4, async (seed) => {
            const sim = t.sim({ seed });
            const calls = drawCalls(sim.random, 40);
            const runtime = new CriRuntime(sim.clock, registry);
            const expected = await sim.drive(async () => {
              await runtime.pullImage({ image: "web:1" });
              return play(runtime, calls);
            });
            const scene = new NodeScene(t, "shim", { images: ["web:1"], seed });
            const actual = await scene.call("random calls", (cri) => play(cri, calls));
            t.expect(actual, {
              en: "A random sequence of calls should give the same results as on a native CRI runtime",
              zh: "随机调用序列的结果应与原生的 CRI 运行时一致",
            }).toEqual(expected);
          }),
      );
    },
  );

  hiddenCases(lab);
});
