import { ManualClock } from "@/lib/sim/manual-clock";
import type { CreateMode, WatcherMode, ZooKeeperWatcher } from "@/labs/api";
import { DataTree } from "@/labs/zk-recipes/solution/data_tree";
import {
  FastLeaderElection,
  totalOrderPredicate,
  type Vote,
} from "@/labs/zk-recipes/solution/fast_leader_election";
import { codeOf } from "@/labs/zk-recipes/solution/keeper_exception";
import { expiryTime, negotiateTimeout } from "@/labs/zk-recipes/solution/session_tracker";
import { WatchManager } from "@/labs/zk-recipes/solution/watch_manager";
import { topNamespace, validatePath } from "@/labs/zk-recipes/starter/path_utils";
import { Fields } from "../fields";
import type { Adapter } from "../types";

export const zookeeper: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  fields.string("from");
  const equal = (actual: unknown, what: string) =>
    fields.equal(actual, fields.value("expected"), what);
  const op = fields.string("op");
  switch (op) {
    case "validPath":
    case "validPathForSequential":
      equal(isValid(pathOf(fields), op === "validPathForSequential"), "whether it is valid");
      break;
    case "topNamespace":
      equal(
        fields.isNil("path") ? null : (topNamespace(fields.string("path")) ?? null),
        "the namespace",
      );
      break;
    case "voteWins":
      equal(
        totalOrderPredicate(voteOf(fields, "new"), voteOf(fields, "current")),
        "whether it wins",
      );
      break;
    case "elect":
      equal(elect(fields.list("servers").map(toVote), fields.numbers("up")), "the leader");
      break;
    case "sessionExpiry": {
      const now = fields.number("now");
      const timeout = fields.number("timeout");
      equal(expiryTime(now, timeout, fields.number("tickTime")), "the end");
      break;
    }
    case "sessionTimeout":
      equal(negotiateTimeout(fields.number("asked"), fields.number("tickTime")), "the timeout");
      break;
    case "watchModes":
      watchModes(fields.list("steps"));
      break;
    case "treeTrace":
      treeTrace(fields.list("steps"));
      break;
    default:
      fields.unknown("op");
  }
  fields.finish();
};

/** A path, or its code units if it is not well-formed text. */
function pathOf(fields: Fields): string {
  if (!fields.isNil("path")) return fields.string("path");
  return String.fromCharCode(...fields.numbers("codeUnits"));
}

function isValid(path: string, isSequential: boolean): boolean {
  try {
    validatePath(path, isSequential);
    return true;
  } catch (error) {
    if (codeOf(error) === undefined) throw error;
    return false;
  }
}

const voteOf = (fields: Fields, name: string) => toVote(fields.object(name));

function toVote(fields: Fields): Vote {
  const vote = {
    leader: fields.number("id"),
    zxid: BigInt(fields.string("zxid")),
    epoch: fields.number("epoch"),
  };
  fields.finish();
  return vote;
}

/** Lets the servers that are up send each other their votes, until they agree or all has been said. */
function elect(votes: readonly Vote[], up: readonly number[]): number | null {
  const clock = new ManualClock();
  const letters: (() => void)[] = [];
  const servers = new Map<number, FastLeaderElection>();
  for (const own of votes) {
    const { leader: id } = own;
    if (!up.includes(id)) continue;
    const sendToAll = (vote: Vote) => {
      for (const [other, server] of servers)
        if (other !== id) letters.push(() => server.receive(id, vote));
    };
    servers.set(id, new FastLeaderElection(own, votes.length, clock, sendToAll));
  }
  for (const server of servers.values()) server.lookForLeader();
  for (let letter = letters.shift(); letter !== undefined; letter = letters.shift()) letter();
  clock.advanceTo(1_000);
  const leaders = new Set([...servers.values()].map(({ leader }) => leader ?? null));
  if (leaders.size > 1) throw new Error(`the servers follow ${[...leaders].join(", ")}`);
  return [...leaders][0] ?? null;
}

