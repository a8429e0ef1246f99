/** Removes the work of accounts that were deleted in another browser, or by an admin. */
import { isStaticSite } from "@/lib/browser/site-url";
import { call } from "./http";
import { deleteStorage } from "./storage";

export async function forgetDeletedAccounts(ids: readonly string[]): Promise<void> {
  if (isStaticSite()) return;
  const answer = await call<{ ids: string[] }>(fetch, "POST", "/api/account/deleted", { ids });
  if (answer.kind === "ok") await Promise.allSettled(answer.value.ids.map(deleteStorage));
}
