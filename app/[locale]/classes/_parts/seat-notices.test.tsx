import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { SeatNotices } from "./seat-notices";

function render(isUnconfirmed: boolean): string {
  const student = { userId: "ada", accountDeletedAt: null, leftAt: null, isUnconfirmed };
  return renderToStaticMarkup(
    <SeatNotices page={{ locale: "en", time: () => "" }} student={student} />,
  );
}

it("says that the roster's scores are missing until the student is confirmed", () => {
  expect(render(true)).toContain("not confirmed");
  expect(render(false)).toBe("");
});
