import { newResourceExpired, newServiceUnavailable, newTooManyRequests } from "@reconcile/api";
import type { Connection } from "../solution/connection";
import type { Call, Result } from "../starter/agent";
import { nodeCount } from "./pods";

/** The server's capacity in each second. Opening a watch costs 1, and a list `listCost`; a rejection is free. */
export const capacity = 2_000;
const listCost = 4;
/** How far back a watch can resume, in seconds. Resource versions are times in seconds, plus `versionAtStart`. */
const history = 180;
const versionAtStart = 10_000;
const latency = 50;
/** An agent that has sent this many requests is given up on. */
const maxCalls = 120;

export type Agent = Pick<Connection, keyof Connection>;

export interface Incident {
  /** `start`: all agents start at once. `network`: all watches break. `restart`: the server also loses its history. */
  readonly kind: "start" | "network" | "restart";
  /** How long the server is unreachable, in seconds. */
  readonly downFor: number;
}

/** All counts are scaled up to 5,000 agents. */
export interface Recovery {
  /** Requests in each second. */
  readonly accepted: number[];
  readonly failed: number[];
  readonly lists: number;
  /** Responses with 429. */
  readonly rejected: number;
  /** The most requests in one second once the server is reachable. */
  readonly peak: number;
  /** When the last agent was watching, in seconds; undefined if that took over 10 minutes. */
  readonly recoveredAt: number | undefined;
}

/** Plays an incident that begins at time 0. Each agent stands for an equal share of the nodes. */
export function runHerd(agents: readonly Agent[], { kind, downFor }: Incident): Recovery {
  const weight = nodeCount / agents.length;
  const unreachable: Result = {
    kind: "failed",
    error: newServiceUnavailable("no route to the API server"),
  };
  const busy: Result = { kind: "failed", error: newTooManyRequests("try again later", 1) };
  const expired: Result = { kind: "failed", error: newResourceExpired("too old resource version") };
  const due: { agent: Agent; call: Call; at: number; calls: number }[][] = [];

  const plan = (agent: Agent, call: Call, now: number, calls: number) => {
    const at = now + Math.max(call.after, 0) + latency;
    if (calls < maxCalls && at < 600_000)
      (due[Math.floor(at / 1000)] ??= []).push({ agent, call, at, calls });
  };

  for (const agent of agents) {
    plan(
      agent,
      kind === "start" ? agent.first() : watchingQuietNode(agent).next(unreachable, 0),
      0,
      1,
    );
  }

  const load = { accepted: [] as number[], failed: [] as number[], lists: 0, rejected: 0, peak: 0 };
  let watching = 0;

  for (let second = 0; second < due.length; second++) {
    const oldest =
      versionAtStart + Math.max(second - history, kind === "restart" ? downFor : -Infinity);
    let room = capacity;

    const answer = ({ verb, options }: Call): Result | undefined => {
      const cost = weight * (verb === "list" ? listCost : 1);
      if (second < downFor) return unreachable;
      if (cost > room) return busy;
      room -= cost;
      if (verb === "list")
        return { kind: "listed", resourceVersion: String(versionAtStart + second) };
      return Number(options.resourceVersion) >= oldest ? undefined : expired;
    };

    let accepted = 0;
    let failed = 0;
    for (const { agent, call, at, calls } of due[second] ?? []) {
      const result = answer(call);
      if (result?.kind === "failed") failed += weight;
      else accepted += weight;
      if (result === busy) load.rejected += weight;
      if (result?.kind === "listed") load.lists += weight;
      if (result === undefined) watching++;
      else plan(agent, agent.next(result, at), at, calls + 1);
    }

    load.accepted.push(accepted);
    load.failed.push(failed);
    if (second >= downFor) load.peak = Math.max(load.peak, accepted + failed);
  }

  return { ...load, recoveredAt: watching === agents.length ? due.length : undefined };
}

/** The agent listed 4 minutes ago, and none of its pods has changed since. */
function watchingQuietNode(agent: Agent): Agent {
  agent.first();
  const { options } = agent.next(
    { kind: "listed", resourceVersion: String(versionAtStart - 240) },
    -240_000,
  );
  if (options.allowWatchBookmarks) agent.onEvent(String(versionAtStart - 10));
  return agent;
}
