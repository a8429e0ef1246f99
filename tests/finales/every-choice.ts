/** Plays a finale with every combination of its choices: each order of its chapters, with each victim. */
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
 * Plays the chapters with the victims at these positions, and with the first victim after those.
 * Then it does the same for each other victim that it was offered, since a run cannot be copied.
 */
async function playEveryVictim(work: Work, script: FinaleScript, order: string[], given: number[]) {
  const finale = openFinale(work, script);
  let chapter = await finale.play({ chapter: "apply" });
  const chosen: number[] = [];
  const others: number[][] = [];
  const names: string[] = [];

  for (const [index, id] of order.entries()) {
    const { victims } = chapter.questions![id]!;
    if (index >= given.length)
      others.push(...[...victims.keys()].slice(1).map((other) => [...chosen, other]));

    chosen.push(given[index] ?? 0);
    const victim = victims[chosen.at(-1)!]!.id;
    names.push(`${id} ${victim}`);
    chapter = await finale.play({ chapter: id, victim });

    const ending = chapter.problem && chapter.stops.at(-1)!.title.en;
    expect(ending, names.join(", ")).toBeUndefined();
    expectNoFault([chapter]);
  }

  for (const other of others) await playEveryVictim(work, script, order, other);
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
      `the ${name} finish the finale with every victim, in the order ${order.join(", ")}`,
      () => playEveryVictim(work, script, order, []),
      900_000,
    );
  }
}
