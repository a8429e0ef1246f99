import type { Grid } from "@/lib/contract/scene-script";
import { sceneLimits } from "../schema/scene";
import { SceneFieldError } from "../issues/scene-error";

/** A browser silently ignores an invalid grid, so this throws an error that says what is wrong with it. */
export function checkGrid(field: string, grid: Grid, places: readonly string[]): void {
  const refuse = (why: string): never => {
    throw new SceneFieldError([field], why);
  };
  const width = grid[0]?.length ?? 0;
  if (grid.some((row) => row.length !== width))
    refuse('every row needs the same number of cells. Write "." for an empty cell');
  const unknown = grid.flat().find((cell) => cell !== "." && !places.includes(cell));
  if (unknown) refuse(`there is no place "${unknown}". Use one of: ${places.join(", ")}`);
  for (const place of places) {
    const cells = grid.flatMap((row, y) => row.flatMap((id, x) => (id === place ? { x, y } : [])));
    if (cells.length === 0) refuse(`the place "${place}" is missing. Add it to a row`);
    const span = (values: number[]) => Math.max(...values) - Math.min(...values) + 1;
    if (span(cells.map(({ x }) => x)) * span(cells.map(({ y }) => y)) !== cells.length)
      refuse(`the cells of "${place}" must form a rectangle`);
  }
  if (boxesAcross(grid) > sceneLimits.columns)
    refuse(`a row can have at most ${sceneLimits.columns} places`);
}

/** Turns a wide grid so that its rows become columns, if that makes it narrower. */
export function gridForPhone(grid: Grid): Grid {
  const turned = (grid[0] ?? []).map((_, x) => grid.map((row) => row[x] ?? "."));
  return boxesAcross(grid) > 2 && boxesAcross(turned) < boxesAcross(grid) ? turned : grid;
}

function boxesAcross(grid: Grid): number {
  return Math.max(...grid.map((row) => new Set(row.filter((cell) => cell !== ".")).size));
}
