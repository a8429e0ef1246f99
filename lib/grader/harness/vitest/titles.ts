/**
 * The titles of `each` and `for`. A test's id comes from its title, and must never change. So Chai
 * prints the values here, although Vitest prints them in another way.
 */
import { chai } from "@vitest/expect";
import { format } from "@vitest/utils/display";
import { objectAttr } from "@vitest/utils/helpers";
import { toView } from "./views";

export function formatTitle(template: string, row: readonly unknown[], index: number): string {
  // A row may hold values of student code, and the library must not get those.
  const items = row.map(toView);
  const fixed: Record<string, unknown> = { "%%": "%", "%#": index, "%$": index + 1 };
  let next = 0;
  return template.replace(/%[sdifjoOcp#$%]|\$(\w+(?:\.\w+)*)/g, (mark, path?: string) => {
    if (mark in fixed) return String(fixed[mark]);
    if (path === undefined) return formatItem(mark, items[next++]);
    const source = /^\d+$/.test(path) ? items : items[0];
    if (typeof source !== "object") return mark;
    return String(chai.util.objDisplay(objectAttr(source, path) as object));
  });
}

function formatItem(mark: string, item: unknown): string {
  const lacksText =
    typeof item === "object" && item !== null && typeof item.toString !== "function";
  return /[oOp]/.test(mark) || (mark === "%s" && lacksText)
    ? inspectWhole(item)
    : format([mark, item]);
}

function inspectWhole(item: unknown): string {
  const { truncateThreshold } = chai.config;
  chai.config.truncateThreshold = 0;
  try {
    return chai.util.inspect(item);
  } finally {
    chai.config.truncateThreshold = truncateThreshold;
  }
}
