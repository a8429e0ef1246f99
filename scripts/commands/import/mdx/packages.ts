import { kindOf } from "../source/settings";
import type { Module } from "./linking";

/** The packages among these modules that the course lacks, as arguments for npm install. */
export function findMissingPackages(modules: readonly Module[], course: string): string[] {
  const packages = new Set(modules.flatMap((module) => module.package ?? []));
  const isInstalled = (name: string) =>
    kindOf(course, "node_modules", name.replace(/(?<!^)@.*/, ""));
  return [...packages].filter((name) => !isInstalled(name)).sort();
}
