import { expect, it } from "vitest";
import { closeAccount, eraseAccount } from "@/lib/classes/members/delete-account";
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
  await eraseAccount(db, present, erased.id);

  const ids = [closed.id, erased.id, present.id, "missing"];
  const { body } = await callRoute(db, POST, { body: { ids } });
  expect(new Set(body["ids"] as string[])).toEqual(new Set([closed.id, erased.id]));
});
