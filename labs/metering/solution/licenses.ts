import { asfCategoryOf, type Category } from "./policies";
import { overlaps, type Expression, type License } from "./spdx";

export interface Package {
  /** Missing if the package declares no license. */
  readonly license?: Expression;
  readonly dependencies: readonly string[];
}

/** Whether you can use a package while accepting only the approved licenses. */
export function satisfies(expression: Expression, approved: readonly License[]): boolean {
  if ("license" in expression)
    return approved.some(
      (each) => overlaps(expression, each) && each.exception === expression.exception,
    );
  const left = satisfies(expression.left, approved);
  const right = satisfies(expression.right, approved);
  return expression.conjunction === "or" ? left || right : left && right;
}

/** Returns the Apache Software Foundation's category for a license expression. */
export function asfCategory(expression: Expression): Category {
  if ("license" in expression) return asfCategoryOf(expression);
  const left = asfCategory(expression.left);
  const right = asfCategory(expression.right);
  const [better, worse] = left < right ? [left, right] : [right, left];
  return expression.conjunction === "or" ? better : worse;
}

/** The names of the direct and indirect dependencies that can't be used. */
export function audit(
  direct: readonly string[],
  packages: ReadonlyMap<string, Package>,
  approved: readonly License[],
): string[] {
  const reachable = new Set(direct);
  for (const name of reachable)
    for (const dependency of packages.get(name)?.dependencies ?? []) reachable.add(dependency);
  return [...reachable].filter((name) => {
    const license = packages.get(name)?.license;
    return license === undefined || !satisfies(license, approved);
  });
}
