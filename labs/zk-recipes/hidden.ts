import { suite } from "@/lib/grader/harness/api";
import { randomPartitions } from "./behaviours/fence";
import { drawCalls, playCalls } from "./behaviours/random-calls";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import * as solution from "./solution";

/** The hidden tests. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group("persistent", { en: "Stage 5: persistent watches", zh: "阶段 5：持久 watch" }, () => {
    lab.test(
      "hidden.any-calls",
      {
        en: "Random calls produce the right results and events",
        zh: "任意顺序的调用，返回值和事件都正确",
      },
      (t) =>
        t.seeds(6, (seed) => {
          const calls = drawCalls(t.sim({ seed }).random, 150);
          const expected = playCalls(solution, calls);
          t.expect(playCalls(t.afresh(), calls), {
            en: "A random sequence of calls should produce the same results and events as the reference solution",
            zh: "随机调用序列的返回值和事件都应与参考实现一致",
          }).toEqual(expected);
        }),
    );
  });

  lab.group("fence", { en: "Stage 8: the fencing token", zh: "阶段 8：fencing token" }, () => {
    lab.test(
      "hidden.any-partition",
      {
        en: "The fence holds under more pauses, crashes and partitions",
        zh: "更多停顿、崩溃和断网：fence 始终有效",
      },
      // A visible test runs the first three schedules.
      (t) => randomPartitions(t, 5, 3),
    );
  });

  hiddenCases(lab);
});