function watchModes(steps: readonly Fields[]): void {
  const watches = new WatchManager();
  const watchers = new Map<string, ZooKeeperWatcher>();
  for (const step of steps) {
    const name = step.string("watcher");
    const watcher = watchers.get(name) ?? (() => {});
    watchers.set(name, watcher);
    const path = step.string("path");
    const mode = step.isNil("mode") ? undefined : (step.string("mode") as WatcherMode);
    const expected = step.boolean("expect");
    const action = step.string("do");
    if (action === "add") step.equal(watches.addWatch(path, watcher, mode), expected, "add");
    else if (action === "has")
      step.equal(watches.containsWatcher(path, watcher, mode), expected, "has");
    else if (action === "remove")
      step.equal(watches.removeWatch(path, watcher, mode), expected, "remove");
    else step.unknown("do");
    step.finish();
  }
}

const modes: Readonly<Record<string, CreateMode>> = {
  persistent: "PERSISTENT",
  ephemeral: "EPHEMERAL",
  persistentSequential: "PERSISTENT_SEQUENTIAL",
  ephemeralSequential: "EPHEMERAL_SEQUENTIAL",
};

/** Several sessions on one tree. Each has one watcher, as a connection is one. */
function treeTrace(steps: readonly Fields[]): void {
  const tree = new DataTree();
  const sessions = new Map<string, { readonly id: number; readonly watcher: ZooKeeperWatcher }>();
  let events: string[] = [];
  for (const step of steps) {
    const name = step.string("session");
    const session = sessions.get(name) ?? {
      id: sessions.size + 1,
      watcher: ({ type, path }) => events.push(JSON.stringify([name, type, path])),
    };
    sessions.set(name, session);
    events = [];
    let result: unknown;
    let error: string | undefined;
    try {
      result = carryOut(tree, step, session);
    } catch (thrown) {
      error = codeOf(thrown);
      if (error === undefined) throw thrown;
    }
    if (step.has("error")) step.equal(error, step.string("error"), "the error");
    else step.equal(error ?? result, step.value("result"), "the result");
    const expected = step.json<string[][]>("events").map((event) => JSON.stringify(event));
    step.equal([...events].sort(), expected.sort(), "the events");
    step.finish();
  }
}

function carryOut(
  tree: DataTree,
  step: Fields,
  session: { readonly id: number; readonly watcher: ZooKeeperWatcher },
): unknown {
  const action = step.string("do");
  if (action === "closeSession") {
    tree.dataWatches.removeWatcher(session.watcher);
    tree.childWatches.removeWatcher(session.watcher);
    tree.killSession(session.id);
    return "ok";
  }
  const path = step.string("path");
  const version = step.has("version") ? step.number("version") : -1;
  const data = step.has("data") ? step.string("data") : "";
  const watcher = step.has("watch") && step.boolean("watch") ? session.watcher : undefined;
  switch (action) {
    case "create": {
      const mode = step.has("mode") ? modes[step.string("mode")] : "PERSISTENT";
      if (mode === undefined) step.unknown("mode");
      return tree.create(path, data, mode, session.id);
    }
    case "delete":
      tree.delete(path, version);
      return "ok";
    case "setData":
      return tree.setData(path, data, version).version;
    case "exists":
      return tree.exists(path, watcher)?.version ?? null;
    case "getData":
      return tree.getData(path, watcher).data;
    case "getChildren":
      return tree.getChildren(path, watcher).sort();
    case "stat": {
      const { stat } = tree.getData(path);
      const found = [stat.version, stat.cversion, stat.numChildren];
      if (Array.isArray(step.value("result"))) return found;
      return { version: found[0], cversion: found[1], numChildren: found[2] };
    }
    case "addWatch": {
      const mode = step.string("mode");
      if (mode !== "persistent" && mode !== "persistentRecursive") step.unknown("mode");
      tree.addWatch(
        path,
        session.watcher,
        mode === "persistent" ? "PERSISTENT" : "PERSISTENT_RECURSIVE",
      );
      return "ok";
    }
    default:
      return step.unknown("do");
  }
}
