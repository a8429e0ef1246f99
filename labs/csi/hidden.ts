import { suite } from "@/lib/grader/harness/api";
import { randomLife } from "./behaviours/crash";
import { drawCalls, playCalls } from "./behaviours/random-calls";
import { StorageScene } from "./behaviours/storage-scene";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import { StoragePlay } from "./play";
import * as solution from "./solution";

/** The hidden tests. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group(
    "publish",
    { en: "Stage 5: publishing a volume to a pod", zh: "阶段 5：把卷发布给 Pod" },
    () => {
      lab.test(
        "hidden.any-calls",
        {
          en: "Random sequences of calls succeed and fail where they should",
          zh: "任意顺序的调用，该成功的成功，该失败的失败",
        },
        (t) =>
          t.seeds(4, async (seed) => {
            const sim = t.sim({ seed });
            const calls = drawCalls(sim.random, 60);
            const expected = await playCalls(sim, new StoragePlay(sim, () => solution), calls);
            const scene = new StorageScene(t, { seed });
            t.expect(await playCalls(scene.sim, scene.play, calls), {
              en: "A call returned the wrong code, or left the wrong state behind",
              zh: "某次调用的返回码或调用之后的状态不正确",
            }).toEqual(expected);
          }),
      );
    },
  );

  lab.group(
    "crash",
    { en: "Stage 7: a crash between two calls", zh: "阶段 7：两个调用之间崩溃" },
    () => {
      lab.test(
        "hidden.any-crash",
        {
          en: "Volumes survive more random pod changes and crashes",
          zh: "经历更多随机的 Pod 变化和崩溃，卷依然正常",
        },
        (t) => t.seeds(10, (seed) => randomLife(new StorageScene(t, { seed }), t)),
      );
    },
  );

  hiddenCases(lab);
});
