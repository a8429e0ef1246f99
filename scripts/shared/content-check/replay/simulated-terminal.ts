import { setImmediate as drain } from "node:timers/promises";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { Session } from "@/cluster/session/session";
import { Player } from "@/cluster/session/player";
import { isWatch, readingTime, type Mission } from "@/lib/contract/mission";
import { variantOf } from "@/lib/contract/mission-variant";
import { InterruptedCommandError, type Terminal } from "./replay";

/** In virtual ms. A command that takes longer gets Ctrl+C. */
const longestCommand = 300_000;

/** A reader ends a try-it's watch after this long. */
const watchTime = 10_000;

/** The page's shell on a new cluster, which is empty or set up for a try-it. */
export async function simulatedTerminal(kit: ClusterBundle, tryIt?: Mission): Promise<Terminal> {
  const options = { kit, drain: () => drain() };
  const session = tryIt
    ? (await Player.start(options, variantOf(tryIt, 1))).session
    : new Session(options);
  const { sim } = session.live;
  await session.tick(0);
  session.takeOutput();
  return {
    name: "The course's cluster",
    patience: 120_000,
    sleep: (ms) => session.tick(ms),
    async run({ command, files }) {
      for (const [name, text] of Object.entries(files)) session.shell.files.set(name, text);
      const deadline = sim.now + (tryIt && isWatch(command) ? watchTime : longestCommand);
      session.run([command], true);
      await session.tick(0, () => sim.now < deadline);
      const isUnfinished = session.isUrgent && !isWatch(command);
      session.interrupt();
      await session.tick(tryIt ? readingTime : 0);
      const output = session
        .takeOutput()
        .map(({ kind, text }) => (kind === "command" || kind === "fixReview" ? "" : text))
        .join("");
      if (!isUnfinished) return output;
      throw new InterruptedCommandError(
        `This command did not finish within ${longestCommand / 60_000} minutes of the cluster's time. Split a long wait into several commands:`,
        output,
      );
    },
  };
}
