import type { ChapterScript, FinaleScript } from "../script";
import { apply } from "./apply";
import { deleteCluster } from "./chapters/delete";
import { loseDisk } from "./chapters/disk";
import { kill } from "./chapters/kill";
import { scale } from "./chapters/scale";
import { OperatorRun } from "./run";

type Chapter = ChapterScript<OperatorRun>;

/** These chapters can follow the first in any order. */
const changes: Readonly<Record<string, Chapter>> = { scale, kill, disk: loseDisk };

/** Offers a chapter only while the EtcdCluster exists, and once other chapters have been played. */
const offer = (id: string, chapter: Chapter, after: readonly string[] = []): [string, Chapter] => [
  id,
  {
    ask(run) {
      const isDue = after.every((other) => run.played.has(other));
      return isDue && run.database.stateAt().cluster ? chapter.ask(run) : undefined;
    },
    async play(run, victim) {
      await chapter.play(run, victim);
      run.played.add(id);
    },
  },
];

export const operatorScript: FinaleScript<OperatorRun> = {
  createRun: (options, own) => new OperatorRun(options, own),
  apply,
  chapters: Object.fromEntries([
    ...Object.entries(changes).map(([id, chapter]) => offer(id, chapter)),
    offer("delete", deleteCluster, Object.keys(changes)),
  ]),
};
