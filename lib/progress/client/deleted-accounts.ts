/** Removes the work of accounts that were deleted in another browser, or by an admin. */
import { isStaticSite } from "@/lib/browser/site-url";
import { ownersHere } from "./database-name";
import { call } from "./http";
import { browserAccount } from "./page-owner";
import { deleteStorage } from "./storage";

/** Asks about every account that has work here, and is not signed in. It never fails. */
export async function forgetDeletedAccounts(): Promise<void> {
  if (isStaticSite()) return;
  const ids = (await ownersHere()).filter((id) => id !== browserAccount());
  if (ids.length === 0) return;

  const answer = await call<{ ids: string[] }>(fetch, "POST", "/api/account/deleted", { ids });
  if (answer.kind === "ok") await Promise.allSettled(answer.value.ids.map(deleteStorage));
}
