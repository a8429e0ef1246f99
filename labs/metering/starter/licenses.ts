import { asfCategoryOf, type Category } from "./policies";
import { overlaps, type Expression, type License } from "./spdx";

export interface Package {
  /** Missing if the package declares no license. */
  readonly license?: Expression;
  readonly dependencies: readonly string[];
}

/** Whether you can use a package while accepting only the approved licenses. */
export function satisfies(expression: Expression, approved: readonly License[]): boolean {
  throw new Error("not written yet: satisfies");
}

/** Returns the Apache Software Foundation's category for a license expression. */
export function asfCategory(expression: Expression): Category {
  throw new Error("not written yet: asfCategory");
}

/** The names of the direct and indirect dependencies that can't be used. */
export function audit(
  direct: readonly string[],
  packages: ReadonlyMap<string, Package>,
  approved: readonly License[],
): string[] {
  throw new Error("not written yet: audit");
}
