import type { Pod, WatchEvent } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { cacheEvent, pod, prefix, told } from "./pods";
import type { Context } from "./student";

interface Options {
  readonly initial?: readonly WatchEvent<Pod>[];
  readonly resourceVersion?: number;
  readonly chanSize?: number;
  readonly key?: string;
  readonly selected?: (object: Pod) => boolean;
}

/** A watcher as a process, and its reader. */
export function watcherOf(t: Context, options: Options = {}) {
  const sim = t.sim();
  let forgotten = 0;

  const host = sim.spawn(
    "watcher",
    () => ({
      start() {},
      watcher: new t.student.cache_watcher.CacheWatcher<Pod>({
        initial: [],
        resourceVersion: 10,
        chanSize: 3,
        key: prefix,
        selected: () => true,
        forget: () => {
          forgotten++;
        },
        ...options,
      }),
    }),
    {
      observe: ({ watcher }) => ({
        waiting: ((watcher as unknown as { input?: unknown[] }).input ?? []).length,
      }),
    },
  );

  const { watcher } = host.component!;

  return {
    sim,
    watcher,
    forgotten: () => forgotten,
    /** Adds events of the pod web; what each add answered. */
    add: (...versions: number[]): boolean[] =>
      versions.map((version) => {
        sim.note(`add MODIFIED web@${version}`);
        const added = watcher.add(
          frozen(cacheEvent("MODIFIED", pod("web", version), { before: pod("web", version - 1) })),
        );
        host.observe();
        return added;
      }),
    /** Reads what is there now: events, then "end" or "waiting". */
    async read(most = 20): Promise<string[]> {
      const lines: string[] = [];
      while (lines.length < most) {
        let line = "waiting";
        void watcher.next().then(
          (event) => {
            line = event === undefined ? "end" : told(event);
          },
          (error: unknown) => sim.reportUnhandled(error),
        );
        await sim.advance(0);
        lines.push(line);
        host.observe();
        if (line === "end" || line === "waiting") break;
      }
      return lines;
    },
  };
}
