import { expect, it, vi } from "vitest";
import { getLabTexts } from "@/lib/content";
import { loadCodeMatcher } from "./references";

vi.mock("@/lib/content", () => ({ getLabTexts: vi.fn() }));

it("has no matcher while a lab's texts are broken, so that scores don't depend on them", async () => {
  const log = vi.spyOn(console, "error").mockImplementation(() => {});
  vi.mocked(getLabTexts).mockRejectedValue(new Error("hints/zh.mdx has an error"));

  expect(await loadCodeMatcher("workqueue")).toBeUndefined();
  expect(await loadCodeMatcher("workqueue")).toBeUndefined();
  expect(log).toHaveBeenCalledOnce();
  expect(String(log.mock.calls[0])).toMatch(/workqueue.*hints\/zh.mdx/);

  vi.mocked(getLabTexts).mockResolvedValue(null);
  expect(await loadCodeMatcher("workqueue")).toBeTypeOf("function");
});
