/** Plays a finale in each order of its chapters, so that each victim is chosen in each position. */
import path from "node:path";
import { expect, it } from "vitest";
import { labsOf, type FinaleOutline } from "@/cluster/finale/outline";
import type { FinaleScript } from "@/cluster/finale/script";
import { labSources } from "@/lib/lab-folder/sources";
import { readManifest, root } from "@/scripts/shared/built-labs";
import { expectNoFault, openFinale, type Work } from "@/tests/first-track/play-finale";

/** The editable files of each lab in the finale that has an alternative solution. */
function alternativesFor({ parts }: FinaleOutline): Work {
  const labs = parts.flatMap(labsOf).flatMap((id) => {
    const manifest = readManifest(id)!;
    const { alternative } = labSources(path.join(root, "labs", id), manifest);
    const editable = manifest.files.filter(({ readonly }) => !readonly);
    if (!alternative) return [];

    return [[id, Object.fromEntries(editable.map((file) => [file.path, alternative[file.path]]))]];
  });

  return Object.fromEntries(labs);
}

function ordersOf(chapters: string[]): string[][] {
  if (chapters.length <= 1) return [chapters];

  return chapters.flatMap((first) =>
    ordersOf(chapters.filter((each) => each !== first)).map((rest) => [first, ...rest]),
  );
}

/**
 * Two orders have a chapter in the same position, and each takes half of its victims. A run cannot
 * be copied, so the finale is played until every chapter has had its half.
 * @param earlier the orders that come before this one
 */
async function playHalfOfVictims(
  work: Work,
  script: FinaleScript,
  order: string[],
  earlier: string[][],
) {
  for (let run = 0, runs = 1; run < runs; run++) {
    const finale = openFinale(work, script);
    let chapter = await finale.play({ chapter: "apply" });
    const names: string[] = [];

    for (const [position, id] of order.entries()) {
      const { victims } = chapter.questions![id]!;
      const half = Math.ceil(victims.length / 2);
      const start = earlier.some((other) => other[position] === id) ? half : 0;
      runs = Math.max(runs, half);

      const victim = victims[(start + run) % victims.length]!.id;
      names.push(`${id} ${victim}`);
      chapter = await finale.play({ chapter: id, victim });

      const ending = chapter.problem && chapter.stops.at(-1)!.title.en;
      expect(ending, names.join(", ")).toBeUndefined();
      expectNoFault([chapter]);
    }
  }
}

/** @param last the chapters that are offered only after all others */
export function describeEveryChoice(
  outline: FinaleOutline,
  script: FinaleScript,
  last: string[] = [],
) {
  const free = Object.keys(script.chapters).filter((id) => !last.includes(id));
  const orders = ordersOf(free).map((order) => [...order, ...last]);
  const works = Object.entries({
    references: {},
    "alternative solutions": alternativesFor(outline),
  });

  // The two kinds of correct code take turns, so each plays every chapter in several positions.
  for (const [index, order] of orders.entries()) {
    const [name, work] = works[index % works.length]!;
    it(
      `the ${name} finish the finale in the order ${order.join(", ")}`,
      () => playHalfOfVictims(work, script, order, orders.slice(0, index)),
      900_000,
    );
  }
}
