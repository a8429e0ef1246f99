import { expect, it, vi } from "vitest";
import { viewerOfRequest } from "@/lib/auth/current-viewer";
import { refuseGuest } from "./sign-in-gate";

vi.mock("@/lib/auth/current-viewer", () => ({ viewerOfRequest: vi.fn(async () => null) }));
vi.mock("@/lib/config", () => ({ environment: () => ({ REQUIRE_SIGN_IN: "1" }) }));
vi.mock("@/lib/content/course/languages", () => ({ readLanguages: async () => ["zh", "en"] }));

it.each([
  ["/", "fr-FR", "zh"],
  ["/", "en-US,zh;q=0.5", "en"],
  ["/en/glossary", "zh-CN", "en"],
])("a course in [zh, en] asks a guest at %s who prefers %s in %s", async (path, tags, locale) => {
  const headers = { "accept-language": tags };
  const response = await refuseGuest(new Request(`http://localhost${path}`, { headers }));
  expect(response?.headers.get("location")).toContain(`/${locale}/sign-in?`);
});

it.each([
  ["/en/glossary", "text/plain"],
  ["/api/progress", "application/json"],
])("refuses %s while the database is down, and says why", async (path, type) => {
  vi.spyOn(console, "error").mockImplementationOnce(() => undefined);
  vi.mocked(viewerOfRequest).mockRejectedValueOnce(new Error("connect ECONNREFUSED"));
  const response = await refuseGuest(new Request(`http://localhost${path}`));

  expect(response?.status).toBe(503);
  expect(response?.headers.get("content-type")).toContain(type);
  expect(await response?.text()).toMatch(/database[^]*数据库/);
});
