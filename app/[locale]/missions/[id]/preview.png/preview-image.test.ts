import { expect, it, onTestFinished, vi } from "vitest";
import type { MissionListing } from "@/lib/contract/mission";
import { previewImage } from "./preview-image";

const mission: MissionListing = {
  id: "drain",
  kind: "mission",
  lesson: "capstone",
  module: "capstone",
  title: { en: "Drain for an upgrade", zh: "排空节点以便升级" },
  summary: { en: "Reboot `n1` 🙂", zh: "重启节点。" },
  minutes: 10,
  difficulty: "medium",
};

it("draws an image for each mission and language, and downloads no font", async () => {
  const original = globalThis.fetch;
  const downloads: string[] = [];
  // The renderer loads its own WebAssembly from a data URL.
  const spy = vi.spyOn(globalThis, "fetch").mockImplementation((url) => {
    if (String(url).startsWith("data:")) return original(url);
    downloads.push(String(url));
    return Promise.reject(new Error("no network"));
  });
  onTestFinished(() => spy.mockRestore());
  const drawn = [
    await previewImage(mission, "en", "Reconcile"),
    await previewImage(mission, "zh", "调和"),
    await previewImage({ ...mission, id: "on-call" }, "zh", "调和"),
  ].map((image) => Buffer.from(image));
  for (const image of drawn) expect(image.toString("latin1", 1, 4)).toBe("PNG");
  expect(new Set(drawn.map((image) => image.toString("base64"))).size).toBe(3);
  expect(downloads).toEqual([]);
});
