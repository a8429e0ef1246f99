import { countHere, limits } from "@/lib/auth";
import { itemLimits } from "@/lib/contract/work-items";
import { database } from "@/lib/db";
import { exchangeItems, itemExchangeSchema, listItems } from "@/lib/progress/items";
import { mutation, query } from "@/lib/site/json-route";

/** The checksums of the account's items, unless `?sum=` shows that the browser has the same ones. */
export const GET = query(async ({ viewer, request }) => {
  const sum = new URL(request.url).searchParams.get("sum");
  return listItems(database(), viewer, Number(sum ?? NaN));
});

/** Saves the items in `save` that are newer than the account's, and returns those in `read`. */
export const POST = mutation(
  itemExchangeSchema,
  async ({ viewer, body }) => {
    countHere(limits.items, viewer.id);
    return exchangeItems(database(), viewer, body);
  },
  itemLimits.itemBytes + 1_000,
);
