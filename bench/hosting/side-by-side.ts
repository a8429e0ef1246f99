/**
 * Measures this checkout beside another built one, which is named on the command line.
 *
 * An earlier release has other migrations, and its pages send other requests. So the benchmark's file
 * first runs in a child process in which `@/` stands for the other checkout. Import the database, the
 * site and the students through `@/`, as in `@/bench/load/term`, and each checkout uses its own. Relative
 * imports stay in this checkout, so that both are measured by the same code.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import path from "node:path";
import { printTable } from "../table";

export interface Figure {
  readonly what: string;
  readonly value: number;
  readonly unit: string;
  readonly goal?: string;
}

/** Adds a figure to the comparison. Its `what` must be unique in the run. */
export type Compare = (figure: Figure) => void;

/** Calls `measure` once for each checkout, and then prints the ratios of the figures. */
export async function sideBySide(measure: (compare: Compare) => Promise<void>): Promise<void> {
  const words = process.argv.slice(2);
  const other = words.find((word) => existsSync(path.join(word, "scripts", "serve.mjs")));
  const rest = words.filter((word) => word !== other);
  const theirs = other ? await measureIn(path.resolve(other), rest) : [];

  const ours: Figure[] = [];
  await measure((figure) => ours.push(figure));
  if (process.send) return void process.send(ours, () => process.disconnect?.());

  console.log(other ? `\nThis checkout / ${other}` : "");
  printTable(
    ours.map((figure) => {
      const before = theirs.find(({ what }) => what === figure.what);
      const ratio = before && ` / ${format(before)} = ${(figure.value / before.value).toFixed(2)}`;
      return { ...figure, figure: format(figure) + (ratio ?? "") };
    }),
  );
}

const format = ({ value, unit }: Figure): string => `${value.toFixed(value < 100 ? 1 : 0)} ${unit}`;

async function measureIn(checkout: string, words: readonly string[]): Promise<Figure[]> {
  const child = fork(process.argv[1]!, words, {
    cwd: checkout,
    execArgv: ["--import", "tsx"],
    env: { ...process.env, TSX_TSCONFIG_PATH: path.join(checkout, "tsconfig.json") },
  });
  let figures: Figure[] | undefined;
  child.on("message", (message) => (figures = message as Figure[]));

  await once(child, "close");
  if (!figures) throw new Error(`The benchmark did not finish in ${checkout} (see above).`);
  return figures;
}
