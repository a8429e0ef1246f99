/** These tests check the next request after each kind of failure, and its exact time. */
import type { Pod, Status, WatchEvent } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { expired, tooManyRequests, unavailable } from "@/labs/world/pod-watch/api-server";
import { pod } from "./frozen-pod";
import { Scripted, type Reply } from "./scripted";
import type { Builder, Context } from "./student";
import { Heard } from "./watching";

const listed: Reply = {};
const added: WatchEvent<Pod> = { type: "ADDED", object: pod("web", 11) };
const failsWith = (object: Status): Reply => ({ events: [added, { type: "ERROR", object }] });

/** Expects the requests that follow the first `skipped` ones. */
async function expectRequests(
  t: Context,
  story: Text,
  replies: readonly Reply[],
  skipped: number,
  expected: readonly string[],
): Promise<void> {
  const it = new Scripted(t, replies);
  await it.sim.advance(10_000);
  const requests = it.requests.slice(skipped);
  const problem = describeBackoffs(requests, expected) ?? {
    en: "The requests that followed, or their timing, are wrong",
    zh: "接下来的请求或其时间不对",
  };
  t.expect(requests, {
    en: `${story.en}. ${problem.en}. (There is no jitter, so backoffs take 800 ms, 1600 ms, and so on)`,
    zh: `${story.zh}。${problem.zh}（这里没有抖动，退避时间依次是 800 ms、1600 ms……）`,
  }).toEqual([...expected]);
}

/** The time after no backoff, after one, after two in a row, and so on. */
const backoffEnds = [0, 800, 2_400, 5_600];

/** Explains a first wrong request that comes a whole number of backoffs too early or too late. */
function describeBackoffs(
  requests: readonly string[],
  expected: readonly string[],
): Text | undefined {
  const index = expected.findIndex((request, i) => request !== requests[i]);
  const sentAt = Number.parseInt(requests[index] ?? "");
  const taken = backoffEnds.indexOf(sentAt);
  const due = backoffEnds.indexOf(Number.parseInt(expected[index] ?? ""));
  if (taken < 0 || due < 0 || taken === due) return undefined;
  return {
    en: `Each failure costs exactly one backoff, which makes ${due} here. But your Reflector sent its request at ${sentAt} ms, which is the time after ${taken} ${taken === 1 ? "backoff" : "backoffs"}`,
    zh: `每次失败恰好退避一次，所以这里应退避 ${due} 次。但你的 Reflector 在 ${sentAt} ms 发出请求，相当于退避了 ${taken} 次`,
  };
}

export function listErrorTests(lab: Builder): void {
  lab.test(
    "reflector.list-errors",
    {
      en: "A list that fails for another reason is retried with the same version",
      zh: "list 因其他原因失败时，用同一个版本重试",
    },
    async (t) => {
      await expectRequests(
        t,
        { en: "The first list is rejected with 503", zh: "首次 list 被 503 拒绝" },
        [{ refusal: unavailable }],
        1,
        ['800 ms: list from "0"'],
      );
      const cases: [Text, Reply[], string][] = [
        [
          {
            en: "the next list gets a 504 that is not about the version",
            zh: "随后的 list 返回与版本无关的 504",
          },
          [{ refusal: { ...unavailable, code: 504, reason: "Timeout" } }],
          'list from "11"',
        ],
        [
          { en: "the next list gets a 429", zh: "随后的 list 返回 429" },
          [{ refusal: tooManyRequests }],
          'list from "11"',
        ],
        [
          {
            en: 'the next list gets a 410, and the list with version "" gets a 503',
            zh: '随后的 list 返回 410，版本为 "" 的 list 又返回 503',
          },
          [{ refusal: expired }, { refusal: unavailable }],
          "list from",
        ],
        [
          {
            en: 'the next list gets a 410, and so does the list with version ""',
            zh: '下一次 list 收到 410，版本为 "" 的 list 也收到 410',
          },
          [{ refusal: expired }, { refusal: expired }],
          "list from",
        ],
      ];
      for (const [story, refusals, request] of cases) {
        const it = new Scripted(t, [listed, failsWith(expired), ...refusals]);
        await it.sim.advance(1_599);
        const before = 2 + refusals.length;
        t.expect(it.requests.slice(before), {
          en: `A watch fails after web@11. At 800 ms, ${story.en}. The Reflector should back off, and send no request in the next 799 ms`,
          zh: `watch 在 web@11 之后失败。800 ms 时，${story.zh}。Reflector 应退避，此后 799 ms 内不应有请求`,
        }).toEqual([]);
        await it.sim.advance(5_000);
        t.expect(it.requests[before] ?? "none", {
          en: `A watch fails after web@11, and ${story.en}. The first request after the backoff is wrong`,
          zh: `watch 在 web@11 之后失败，${story.zh}。退避之后的第一个请求不对`,
        }).toContain(request);
      }
    },
  );
}

