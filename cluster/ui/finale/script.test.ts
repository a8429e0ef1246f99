import { expect, it } from "vitest";
import { memberNames, operatorOutline } from "@/cluster/finale/operator/outline";
import { scriptOf } from "./script";

it("draws the members as absent before the first command", () => {
  const setting = { outline: operatorOutline, files: {}, locale: "en" } as const;
  const { places } = scriptOf({}, "apply", undefined, setting).scene.runs[0]!.frames[0]!;
  expect(memberNames.map((name) => places[name]?.tone)).toEqual(memberNames.map(() => "faded"));
});
