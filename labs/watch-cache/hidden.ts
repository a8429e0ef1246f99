import { suite } from "@/lib/grader/harness/api";
import type { Pod } from "@reconcile/api";
import { faultScenario } from "./behaviours/faults";
import { cacheEvent, pod } from "./behaviours/pods";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import { CyclicBuffer } from "./solution/cyclic_buffer";

/** The hidden tests: a random course of events, compared with the reference, and more faults. */
export default suite<Modules>((lab) => {
  lab.group("window", { en: "Stage 1: the window", zh: "阶段 1：窗口" }, () => {
    lab.test(
      "hidden.any-events",
      {
        en: "With random events, the window behaves like the reference solution's",
        zh: "随机事件下，窗口的行为与参考实现一致",
      },
      (t) =>
        t.seeds(4, () => {
          const { random } = t.sim();
          const bounds = {
            lowerBoundCapacity: random.int(4, 9),
            // With these bounds, it never matters how half of an odd capacity is rounded.
            upperBoundCapacity: random.pick([12, 20, 24, 32, 40]),
          };
          const pace = random.pick([100, 2_000, 20_000]);
          let version = 0;
          let at = 0;
          const steps = Array.from({ length: 120 }, (_, i) => {
            version += random.int(1, 4);
            at += random.int(0, i % 40 < 20 ? pace : pace * 10);
            return { version, at, asked: random.int(0, version + 2) };
          });
          const [expected = [], said = []] = [
            CyclicBuffer<Pod>,
            t.student.cyclic_buffer.CyclicBuffer<Pod>,
          ].map((Buffer) => {
            const buffer = new Buffer({ ...bounds });
            // Events of its own for each: a student's code may change what it is handed.
            return steps.map((step) => [
              buffer.push(cacheEvent("MODIFIED", pod("web", step.version), { at: step.at })),
              buffer.capacity,
              buffer.since(step.asked).map(({ resourceVersion }) => resourceVersion),
            ]);
          });
          for (const [i, answers] of said.entries()) {
            t.expect(answers, {
              en: "For random events, the results of push, capacity or since differ from the reference solution's",
              zh: "随机事件下，push、capacity 或 since 的结果与参考实现不一致",
            }).toEqual(expected[i] ?? []);
          }
        }),
    );
  });
  lab.group(
    "breaks",
    { en: "Stage 6: when etcd is unavailable", zh: "阶段 6：连不上 etcd 时" },
    () => {
      lab.test(
        "hidden.faults",
        {
          en: "Under more random faults, clients receive every change exactly once",
          zh: "更多随机故障下，客户端收到的变化仍不重不漏",
        },
        // A visible test runs the first two schedules.
        (t) => faultScenario(t, 1, 2),
      );
    },
  );

  hiddenCases(lab);
});
