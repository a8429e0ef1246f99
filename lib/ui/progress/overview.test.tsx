import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { Overview } from "./overview";

it("counts a lab once if two lessons list it", () => {
  const labs = [{ id: "store", title: "Store", href: "/en/labs/store", stages: [{ id: "one" }] }];
  const lessons = ["a", "b"].map((id) => ({ id, title: id, href: `/${id}`, questions: 0, labs }));
  const html = renderToStaticMarkup(
    <Overview
      locale="en"
      modules={[{ id: "m", number: 1, title: "M", lessons, missions: [] }]}
      done={{ read: [], right: {}, verified: ["store"], local: [], stages: [] }}
    />,
  );
  expect(html).toContain("1 of 1");
  expect(html).not.toContain("2 of 2");
});
