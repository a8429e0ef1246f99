import { expect, it, vi } from "vitest";
import { classSite } from "./classes";

vi.mock("@/lib/db", () => ({ database: () => undefined }));
vi.mock("@/lib/config", () => ({ environment: () => ({}), secrets: () => ({ grade: "key" }) }));

it("gives classes each lesson and lab of the course, with its title in both languages", async () => {
  const { catalog } = await classSite();
  for (const item of ["lesson:workqueue", "lab:workqueue"]) {
    expect(catalog.items.get(item)?.title, item).toEqual({
      en: expect.stringMatching(/work queue/i),
      zh: expect.stringContaining("队列"),
    });
  }
});
