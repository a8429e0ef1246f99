import type { LabManifest } from "@/lib/contract/lab";
import { requiredMinutes, type StageSize } from "../../shared/stage-size/stage-sizes";

/** The text of a lab.ts whose stages have their required minutes. It needs formatting. */
export function withMinutes(
  source: string,
  stated: LabManifest["stages"],
  sizes: readonly StageSize[],
): string {
  const entries = sizes.map((size) => [size.id, requiredMinutes(size, stated[size.id])]);
  const field = `stages: ${JSON.stringify(Object.fromEntries(entries))}`;
  return source.replace(/\bstages: *\{[^}]*\}/, () => field);
}

export function describeSizes(sizes: readonly StageSize[]): string {
  const rows = sizes.map(
    ({ id, lines, thought, minutes }, index) =>
      `  Stage ${index + 1} (${id}): ${lines} lines, ${thought > 0 ? "exactly" : "at least"} ${minutes} minutes`,
  );
  return rows.join("\n");
}
