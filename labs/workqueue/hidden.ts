import { suite } from "@/lib/grader/harness/api";

import { Crew, addTo } from "./behaviours/crew";

import { plain } from "./behaviours/queue";
import { retryScenario } from "./behaviours/retries";
import { Scene } from "./behaviours/scene";
import { limiterSequences } from "./behaviours/sequences/limiters";
import { queueSequences } from "./behaviours/sequences/queue";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";

/** The hidden tests: further seeds and cases. */
export default suite<Modules>((lab) => {
  lab.group("queue", { en: "Stage 3: metrics", zh: "阶段 3：指标" }, () => {
    lab.test(
      "hidden.queue-random",
      {
        en: "The queue follows its rules over other random calls",
        zh: "换一组随机调用，队列仍遵守各条规则",
      },
      (t) => queueSequences(t, { count: 1, length: 12, skip: 100 }, "queue"),
    );

    lab.test(
      "hidden.queue-any-item",
      { en: "Any string can be an item", zh: "任何字符串都可以作为元素" },
      async (t) => {
        const scene = plain(t);
        const items = ["", "7", "0", "false", "shop/cart"];
        scene.add(...items, ...items);
        await scene.expectGets(items, {
          en: "Unusual strings should come out of the queue unchanged and in order",
          zh: "少见的字符串也应按顺序原样取出",
        });
      },
    );

    lab.test(
      "hidden.queue-crew",
      {
        en: "With many workers, no two process the same item at once, and no change is lost",
        zh: "多个 worker：同一元素绝不由两个 worker 同时处理，变化也不会丢失",
      },
      (t) =>
        t.seeds(3, async (seed) => {
          const scene = new Scene(t, (config) => new t.student.queue.Queue<string>(config), {
            seed,
          });
          const crew = new Crew(t, scene, {
            workers: 8,
            work: (_item, { clock, random }) => clock.sleep(random.int(0, 3)),
          });
          for (const handler of ["pods", "nodes"]) {
            scene.sim.spawn(handler, async ({ clock, random }) => {
              for (let i = 0; i < 30; i++) {
                await clock.sleep(random.int(0, 2));
                addTo(scene.queue, crew, random.pick(["a", "b", "c"]));
              }
            });
          }
          await crew.run();
          crew.expectNothingLost();
        }),
    );
  });

  lab.group(
    "delaying",
    { en: "Stage 7: the earlier time wins", zh: "阶段 7：取较早的时间" },
    () => {
      lab.test(
        "hidden.delaying-random",
        {
          en: "Delays follow their rules over other random calls",
          zh: "换一组随机调用，延迟仍遵守各条规则",
        },
        (t) => queueSequences(t, { count: 1, length: 18, skip: 100 }, "delaying"),
      );
    },
  );

  lab.group(
    "rate-limited",
    { en: "Stage 11: the default limiter", zh: "阶段 11：默认限速器" },
    () => {
      lab.test(
        "hidden.limiters-random",
        {
          en: "Each limiter follows its rules over other random calls",
          zh: "换一组随机调用，每个限速器仍遵守各条规则",
        },
        (t) => limiterSequences(t, { count: 1, length: 4, skip: 100 }),
      );

      lab.test(
        "hidden.controller",
        {
          en: "A controller retries failing items with growing delays until they succeed",
          zh: "在控制器中：失败的元素重试间隔越来越长，直到成功",
        },
        (t) => t.seeds(2, (seed) => retryScenario(t, seed)),
      );
    },
  );

  hiddenCases(lab);
});