export function watchErrorTests(lab: Builder): void {
  lab.test(
    "reflector.watch-errors",
    {
      en: "Every failed watch is followed by a backoff, then a new watch or a relist",
      zh: "watch 每次失败都先退避，再重新 watch 或 list",
    },
    async (t) => {
      const lost = Object.assign(new Error("connection refused"), { name: "ConnectionError" });
      const afterEvent = (code: number): Text => ({
        en: `A watch sends web@11, then an ERROR event with ${code}`,
        zh: `watch 先发来 web@11，再发来状态码为 ${code} 的 ERROR 事件`,
      });
      const refused = (why: string): Text => ({
        en: `After a list at version 10, the watch cannot be opened (${why})`,
        zh: `list 得到版本 10 之后，watch 无法建立（${why}）`,
      });
      for (const [story, reply, request] of [
        [afterEvent(410), failsWith(expired), 'list from "11"'],
        [afterEvent(503), failsWith(unavailable), 'list from "11"'],
        [afterEvent(429), failsWith(tooManyRequests), 'watch from "11"'],
        [refused("410"), { refusal: expired }, 'list from "10"'],
        [refused("503"), { refusal: unavailable }, 'list from "10"'],
        [refused("429"), { refusal: tooManyRequests }, 'watch from "10"'],
        [refused("ConnectionError"), { refusal: lost }, 'watch from "10"'],
      ] as const)
        await expectRequests(t, story, [listed, reply], 2, [`800 ms: ${request}`]);
      await expectRequests(
        t,
        { en: "Three watches in a row are rejected with 429", zh: "连续三个 watch 都被 429 拒绝" },
        [listed, ...Array<Reply>(3).fill({ refusal: tooManyRequests })],
        2,
        [800, 2_400, 5_600].map((ms) => `${ms} ms: watch from "10"`),
      );
      await expectRequests(
        t,
        {
          en: "Two watches in a row are rejected with 503, and each list succeeds",
          zh: "连续两个 watch 都被 503 拒绝，list 每次都成功",
        },
        [listed, { refusal: unavailable }, listed, { refusal: unavailable }],
        4,
        ['2400 ms: list from "10"'],
      );
    },
  );

  lab.test(
    "reflector.short-each",
    {
      en: "Whether a watch ended too soon depends only on its own duration and events",
      zh: "watch 是否过早结束，只看它自己的时长和事件",
    },
    async (t) => {
      await expectRequests(
        t,
        {
          en: "A watch ends after 999 ms without any event",
          zh: "watch 持续 999 ms 后结束，没有任何事件",
        },
        [listed, { lasts: 999 }],
        2,
        ['1799 ms: list from "10"'],
      );
      await expectRequests(
        t,
        {
          en: "A watch ends after 1001 ms without any event",
          zh: "watch 持续 1001 ms 后结束，没有任何事件",
        },
        [listed, { lasts: 1_001 }],
        2,
        ['1001 ms: watch from "10"'],
      );
      await expectRequests(
        t,
        {
          en: "A watch sends web@11 and ends at 2000 ms. The next one ends after 100 ms without any event",
          zh: "一个 watch 发来 web@11，在 2000 ms 时结束。下一个 watch 只持续了 100 ms，没有任何事件",
        },
        [listed, { events: [added], lasts: 2_000 }, { lasts: 100 }],
        3,
        ['2900 ms: list from "11"'],
      );
      await expectRequests(
        t,
        {
          en: "A watch sends only a bookmark at version 12, and ends after 100 ms",
          zh: "watch 只发来一个版本为 12 的 bookmark，100 ms 后结束",
        },
        [listed, { events: [{ type: "BOOKMARK", object: pod("", 12) }], lasts: 100 }],
        2,
        ['100 ms: watch from "12"'],
      );
      await expectRequests(
        t,
        {
          en: "A watch takes 600 ms to open, and ends 600 ms later without any event",
          zh: "watch 用了 600 ms 才建立，又过了 600 ms 结束，其间没有任何事件",
        },
        [listed, { delay: 600, lasts: 600 }],
        2,
        ['1200 ms: watch from "10"'],
      );
    },
  );
}

