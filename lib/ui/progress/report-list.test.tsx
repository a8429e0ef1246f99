import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { report } from "../workspace/testing/reports";
import { ReportList } from "./report-list";

it.each(["en", "zh"] as const)("sets the code in a stop's help as code (%s)", (locale) => {
  const stopped = report({ verdict: "failed", stop: { code: "too-slow" } });
  const html = renderToStaticMarkup(
    <ReportList locale={locale} report={stopped} lab={null} picture={() => null} />,
  );
  expect(html).toContain(">await</code>");
  expect(html).not.toContain("`");
});
