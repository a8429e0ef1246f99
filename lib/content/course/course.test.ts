import { expect, it } from "vitest";
import type { LabManifest } from "@/lib/contract/lab";
import type { Course } from "../model/types";
import { courseFor } from "./course";
import { parseManifest } from "./manifest";

function readHome(fields: string, lessons: string): Course["home"] {
  const modules = `modules: [{ id: math, title: Math, lessons: [${lessons}] }]`;
  const { value: manifest } = parseManifest(`${fields}\n${modules}`);
  const findNothing = (): null => null;
  return courseFor("en", manifest!, findNothing, findNothing).home;
}

it("gives a course without built-in lessons a home page of its own", () => {
  expect(readHome("name: Arithmetic", "sums")?.title).toBe("Arithmetic");
  expect(readHome("", "sums")?.title).toBe("Welcome to the course");
});

it("prefers the author's home page", () => {
  const home = readHome("home: { title: Sums, lead: Add. }", "sums");
  expect(home).toEqual({ title: "Sums", lead: "Add." });
});

it("keeps the introduction to Kubernetes for a remix, unless it has another name", () => {
  expect(readHome("", "sums, why-kubernetes")).toBeUndefined();
  expect(readHome("name: CS 101", "sums, why-kubernetes")?.title).toBe("CS 101");
});

it("lists the former order of a lab's stages, which scripts can read at /api/labs", () => {
  const lessons = "[{ id: sums, labs: [adder] }]";
  const { value: manifest } = parseManifest(`modules: [{ id: a, title: A, lessons: ${lessons} }]`);
  const text = { en: "Adder", zh: "加法器" };
  const lab = { id: "adder", title: text, summary: text, groups: [], buildsOn: [], stages: {} };
  const findLab = () => ({ ...lab, formerOrder: ["add"] }) as unknown as LabManifest;
  const { modules } = courseFor("en", manifest!, () => null, findLab);
  expect(modules[0]?.lessons[0]?.labs[0]).toHaveProperty("formerOrder", ["add"]);
});
