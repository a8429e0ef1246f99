import type { Clock, Pod, Storage, Watch, WatchEvent } from "@reconcile/api";
import { newResourceExpired } from "@reconcile/api";
import { finiteWatch } from "@/labs/world/testing/fakes";
import { frozen } from "@/labs/world/testing/given";
import { MemoryStorage } from "./bench";
import { pod, pods, prefix, versionOf } from "./pods";
import type { Builder, Context } from "./student";

/** So often at most is a storage asked before it falls silent: a loop without a pause would never end. */
const most = 60;

/** A storage whose answers come at once, in the same moment of virtual time. */
class QuickStorage extends MemoryStorage {
  lists = 0;
  watches = 0;
  readonly #events: WatchEvent<Pod>[];
  readonly #refuses: boolean;

  /** @param refuses whether every watch is refused as Expired; otherwise the first brings the events, and all others end at once */
  constructor(events: readonly WatchEvent<Pod>[], refuses = false) {
    super(() => 0);
    this.#events = [...events];
    this.#refuses = refuses;
  }

  override async getList(): ReturnType<Storage<Pod>["getList"]> {
    // Only the first list is answered where nothing else can help.
    if (++this.lists > (this.#refuses ? 1 : most)) return new Promise(() => {});
    return { metadata: { resourceVersion: "1" }, items: [] };
  }

  override async watch(): Promise<Watch<Pod>> {
    if (++this.watches > most) return new Promise(() => {});
    if (this.#refuses) throw newResourceExpired("too old resource version: 1 (9)");
    return finiteWatch(this.#events);
  }
}

/** A cacher in a process of its own, on such a storage. */
function hosted(t: Context, storage: QuickStorage) {
  const sim = t.sim();
  const { cacher } = sim.spawn("apiserver", ({ clock }: { readonly clock: Clock }) => ({
    start() {},
    cacher: new t.student.cacher.Cacher<Pod>(storage, {
      clock,
      resourcePrefix: prefix,
      groupResource: pods,
      chanSize: 100,
    }),
  })).component!;
  cacher.run().catch((error: unknown) => sim.reportUnhandled(error));
  return { sim, cacher };
}

/** The versions that a watch brings, as they come. */
function versionsOf(watch: Watch<Pod>): number[] {
  const versions: number[] = [];
  const read = async (): Promise<void> => {
    for (
      let event = await watch.next();
      event !== undefined && event.type !== "ERROR";
      event = await watch.next()
    )
      versions.push(versionOf(event.object));
  };
  read().catch(() => {});
  return versions;
}

/** What is missing between the first of these versions and the last that there is: `@5, then @7`. */
function gapIn([first = 0, ...rest]: readonly number[], last: number): string | undefined {
  let before = first;
  for (const version of rest) {
    if (version !== before + 1) return `@${before}, then @${version}`;
    before = version;
  }
  return before === last ? undefined : `@${before}, then nothing`;
}

/** Stage 5: no event may come between what a watcher is given first and what it is sent then. */
export function momentTests(lab: Builder): void {
  lab.test(
    "watch.one-moment",
    {
      en: "No event is lost between a watch's initial state and its first change",
      zh: "watch 的初始状态与第一个变化之间不丢事件",
    },
    async (t) => {
      const changes = Array.from({ length: 12 }, (_, i): WatchEvent<Pod> => ({
        type: i === 0 ? "ADDED" : "MODIFIED",
        object: pod("web", 2 + i),
      }));
      const { sim, cacher } = hosted(t, new QuickStorage(changes));
      const opened: number[][] = [];
      // A promise's step after the other: somewhere among these moments events come in. Before the cache is filled, watches are refused.
      for (let step = 0; step < 80; step++) {
        cacher.watch(prefix, frozen({ resourceVersion: "0" })).then(
          (watch) => {
            opened.push(versionsOf(watch));
          },
          () => {},
        );
        await Promise.resolve();
      }
      await sim.advance(100);
      t.expect(opened.length > 0, {
        en: 'Once the cache is filled, a watch with version "0" should open. Whether any did',
        zh: '缓存填满之后，版本为 "0" 的 watch 应能打开。是否打开过',
      }).toBe(true);
      const gaps = opened.map((versions) => gapIn(versions, 13)).filter((gap) => gap !== undefined);
      t.expect([...new Set(gaps)], {
        en: 'While etcd sends versions 2 to 13 of web back to back, watches with version "0" are opened at every possible moment. None should miss an event, so do not await between reading the state and adding the watcher. Missed events',
        zh: 'etcd 连续送来 web 的版本 2 到 13，测试在其间每个可能的时刻都打开一个版本为 "0" 的 watch。它们都不应漏掉事件，所以读取状态和加入 watcher 之间不能有 await。漏掉的事件',
      }).toEqual([]);
    },
  );
}

/** Stage 6: no hurry, and no answers of old. */
export function retryTests(lab: Builder): void {
  lab.test(
    "break.pause",
    {
      en: "The cacher waits for retryPeriod between attempts",
      zh: "每次重试之前等待 retryPeriod",
    },
    async (t) => {
      const ended = new QuickStorage([]);
      await hosted(t, ended).sim.advance(10_000);
      const opened =
        ended.watches < 6
          ? `only ${ended.watches} times`
          : ended.watches > 14
            ? `${ended.watches} times or more`
            : "about ten times";
      t.expect(opened, {
        en: "etcd ends every watch immediately. The cacher should retry once a second, so about ten times in 10 s",
        zh: "watch 一打开就被 etcd 结束。Cacher 应每秒重试一次，10 秒内约十次",
      }).toBe("about ten times");
    },
  );

  lab.test(
    "break.not-ready",
    {
      en: "After an Expired error, the cache serves nothing until it has relisted",
      zh: "watch 过期之后，缓存要重新 list 完成才能响应",
    },
    async (t) => {
      const storage = new QuickStorage([], true);
      const { sim, cacher } = hosted(t, storage);
      await sim.advance(5_000);
      let answer = "no answer";
      cacher.getList(prefix, frozen({ resourceVersion: "0" })).then(
        () => {
          answer = "a list";
        },
        (error: { status?: { reason?: string } }) => {
          answer = error.status?.reason ?? String(error);
        },
      );
      await sim.advance(100);
      t.expect(
        { response: answer, listCalls: storage.lists },
        {
          en: 'The etcd watch ended with Expired, and the relist never finishes. The cacher should have started that second list, and a list with version "0" should get a 429',
          zh: '对 etcd 的 watch 因 Expired 结束，重新 list 又一直没有返回。Cacher 应已发起第二次 list，此时版本为 "0" 的 list 应得到 429',
        },
      ).toEqual({ response: "TooManyRequests", listCalls: 2 });
    },
  );
}
