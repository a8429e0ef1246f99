import { NextRequest, type NextResponse } from "next/server";
import { expect, it } from "vitest";
import { routeByLanguage } from "./route-by-language";

const visit = (path: string, headers: Record<string, string> = {}): NextResponse =>
  routeByLanguage(new NextRequest(`http://localhost${path}`, { headers }), ["en", "zh"]);

it.each([
  ["/", {}, "/en"],
  ["/labs?a=1", { "accept-language": "zh-TW" }, "/zh/labs?a=1"],
  ["/", { "accept-language": "zh-CN,en;q=0.9,zh;q=0.8" }, "/zh"],
  ["/", { "accept-language": "de,en;q=0.2,ZH;q=0.5" }, "/zh"],
  ["/", { "accept-language": "fr,*;q=0.1,zh;q=0" }, "/en"],
  ["/", { "accept-language": "en", cookie: "locale=zh" }, "/zh"],
  ["/", { "accept-language": "zh", cookie: "locale=fr" }, "/zh"],
  ["/ZH/labs", {}, "/zh/labs"],
])("redirects %s with %o to %s", (from, headers, to) => {
  expect(visit(from, headers).headers.get("location")).toBe(`http://localhost${to}`);
});

it.each([
  [{ "accept-language": "en" }, "zh"],
  [{ "accept-language": "zh", cookie: "locale=en" }, "zh"],
  [{ "accept-language": "zh" }, undefined],
  [{ cookie: "locale=zh" }, undefined],
  [{ cookie: "locale=en", "sec-fetch-dest": "empty" }, undefined],
])("a Chinese page that is requested with %o sets the cookie to %s", (headers, value) => {
  expect(visit("/zh/labs", headers).cookies.get("locale")?.value).toBe(value);
});

it("links to the page's other languages, at the address that the visitor used", () => {
  const { headers } = visit("/zh/labs?a=1", { host: "k8s.example", "x-forwarded-proto": "https" });
  expect(headers.get("link")?.split(", ")).toEqual([
    '<https://k8s.example/en/labs>; rel="alternate"; hreflang="en"',
    '<https://k8s.example/zh/labs>; rel="alternate"; hreflang="zh"',
    '<https://k8s.example/labs>; rel="alternate"; hreflang="x-default"',
  ]);
});
