import { expect, it, vi } from "vitest";
import { refuseGuest } from "./sign-in-gate";

vi.mock("@/lib/auth/current-viewer", () => ({ viewerOfRequest: async () => null }));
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
