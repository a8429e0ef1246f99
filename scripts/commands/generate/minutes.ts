import type { LabManifest } from "@/lib/contract/lab";
import type { StageSize } from "../../shared/stage-size/stage-sizes";

/** The text of a lab.ts whose stages have at least their computed minutes. It needs formatting. */
export function withMinutes(
  source: string,
  stated: LabManifest["stages"],
  sizes: readonly StageSize[],
): string {
  const entries = sizes.map(({ id, minutes }) => [id, Math.max(minutes, stated[id] ?? 0)]);
  const field = `stages: ${JSON.stringify(Object.fromEntries(entries))}`;
  return source.replace(/\bstages: *\{[^}]*\}/, () => field);
}

export function describeSizes(sizes: readonly StageSize[]): string {
  const rows = sizes.map(
    ({ id, lines, minutes }, index) =>
      `  Stage ${index + 1} (${id}): ${lines} lines, at least ${minutes} minutes`,
  );
  return rows.join("\n");
}
