import type { Random } from "@reconcile/api";
import type { Modules } from "./student";

type Call = readonly [
  session: number,
  call: "create" | "delete" | "setData" | "read" | "children" | "exists" | "watch" | "end",
  path: string,
  detail: number,
];

/** Calls of three sessions on a small tree, so that they often meet. */
export function drawCalls(random: Random, count: number): Call[] {
  const paths = ["/a", "/b", "/a/x", "/a/y", "/a/x/z", "/b/x"];
  const calls = ["create", "create", "delete", "setData", "read", "children", "exists"] as const;
  return Array.from({ length: count }, () => {
    const chance = random.next();
    const call = chance < 0.04 ? "end" : chance < 0.08 ? "watch" : random.pick(calls);
    return [random.int(1, 3), call, random.pick(paths), random.int(0, 7)] as const;
  });
}

const modes = [
  "PERSISTENT",
  "PERSISTENT",
  "PERSISTENT_SEQUENTIAL",
  "EPHEMERAL",
  "EPHEMERAL_SEQUENTIAL",
] as const;

/** What each call returns, and which events it leads to. */
export function playCalls(modules: Modules, calls: readonly Call[]): string[] {
  const tree = new modules.data_tree.DataTree();
  let events: string[] = [];
  const watchers = [0, 1, 2, 3].map(
    (session) => (event: { readonly type: string; readonly path: string }) => {
      events.push(`${session} ${event.type} ${event.path}`);
    },
  );

  return calls.map(([session, call, path, detail]) => {
    events = [];
    const watcher = detail % 2 === 0 ? watchers[session] : undefined;
    const version = detail < 4 ? -1 : detail - 4;

    const carryOut = (): unknown => {
      switch (call) {
        case "create":
          return tree.create(path, String(detail), modes[detail % modes.length], session);
        case "delete":
          return tree.delete(path, version);
        case "setData":
          return tree.setData(path, String(detail), version).version;
        case "read":
          return tree.getData(path, watcher).data;
        case "children":
          return [...tree.getChildren(path, watcher)].sort();
        case "exists": {
          const stat = tree.exists(path, watcher);
          return stat && [stat.version, stat.cversion, stat.ephemeralOwner, stat.numChildren];
        }
        case "watch":
          return tree.addWatch(
            path,
            watchers[session]!,
            detail < 4 ? "PERSISTENT" : "PERSISTENT_RECURSIVE",
          );
        case "end":
          tree.dataWatches.removeWatcher(watchers[session]!);
          tree.childWatches.removeWatcher(watchers[session]!);
          return tree.killSession(session);
      }
    };

    let result: unknown;
    try {
      result = carryOut();
    } catch (error) {
      result = modules.keeper_exception.codeOf(error);
      if (result === undefined) throw error;
    }
    // In which order several clients hear of one change is open.
    return [session, call, path, JSON.stringify(result ?? null), ...events.sort()].join(" ");
  });
}
