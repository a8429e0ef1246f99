import { expect, it } from "vitest";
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

it("keeps the introduction to Kubernetes for a remix", () => {
  expect(readHome("name: CS 101", "sums, why-kubernetes")).toBeUndefined();
});
