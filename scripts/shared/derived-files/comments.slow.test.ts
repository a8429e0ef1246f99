import { expect, it } from "vitest";
import { readLab } from "@/lib/lab-folder/sources";
import { builtApiTypes, root } from "../built-labs";
import { listUntranslatedTexts } from "./comments";
import { builtInLabIds } from "@/tests/helpers/built-in-course";

it("a Chinese reader gets every comment and exception in Chinese", async () => {
  const labs = await Promise.all(builtInLabIds.map((id) => readLab(root, id)));
  expect(
    listUntranslatedTexts(
      root,
      labs.map(({ definition }) => definition),
      await builtApiTypes(),
    ),
    "Run `npm run generate`, then write the missing `zh` in labs/<folder>/comments.zh.yaml.",
  ).toEqual([]);
});
