import { expect, it } from "vitest";
import { trackItemKey } from "@/lib/progress/client/items/track-item";
import { packItem } from "@/lib/progress/item-versions";
import { exchangeItems, itemExchangeSchema } from "@/lib/progress/items";
import { person } from "@/lib/progress/testing";
import { onSqlite } from "@/tests/helpers/databases";
import { callRoute } from "@/tests/helpers/routes";
import { GET } from "./route";

const databases = onSqlite();

it("names one next step, which is on the track that the account has chosen", async () => {
  const db = await databases.fresh();
  const viewer = await person(db);
  const ask = async () =>
    (await callRoute(db, GET, { viewer, params: { lab: "workqueue" }, search: "?lang=en" })).body;
  const step = { label: expect.any(String), href: expect.stringMatching(/^\/en\//) };
  expect.soft(await ask()).toEqual({ steps: [step] });

  const text = JSON.stringify({ id: "operators", startedAt: 1 });
  const item = packItem({ key: trackItemKey, text, lineage: { laptop: 1 }, savedAt: 1 });
  await exchangeItems(db, viewer, itemExchangeSchema.parse({ save: [item], read: [] }));
  expect(await ask()).toEqual({ steps: [{ ...step, track: expect.stringMatching(/operators/i) }] });
});
