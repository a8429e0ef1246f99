import { existsSync } from "node:fs";
import path from "node:path";
import { expect, it, vi } from "vitest";
import { directAnswer, directPaths } from "./direct";

vi.mock("./startup", () => ({ serverReady: () => Promise.resolve() }));

it("each route stands where the framework finds it, too", () => {
  for (const route of directPaths)
    expect(existsSync(path.join(import.meta.dirname, "..", route, "route.ts")), route).toBe(true);
});

it("what is not asked for all the time, or in another way, is left to the framework", () => {
  expect(directAnswer("PUT", "/api/drafts/raft-log")).toBeDefined();
  expect(directAnswer("GET", "/api/submissions/abc/events")).toBeDefined();
  for (const [method, pathname] of [
    ["DELETE", "/api/drafts/raft-log"],
    ["constructor", "/api/drafts/raft-log"],
    ["GET", "/api/drafts/"],
    ["GET", "/api/drafts/raft%2Dlog"],
    ["GET", "/api/drafts/raft-log/kept"],
    ["GET", "/en/learn/informer"],
  ] as const)
    expect(directAnswer(method, pathname), `${method} ${pathname}`).toBeUndefined();
});

it("an answer carries what every answer carries", async () => {
  const answer = await directAnswer(
    "GET",
    "/api/progress",
  )?.(new Request("http://localhost/api/progress"));
  expect(answer?.status).toBe(401);
  expect(answer?.headers).toContainEqual(["x-content-type-options", "nosniff"]);
});
