import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { beforeEach, expect, it } from "vitest";
import { attemptsPerMission, type AttemptStorage } from "@/lib/contract/saved-attempt";
import { attemptStorage } from "./attempts";
import { browserProgress } from "./progress";
import { draftServer, savedAttempt } from "./testing";

const save = (storage: AttemptStorage, key: string, playedAt = 1, mission = "outage") =>
  storage.update(key, () => savedAttempt({ key, playedAt, mission }));
const keysIn = async (storage: AttemptStorage) => (await storage.list()).map(({ key }) => key);

beforeEach(() => {
  globalThis.indexedDB = new IDBFactory();
});

it("follows a guest into their account, where nobody else sees it", async () => {
  const { fetch } = draftServer();
  let reader = browserProgress(null);
  const openPage = () => attemptStorage("outage", async () => reader);
  const page = openPage();
  expect(await save(page, "as-guest", 1)).toBe(true);
  reader = browserProgress("ada", { fetch, ownsGuestWork: async () => true });
  await save(page, "signed-in", 2);
  reader = browserProgress(null);
  expect(await keysIn(openPage())).toEqual([]);
  reader = browserProgress("bo", { fetch });
  expect(await keysIn(openPage())).toEqual([]);
  reader = browserProgress("ada", { fetch });
  expect(await keysIn(openPage())).toEqual(["signed-in", "as-guest"]);
});

it("deletes the oldest attempt past the limit, and only of that mission", async () => {
  const guest = browserProgress(null);
  const storageOf = (mission: string) => attemptStorage(mission, async () => guest);
  await save(storageOf("outage-2"), "other", 0, "outage-2");
  for (let i = 0; i <= attemptsPerMission; i++) await save(storageOf("outage"), `a${i}`, i);
  const keys = await keysIn(storageOf("outage"));
  expect([keys.length, keys.at(-1)]).toEqual([attemptsPerMission, "a1"]);
  expect(await keysIn(storageOf("outage-2"))).toEqual(["other"]);
});
