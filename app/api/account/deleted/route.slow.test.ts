import { expect, it, onTestFinished, vi } from "vitest";
import { limits } from "@/lib/auth";
import { closeAccount } from "@/lib/classes/members/delete-account";
import { eraseRecords } from "@/lib/classes/members/erase";
import { siteOf } from "@/lib/classes/testing";
import { person } from "@/lib/progress/testing";
import { onSqlite } from "@/tests/helpers/databases";
import { callRoute } from "@/tests/helpers/routes";
import { POST } from "./route";

const databases = onSqlite();

it("names the accounts that were deleted, and not one that a restore has lost", async () => {
  const db = await databases.fresh();
  const closed = await person(db);
  const erased = await person(db);
  const present = await person(db);
  await closeAccount(siteOf(db), closed, closed.id);
  await eraseRecords(db, present, erased.email, erased.id);

  const ids = [closed.id, erased.id, present.id, "missing"];
  const { body } = await callRoute(db, POST, { body: { ids } });
  expect(new Set(body["ids"] as string[])).toEqual(new Set([closed.id, erased.id]));
});

it("refuses an address that floods it, until the next window", async () => {
  const db = await databases.fresh();
  const { attempts, windowMs } = limits.deletedAccounts;
  const ask = async () => (await callRoute(db, POST, { body: { ids: [] } })).status;
  vi.setSystemTime(Date.now() + windowMs);
  onTestFinished(() => void vi.useRealTimers());

  for (let count = 0; count < attempts; count++) expect(await ask()).toBe(200);
  expect(await ask()).toBe(429);
  vi.setSystemTime(Date.now() + windowMs);
  expect(await ask()).toBe(200);
});
