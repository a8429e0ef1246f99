import { expect, it, vi } from "vitest";
import { getCatalog } from "./catalog";

const site = vi.hoisted(() => {
  const courseWith = (title: string) => ({
    lessons: [{ id: "intro", title, labs: [{ id: "queue" }] }],
  });
  const labWith = (points: number) => ({ id: "queue", points, groups: [], files: [] });
  const sources = {
    en: courseWith("Intro"),
    zh: courseWith("简介"),
    missions: [] as object[],
    lab: labWith(10),
  };
  return { courseWith, labWith, ...sources };
});

vi.mock("@/lib/content", () => ({
  getCourse: async (locale: "en" | "zh") => site[locale],
  getAllMissions: async () => site.missions,
  readyLessons: ({ lessons }: typeof site.en) => lessons,
}));
vi.mock("./labs", () => ({ allLabs: async () => [site.lab] }));
vi.mock("./break-it", () => ({ labsWithBreakIt: async (labs: unknown) => labs }));

it("keeps the catalog until a lesson, a mission or a lab is edited", async () => {
  const findItem = async (id: string) => (await getCatalog()).items.get(id);
  expect(await getCatalog()).toBe(await getCatalog());

  site.en = site.courseWith("Welcome");
  expect(await findItem("lesson:intro")).toMatchObject({ title: { en: "Welcome" } });

  site.zh = site.courseWith("欢迎");
  expect(await findItem("lesson:intro")).toMatchObject({ title: { zh: "欢迎" } });

  site.missions = [{ id: "outage", kind: "mission", lesson: "intro", difficulty: "easy" }];
  expect(await findItem("mission:outage")).toMatchObject({ points: 5 });

  site.lab = site.labWith(20);
  expect(await findItem("lab:queue")).toMatchObject({ points: 20 });
});
