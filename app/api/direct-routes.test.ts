import { existsSync } from "node:fs";
import path from "node:path";
import { NextRequest } from "next/server";
import { expect, it, vi } from "vitest";
import { sessionCookie } from "@/lib/auth/session-cookie";
import { proxy } from "@/proxy";
import { findDirectRoute, directPaths } from "./direct-routes";

vi.mock("@/lib/site/startup", () => ({ serverReady: () => Promise.resolve() }));
// With a session, the real route would open a database.
vi.mock("@/app/api/viewer/route", () => ({
  GET: { direct: () => Promise.resolve({ status: 200, headers: [], body: "" }) },
}));
vi.mock("@/lib/auth/current-viewer", () => ({
  viewerOfRequest: async ({ headers }: Request) =>
    headers.get("cookie")?.includes("session-token") ? { id: "ada" } : null,
}));

it("each direct route is also a Next route", () => {
  for (const route of directPaths)
    expect(existsSync(path.join(import.meta.dirname, "..", route, "route.ts")), route).toBe(true);
});

it("other paths and methods are left to Next", () => {
  expect(findDirectRoute("PUT", "/api/drafts/raft-log")).toBeDefined();
  expect(findDirectRoute("GET", "/api/submissions/abc/events")).toBeDefined();
  expect(findDirectRoute("PUT", "/api/classes/fall/exams/week-1")).toBeDefined();
  for (const [method, pathname] of [
    ["DELETE", "/api/drafts/raft-log"],
    ["constructor", "/api/drafts/raft-log"],
    ["GET", "/api/drafts/"],
    ["GET", "/api/drafts/raft%2Dlog"],
    ["GET", "/api/drafts/raft-log/kept"],
    ["GET", "/en/learn/informer"],
  ] as const)
    expect(findDirectRoute(method, pathname), `${method} ${pathname}`).toBeUndefined();
});

it("both paths renew a session that is two days old", async () => {
  vi.stubEnv("NEXTAUTH_SECRET", "a secret that is only for tests, 1");
  vi.stubEnv("GRADE_SECRET", "a secret that is only for tests, 2");
  vi.useFakeTimers({ now: Date.now() - 2 * 24 * 60 * 60_000, toFake: ["Date"] });
  const { name, value } = await sessionCookie({ userId: "ada", sessionVersion: 1 }, true);
  vi.useRealTimers();
  const request = () =>
    new NextRequest("https://localhost/api/viewer", { headers: { cookie: `${name}=${value}` } });
  const renewed = expect.stringMatching(`^${name}=(?!${value})[^;]`) as string;

  const answer = await findDirectRoute("GET", "/api/viewer")?.(request());
  expect(answer?.headers).toContainEqual(["set-cookie", renewed]);
  expect((await proxy(request())).headers.getSetCookie()).toContainEqual(renewed);
});

it.each(directPaths)("%s gets the same headers directly as through the proxy", async (route) => {
  const pathname = route.replace(/\[\w+\]/g, "abc");
  // A reader cookie without a session, which the policy deletes.
  const request = () =>
    new NextRequest(`http://localhost${pathname}`, { headers: { cookie: "reader=stale" } });
  const ofTheRoute = /^(x-middleware-|content-type$|cache-control$)/;
  const policyHeaders = (headers: Iterable<readonly [string, string]>) =>
    [...new Headers([...headers] as [string, string][])].filter(([name]) => !ofTheRoute.test(name));

  const direct = policyHeaders((await findDirectRoute("GET", pathname)!(request())).headers);
  expect(direct).toContainEqual(["set-cookie", expect.stringMatching(/^reader=; Max-Age=0/)]);
  expect(direct).toEqual(policyHeaders((await proxy(request())).headers));
});
