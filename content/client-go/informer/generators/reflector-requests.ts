import {
  newInternalError,
  newResourceExpired,
  newTooManyRequestsError,
  type ListerWatcher,
  type Pod,
  type StatusError,
  type WatchEvent,
} from "@reconcile/api";
import { Reflector } from "@/labs/informer/solution/reflector";
import {
  drain,
  generator,
  numbered,
  offerCombinations,
  shuffled,
  type Random,
} from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";
import { ManualClock } from "@/lib/sim/manual-clock";

interface Ending {
  readonly text: Text;
  readonly error?: StatusError;
}

const closed: Ending = { text: { en: "The server closes it normally", zh: "服务端正常关闭" } };
const busy: Ending = {
  text: { en: "Error 429 (busy)", zh: "429 错误（繁忙）" },
  error: newTooManyRequestsError(""),
};
const expired: Ending = {
  text: { en: "Error 410 (expired)", zh: "410 错误（已过期）" },
  error: newResourceExpired(""),
};
const broken: Ending = {
  text: { en: "Error 500 (internal)", zh: "500 错误（内部错误）" },
  error: newInternalError(""),
};

type Request = readonly [verb: string, version: string];

interface ScriptedWatch {
  readonly events: readonly {
    readonly type: "MODIFIED" | "DELETED" | "BOOKMARK";
    readonly version: number;
  }[];
  readonly ending: Ending;
}

/** Returns the first request that the reference sends after this watch has ended. */
async function findNextRequest(
  random: Random,
  start: number,
  { events, ending }: ScriptedWatch,
): Promise<Request> {
  const clock = new ManualClock();
  const requests: Request[] = [];
  const stream = events.map(({ type, version }): WatchEvent<Pod> => ({
    type,
    object: { metadata: { resourceVersion: `${version}` } },
  }));
  if (ending.error) stream.push({ type: "ERROR", object: ending.error.status });
  const listerWatcher: ListerWatcher<Pod> = {
    async list({ resourceVersion }) {
      requests.push(["list", `${resourceVersion}`]);
      return { metadata: { resourceVersion: `${start}` }, items: [] };
    },
    async watch({ resourceVersion }) {
      requests.push(["watch", `${resourceVersion}`]);
      await clock.sleep(60_000);
      return { next: async () => stream.shift(), stop() {} };
    },
  };
  const store = { add() {}, update() {}, delete() {}, replace() {}, resync() {} };

  const reflector = new Reflector({ listerWatcher, store, clock, random });
  void reflector.run();
  await drain();
  // The first two requests are the list and the scripted watch.
  while (requests[2] === undefined) {
    clock.advanceTo(clock.next());
    await drain();
  }
  reflector.stop();
  return requests[2];
}

export default generator({
  title: {
    en: "A Reflector's request after its watch ends",
    zh: "watch 结束后 Reflector 的下一个请求",
  },
  section: "endings",
  async draw(random) {
    const start = 10 * random.int(10, 80);
    const endings = shuffled(random, [closed, busy, expired, broken]).slice(0, 3);
    const watches = endings.map((ending): ScriptedWatch => {
      const types = shuffled(random, ["MODIFIED", "DELETED", "BOOKMARK"] as const).slice(0, 2);
      const events = types.map((type, index) => ({
        type,
        version: start + 20 * index + random.int(1, 19),
      }));
      return { events, ending };
    });

    /** Returns the verb and the version of each request, in one list. */
    async function run(
      misread: (watch: ScriptedWatch) => Partial<ScriptedWatch>,
    ): Promise<string[]> {
      const requests: string[] = [];
      for (const watch of watches)
        requests.push(...(await findNextRequest(random, start, { ...watch, ...misread(watch) })));
      return requests;
    }

    const confusing = (from: Ending, to: Ending) =>
      run(({ ending }) => (ending === from ? { ending: to } : {}));

    const right = await run(() => ({}));
    const choices = offerCombinations(
      random,
      (parts) =>
        watches.map((_, index) => `\`${parts[2 * index]}(${parts[2 * index + 1]})\``).join(", "),
      [
        right,
        {
          en: "After a normal end or a 429, a Reflector watches again, and after another error it lists. Both requests carry the version of the last event, even of a bookmark.",
          zh: "正常结束或收到 429 之后，Reflector 继续 watch；遇到其他错误则重新 list。两种请求都带最后一个事件的版本，`BOOKMARK` 也算。",
        },
      ],
      [
        [
          await run(({ events }) => ({ events: events.filter(({ type }) => type !== "BOOKMARK") })),
          {
            en: "That ignores bookmarks. They change no object, but they advance the last version.",
            zh: "这是忽略了 `BOOKMARK`。它不改变对象，但会推进最后的版本。",
          },
        ],
        [
          await run(() => ({ events: [] })),
          {
            en: "That keeps the version of the list. Every event advances the last version.",
            zh: "这是一直沿用列表的版本。每个事件都会推进最后的版本。",
          },
        ],
        [
          right.map((part, index) => (right[index - 1] === "list" ? "0" : part)),
          {
            en: "Only the first list asks for version 0. Later, a server that lags could take the store back in time.",
            zh: "只有第一次 list 才用版本 0。之后再用，落后的服务端可能让本地缓存倒退。",
          },
        ],
        [
          await confusing(busy, expired),
          {
            en: "That sends a busy server the most expensive request. After a 429, the last version is still good.",
            zh: "这是向繁忙的服务端发出最昂贵的请求。收到 429 时，最后的版本依然有效。",
          },
        ],
        [
          await confusing(closed, expired),
          {
            en: "That lists after a watch that simply ended. The Reflector can resume from its last version.",
            zh: "这是在 watch 正常结束后重新 list。Reflector 可以从最后的版本继续。",
          },
        ],
        [
          await confusing(expired, closed),
          {
            en: "That resumes after a 410. The history since that version is gone, so only a list can catch up.",
            zh: "这是在 410 之后继续 watch。那个版本之后的历史已经没了，只能靠 list 追上。",
          },
        ],
        [
          await confusing(broken, closed),
          {
            en: "That resumes after an unknown error. The Reflector cannot trust its version then, so it lists.",
            zh: "这是在未知错误之后继续 watch。此时 Reflector 无法确定版本是否有效，所以会重新 list。",
          },
        ],
      ],
    );
    if (!choices) return undefined;

    return {
      given: [
        {
          en: `Three Reflectors follow different resources. Each got a list at version ${start}, and has then watched for several minutes.`,
          zh: `三个 Reflector 各自跟踪不同的资源。它们都拿到了版本为 ${start} 的列表，随后 watch 了几分钟。`,
        },
        numbered({
          caption: { en: "Each Reflector's watch", zh: "各个 Reflector 的 watch" },
          columns: [
            { en: "Events, with their versions", zh: "事件及其版本" },
            { en: "How it ends", zh: "如何结束" },
          ],
          rows: watches.map(({ events, ending }) => [
            events.map(({ type, version }) => `${type} ${version}`).join(", "),
            ending.text,
          ]),
        }),
      ],
      prompt: {
        en: "Which request does each of the three send next, and with which `resourceVersion`?",
        zh: "这三个 Reflector 的下一个请求分别是什么，带哪个 `resourceVersion`？",
      },
      ...choices,
    };
  },
});
