import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { columnsFor } from "@/lib/classes/model/entry-status";
import { EntryNotices } from "./entry-notices";

function render(isUnconfirmed: boolean): string {
  const student = { userId: "ada", accountDeletedAt: null, ...columnsFor("joined"), isUnconfirmed };
  return renderToStaticMarkup(
    <EntryNotices page={{ locale: "en", time: () => "" }} student={student} />,
  );
}

it("says that the roster's scores are missing until the student is confirmed", () => {
  expect(render(true)).toContain("not confirmed");
  expect(render(false)).toBe("");
});
