import { expired, tooManyRequests, unavailable } from "@/labs/world/pod-watch/api-server";
import { pod } from "@/labs/world/pod-watch/pods";
import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { fixedRandom } from "@/labs/world/testing/fakes";
import { Scripted, type Reply } from "./behaviours/scripted";
import { rounding } from "./behaviours/sequences/backoff";
import type { Builder, Context } from "./behaviours/student";

/** The requests that a Reflector sends when it gets these replies, without their times. */
async function requestsFor(t: Context, replies: readonly Reply[]): Promise<string[]> {
  const it = new Scripted(t, replies);
  await it.sim.advance(20_000);
  return it.requests.map((request) => request.split(": ")[1]!);
}

/** The visible rules of the Reflector's stages, with other names and numbers. */
export function hiddenReflectorCases(lab: Builder): void {
  hiddenCase(
    lab,
    "list-watch",
    {
      en: "The Reflector watches from the version of another list",
      zh: "换一份 list，Reflector 同样从它的版本开始 watch",
    },
    async (t, same) => {
      const it = new Scripted(t, [{ version: "730", items: [pod("cart", 71)] }]);
      await it.sim.advance(10);
      same(it.store.take(), ["replace [cart@71] at 730"]);
      same(it.requests, ['0 ms: list from "0"', '0 ms: watch from "730"']);
    },
  );

  hiddenCase(
    lab,
    "events",
    { en: "Other events reach the store", zh: "其他事件同样会交给本地缓存" },
    async (t, same) => {
      const it = new Scripted(t, [
        { version: "730" },
        {
          events: [
            { type: "MODIFIED", object: pod("mail", 733) },
            { type: "DELETED", object: pod("mail", 736) },
            { type: "ADDED", object: pod("cart", 748) },
          ],
        },
      ]);
      await it.sim.advance(10);
      same(it.store.take().slice(1), ["update mail@733", "delete mail@736", "add cart@748"]);
      same(it.reflector.lastSyncResourceVersion(), "748");
    },
  );

  hiddenCase(
    lab,
    "resume",
    { en: "The Reflector resumes other watches", zh: "Reflector 同样能续上其他 watch" },
    async (t, same) => {
      const requests = await requestsFor(t, [
        { version: "730" },
        { events: [{ type: "ADDED", object: pod("cart", 734) }], lasts: 2_100 },
        { events: [{ type: "BOOKMARK", object: pod("", 790) }], lasts: 1_700 },
      ]);
      same(requests.slice(1), ['watch from "730"', 'watch from "734"', 'watch from "790"']);
    },
  );

  hiddenCase(
    lab,
    "reflector",
    {
      en: "Backoff follows other settings, and the Reflector other events",
      zh: "Backoff 能遵循其他配置，Reflector 能处理其他事件",
    },
    async (t, same) => {
      const backoff = new t.student.backoff.Backoff({
        clock: t.sim().clock,
        random: fixedRandom(0.5),
        duration: 140,
        factor: 3,
        cap: 2_000,
        jitter: 0.4,
        resetInterval: 50_000,
      });
      for (const expected of [168, 504, 1512, 2400]) {
        const delay = backoff.step();
        if (!(Math.abs(delay - expected) <= rounding)) same(delay, expected);
      }

      const it = new Scripted(t, [
        { version: "730" },
        {
          events: [
            { type: "ADDED", object: pod("cart", 734) },
            { type: "DELETED", object: pod("mail", 741) },
            { type: "BOOKMARK", object: pod("", 790) },
          ],
          lasts: 4_300,
        },
      ]);
      await it.sim.advance(5_000);
      same(
        {
          requests: it.requests,
          heard: it.store.take(),
          version: it.reflector.lastSyncResourceVersion(),
        },
        {
          requests: ['0 ms: list from "0"', '0 ms: watch from "730"', '4300 ms: watch from "790"'],
          heard: ["replace [] at 730", "add cart@734", "delete mail@741"],
          version: "790",
        },
      );
    },
  );

  hiddenCase(
    lab,
    "relist",
    {
      en: "The Reflector relists after other failures",
      zh: "遇到其他故障，Reflector 同样会重新 list",
    },
    async (t, same) => {
      const requests = await requestsFor(t, [
        { version: "730" },
        { refusal: expired },
        { refusal: unavailable },
        { version: "912" },
      ]);
      same(requests.slice(2), ['list from "730"', 'list from "730"', 'watch from "912"']);
    },
  );

  hiddenCase(
    lab,
    "refused-version",
    {
      en: "The Reflector lists the latest state when another version is refused",
      zh: "其他版本被拒绝时，Reflector 同样会 list 最新状态",
    },
    async (t, same) => {
      const requests = await requestsFor(t, [
        { version: "730" },
        { refusal: expired },
        { refusal: expired },
        { version: "912" },
      ]);
      same(requests.slice(2), ['list from "730"', 'list from ""', 'watch from "912"']);
    },
  );

  hiddenCase(
    lab,
    "watch-failures",
    {
      en: "The Reflector relists only when other failed watches require it",
      zh: "其他 watch 失败时，Reflector 同样只在必要时重新 list",
    },
    async (t, same) => {
      const requests = await requestsFor(t, [
        { version: "730" },
        { refusal: tooManyRequests },
        { lasts: 370 },
      ]);
      same(requests.slice(1), ['watch from "730"', 'watch from "730"', 'list from "730"']);
    },
  );

  hiddenCase(
    lab,
    "failures",
    {
      en: "The Reflector recovers from another sequence of failures",
      zh: "Reflector 能从另一串故障中恢复",
    },
    async (t, same) => {
      const requests = await requestsFor(t, [
        { version: "730" },
        { refusal: tooManyRequests },
        {
          events: [
            { type: "MODIFIED", object: pod("cart", 734) },
            { type: "ERROR", object: expired },
          ],
        },
        { refusal: expired },
        { version: "912" },
      ]);
      same(requests, [
        'list from "0"',
        'watch from "730"',
        'watch from "730"',
        'list from "734"',
        'list from ""',
        'watch from "912"',
      ]);
    },
  );
}