export function stopTimingTests(lab: Builder): void {
  lab.test(
    "reflector.stop-anywhere",
    {
      en: "Whenever stop is called, run resolves and nothing else happens",
      zh: "无论何时调用 stop，run 都立即结束，此后不再有任何动作",
    },
    async (t) => {
      const cases: [Text, Reply[]][] = [
        [{ en: "before a slow list arrives", zh: "耗时较长的 list 返回之前" }, [{ delay: 200 }]],
        [
          { en: "before a slow list gets a 410", zh: "耗时较长的 list 返回 410 之前" },
          [{ delay: 200, refusal: expired }],
        ],
        [
          {
            en: 'before a slow list with version "" arrives',
            zh: '版本为 ""、耗时较长的 list 返回之前',
          },
          [{ refusal: expired }, { delay: 200 }],
        ],
        [
          { en: "before a slow watch opens", zh: "响应较慢的 watch 建立之前" },
          [listed, { delay: 200, events: [added] }],
        ],
        [
          { en: "before a slow watch is rejected", zh: "响应较慢的 watch 被拒绝之前" },
          [listed, { delay: 200, refusal: tooManyRequests }],
        ],
        [
          { en: "during a watch with no events", zh: "已建立的 watch 还没有收到事件时" },
          [listed, {}],
        ],
        [{ en: "just as an event arrives", zh: "事件恰好到达时" }, [listed, { lastEvent: added }]],
        [
          { en: "during the backoff after a rejected watch", zh: "因 watch 被拒绝而退避期间" },
          [listed, { refusal: tooManyRequests }],
        ],
        [
          {
            en: "during the backoff after an ERROR event with 429",
            zh: "因 ERROR 事件（429）而退避期间",
          },
          [listed, { ...failsWith(tooManyRequests), lasts: 50 }],
        ],
      ];

      for (const [when, replies] of cases) {
        const it = new Scripted(t, replies);
        await it.sim.advance(100);

        const before = it.requests.length;
        const wasOpen = it.openWatches > 0;
        it.store.take();
        it.sim.note("stop");
        it.reflector.stop();
        await it.sim.advance(1);
        const { hasEnded } = it;
        await it.sim.advance(5_000);

        const broken = (en: string, zh: string): Text => ({
          en: `stop() was called ${when.en}. ${en}`,
          zh: `测试调用了 stop()（${when.zh}）。${zh}`,
        });
        t.expect(
          hasEnded,
          broken(
            "run() should resolve immediately. Whether it had resolved 1 ms later",
            "run() 应立即结束。1 ms 后是否已结束",
          ),
        ).toBe(true);
        t.expect(
          it.requests.slice(before),
          broken("There should be no more requests", "此后不应再有请求"),
        ).toEqual([]);
        t.expect(
          it.store.take(),
          broken("Nothing more should reach the store", "此后不应再调用 store"),
        ).toEqual([]);
        if (wasOpen) {
          t.expect(
            it.openWatches,
            broken(
              "The open watch should be stopped. Watches still open",
              "打开的 watch 应被关闭。仍然打开的 watch 数",
            ),
          ).toBe(0);
        }
      }
    },
  );

  lab.test(
    "reflector.stop-late-watch",
    { en: "A watch that opens after stop is stopped too", zh: "stop 之后才建立的 watch 也要停掉" },
    async (t) => {
      const it = new Scripted(t, [listed, { delay: 500 }]);
      await it.sim.advance(100);
      it.reflector.stop();
      await it.sim.advance(1_000);
      t.expect(it.openWatches, {
        en: "stop() was called at 100 ms, while a watch request was in flight. The watch opened at 500 ms, and should have been stopped then. Watches still open",
        zh: "100 ms 时调用了 stop()，当时 watch 请求还没有响应。这个 watch 在 500 ms 建立，应随即停掉。仍然打开的 watch 数",
      }).toBe(0);
    },
  );

  lab.test(
    "reflector.stop-first",
    {
      en: "A Reflector that is stopped before it runs sends no request",
      zh: "运行之前就被停止的 Reflector 不发出任何请求",
    },
    async (t) => {
      const sim = t.sim();
      const requests: string[] = [];
      const request = (verb: string) => () => new Promise<never>(() => requests.push(verb));
      const reflector = new t.student.reflector.Reflector<Pod>({
        listerWatcher: { list: request("list"), watch: request("watch") },
        store: new Heard(),
        clock: sim.clock,
        random: sim.random,
      });
      reflector.stop();
      await sim.drive(() => reflector.run());
      t.expect(requests, {
        en: "stop() was called before run(), so there should be no request",
        zh: "run() 之前就调用了 stop()，不应有任何请求",
      }).toEqual([]);
    },
  );
}
