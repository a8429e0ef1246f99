import { frozen } from "@/labs/world/testing/given";
import { chart } from "./scene";
import type { Builder, Context } from "./student";

/** Feeds in one recommendation a minute. The windows are in minutes. */
export function expectSeries(
  t: Context,
  up: number,
  down: number,
  recommended: number[],
  expected: number[],
) {
  const history = recommended.map((replicas, i) => ({ replicas, time: i * 60_000 }));
  const windows = frozen({ up: up * 60_000, down: down * 60_000 });
  let replicas = recommended[0]!;
  const samples = history.map(({ replicas: needed, time }, i) => {
    replicas = t.student.stabilization.stabilize(
      replicas,
      needed,
      frozen(history.slice(0, i)),
      windows,
      time,
    );
    return { time, needed, replicas, overloaded: false };
  });
  t.expect(chart(t, samples), {
    en: `The recommendations are ${recommended.join(", ")}, one per minute. The scale-up window is ${up} min and the scale-down window is ${down} min. Replicas after each round`,
    zh: `每分钟一个推荐值，依次为 ${recommended.join("、")}。扩容窗口 ${up} 分钟，缩容窗口 ${down} 分钟。各轮之后的副本数`,
  }).toEqual(expected);
}

export function stabilizeTests(lab: Builder): void {
  lab.test(
    "stabilize.highest",
    { en: "The highest recommendation inside the window wins", zh: "取窗口内最高的推荐值" },
    (t) => {
      const history = frozen([
        { replicas: 9, time: 0 },
        { replicas: 6, time: 60_000 },
      ]);
      for (const [seconds, desired, expected] of [
        [299, 2, 9],
        [300, 2, 6],
        [300, 7, 7],
        [400, 2, 2],
      ] as const) {
        t.expect(
          t.student.stabilization.highestRecommendation(desired, history, 300_000, seconds * 1000),
          {
            en: `The recommendations were 9 at 0 s and 6 at 60 s. It's now ${seconds} s, desired is ${desired}, and the window is 300 s. Result of highestRecommendation`,
            zh: `0 s 时推荐 9，60 s 时推荐 6。现在是 ${seconds} s，desired 为 ${desired}，窗口 300 s。highestRecommendation 的结果`,
          },
        ).toBe(expected);
      }
    },
  );

  lab.test(
    "stabilize.down",
    {
      en: "Replicas rise at once and fall when the peak leaves the window",
      zh: "扩容立即生效，峰值移出窗口后才缩容",
    },
    (t) => {
      expectSeries(t, 0, 3, [2, 8, 5, 2, 2, 2], [2, 8, 8, 8, 5, 2]);
    },
  );

  lab.test(
    "stabilize.up",
    { en: "A scale-up window ignores a short spike", zh: "扩容窗口会滤掉短暂的尖峰" },
    (t) => {
      expectSeries(t, 2, 0, [2, 9, 2, 6, 8, 8], [2, 2, 2, 2, 6, 8]);
    },
  );

  lab.test(
    "stabilize.both",
    {
      en: "A spike that was ignored doesn't cause a scale-up later",
      zh: "被滤掉的尖峰不会在事后引发扩容",
    },
    (t) => {
      expectSeries(t, 2, 3, [4, 9, 3, 3, 3], [4, 4, 4, 4, 3]);
    },
  );

  lab.test(
    "stabilize.whole-window",
    {
      en: "Every recommendation in a window counts, including 0",
      zh: "窗口内的每个推荐值都算数，包括 0",
    },
    (t) => {
      expectSeries(t, 0, 5, [2, 9, 10, 3, 2], [2, 9, 10, 10, 10]);
      expectSeries(t, 5, 0, [12, 10, 2, 9, 12], [12, 10, 2, 2, 2]);
      expectSeries(t, 3, 0, [0, 4, 10, 9, 12], [0, 0, 0, 4, 9]);
      expectSeries(t, 0, 2, [3, 0, 0, 0], [3, 3, 0, 0]);
      expectSeries(t, 3, 1, [6, 6, 2, 8, 8, 8], [6, 6, 2, 2, 2, 8]);
    },
  );
}
