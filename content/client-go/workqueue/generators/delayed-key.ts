import { DelayingQueue } from "@/labs/workqueue/solution/delaying";
import { generator, listed, offerCombinations } from "@/lib/contract/generator";
import { ManualClock } from "@/lib/sim/manual-clock";

/** A call of `addAfter`, with its times in seconds. */
interface Call {
  readonly at: number;
  readonly due: number;
}

/** Returns the seconds at which the reference hands out the key. */
async function runQueue(calls: readonly Call[]): Promise<number[]> {
  const clock = new ManualClock();
  const queue = new DelayingQueue<string>({ clock });
  const times: number[] = [];
  for (const { at, due } of calls)
    clock.setTimer(at * 1000, () => queue.addAfter("web", (due - at) * 1000));

  while (clock.next() < Infinity) {
    clock.advanceTo(clock.next());
    if (queue.len() === 0) continue;
    await queue.get();
    queue.done("web");
    times.push(clock.now() / 1000);
  }
  return times;
}

/** Returns the times of a queue that uses `merge` for a key that is already waiting. */
function mergeWith(
  calls: readonly Call[],
  merge: (waiting: number, next: number) => number,
): number[] {
  const times: number[] = [];
  for (const { at, due } of calls) {
    const waiting = times.at(-1) ?? 0;
    if (waiting > at) times[times.length - 1] = merge(waiting, due);
    else times.push(due);
  }
  return times;
}

export default generator({
  title: { en: "When a delayed key is handed out", zh: "延迟入队的 key 何时被取出" },
  section: "delaying",
  async draw(random) {
    const calls = [0, 10, 20, 30, 40].map((start): Call => {
      const at = start + random.int(1, 9);
      return { at, due: at + random.int(3, 30) };
    });
    const moments = calls.flatMap(({ at, due }) => [at, due]);
    if (new Set(moments).size < moments.length) return undefined;

    const dueTimes = calls.map(({ due }) => due).sort((a, b) => a - b);
    const toParts = (times: readonly number[]) => dueTimes.map((due) => times.includes(due));
    const choices = offerCombinations<boolean>(
      random,
      (parts) => listed(dueTimes.filter((_, index) => parts[index]).map((time) => `${time} s`)),
      [
        toParts(await runQueue(calls)),
        {
          en: "A waiting key has one due time, and the earlier one wins. Once the key has been handed out, the next call starts a new wait.",
          zh: "等待中的 key 只有一个到期时间，以较早的为准。key 被取出之后，下一次调用才开始新的等待。",
        },
      ],
      [
        [
          toParts(mergeWith(calls, (_, next) => next)),
          {
            en: "That lets each call replace the due time. A call cannot postpone a waiting key.",
            zh: "这是让每次调用都覆盖到期时间。其实后来的调用不能推迟等待中的 key。",
          },
        ],
        [
          toParts(mergeWith(calls, (waiting) => waiting)),
          {
            en: "That ignores calls while the key waits. A call with an earlier due time moves it up.",
            zh: "这是忽略了 key 等待期间的调用。新的到期时间如果更早，key 就会提前。",
          },
        ],
        [
          toParts(mergeWith(calls, Math.max)),
          {
            en: "That keeps the later due time, so retries could postpone the key forever.",
            zh: "这是保留了较晚的到期时间。那样的话，不断的重试能把 key 无限推迟。",
          },
        ],
        [
          toParts(dueTimes),
          {
            en: "That gives each call its own timer. The heap holds a key only once.",
            zh: "这是给每次调用各设一个定时器。同一个 key 在堆里只有一份。",
          },
        ],
      ],
    );
    if (!choices) return undefined;

    return {
      given: [
        {
          en: "A work queue is empty. Its worker takes a key as soon as it can, and calls `done` at once.",
          zh: "一个工作队列起初是空的。只要有 key 可取，worker 就会取走，并立即调用 `done`。",
        },
        {
          caption: { en: "All calls that add a key", zh: "所有添加 key 的调用" },
          columns: [
            { en: "Time", zh: "时刻" },
            { en: "Call", zh: "调用" },
          ],
          rows: calls.map(({ at, due }) => [`${at} s`, `\`addAfter(web, ${due - at} s)\``]),
        },
      ],
      prompt: {
        en: "At which times does the worker get `web`?",
        zh: "worker 在哪些时刻拿到 `web`？",
      },
      ...choices,
    };
  },
});
