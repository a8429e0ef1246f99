import { newConflict, type Lease, type LeaseSpec } from "@/labs/api";
import type { LeaderElectionConfig } from "@/labs/leader-lease/solution/config";
import { LeaderElector } from "@/labs/leader-lease/solution/leader_elector";
import * as election from "@/labs/leader-lease/solution/lease_candidates";
import { LeaseLock } from "@/labs/leader-lease/solution/lease_lock";
import { World } from "@/labs/world/world";
import { Fields } from "../fields";
import type { Adapter } from "../types";
import { simulation } from "./simulated";

/** Cases of client-go's election over a Lease, and of the API server's choice of a leader. */
export const leaderElection: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  const op = fields.string("op");
  const run = runs[op];
  if (run === undefined) return fields.unknown("op");
  await run(fields);
  fields.finish();
};

const runs: Readonly<Record<string, (fields: Fields) => void | Promise<void>>> = {
  async acquireOrRenew(fields) {
    const rig = await rigOf(fields, fields.number("leaseDurationSeconds"));
    for (const step of fields.list("steps")) {
      await rig.sim.advance(step.number("atMs") - rig.sim.now);
      const from = rig.requests.length;
      const success = await rig.elector.tryAcquireOrRenew();
      const written = rig.requests.slice(from).filter((request) => request !== "get");
      rig.compare(step.object("expected"), success, written.join(" and ") || null);
      step.finish();
    }
  },
  async coordinatedRenew(fields) {
    const rig = await rigOf(fields, 10, { coordinated: true });
    rig.compare(fields.object("expected"), await rig.elector.tryCoordinatedRenew());
  },
  async release(fields) {
    const rig = await rigOf(fields, 10);
    const { spec } = rig;
    if (spec !== undefined) rig.elector.observedRecord = spec;
    const conflicts = fields.number("conflicts");
    for (let i = 1; i <= conflicts; i++) rig.failing.add(i);
    rig.compare(fields.object("expected"), await rig.elector.release());
  },
  async requests(fields) {
    const rig = new Rig("baz", 10);
    for (const number of fields.json<number[]>("failingUpdates")) rig.failing.add(number);
    for (let tries = 0; tries <= fields.number("renewals"); tries++)
      await rig.elector.tryAcquireOrRenew();
    fields.equal(rig.requests, fields.strings("expected"), "the requests");
  },
  health(fields) {
    const { elector, sim } = new Rig(
      fields.string("identity"),
      fields.number("leaseDurationMs") / 1000,
    );
    elector.observedRecord = { holderIdentity: fields.string("holder") };
    elector.observedTime = sim.now - fields.number("sinceObservedMs");
    const tolerance = fields.number("toleranceMs");
    fields.equal(
      succeeds(() => elector.check(tolerance)),
      fields.boolean("expected"),
      "whether it is healthy",
    );
  },
  config(fields) {
    const identity = fields.string("identity");
    const times = {
      leaseDuration: fields.number("leaseDurationMs"),
      renewDeadline: fields.number("renewDeadlineMs"),
      retryPeriod: fields.number("retryPeriodMs"),
    };
    fields.equal(
      succeeds(() => new Rig(identity, 10, times)),
      fields.boolean("expected"),
      "whether the settings are accepted",
    );
  },
  compareCandidates(fields) {
    const a = candidateOf(fields.object("a"));
    const b = candidateOf(fields.object("b"));
    fields.equal(election.compareCandidates(a, b), fields.number("expected"), "the order");
  },
  validCandidate(fields) {
    const candidate = candidateOf(fields.object("candidate"));
    fields.equal(election.isValidCandidate(candidate), fields.boolean("expected"), "validity");
  },
  pickLeader(fields) {
    const best = election.pickBestLeader(fields.list("candidates").map(candidateOf));
    fields.equal(best?.name ?? null, fields.json("expected"), "the leader");
  },
  shouldReelect(fields) {
    const candidates = fields.list("candidates").map(candidateOf);
    const leader = candidateOf(fields.object("leader"));
    const expected = fields.boolean("expected");
    fields.equal(election.shouldReelect(candidates, leader), expected, "whether to elect anew");
  },
  pickStrategy(fields) {
    const candidates = fields.list("candidates").map(candidateOf);
    let strategy: string | null = null;
    succeeds(() => (strategy = election.pickBestStrategy(candidates)));
    fields.equal(strategy, fields.json("expected"), "the strategy");
  },
};

/** An elector over a stored lease, and what it asks for. */
class Rig {
  readonly sim = simulation();
  readonly requests: string[] = [];
  /** Numbers of the updates that meet a conflict, counted from 1. */
  readonly failing = new Set<number>();
  readonly elector: LeaderElector;
  readonly #world = new World(this.sim);
  #updates = 0;

  constructor(identity: string, seconds: number, config: Partial<LeaderElectionConfig> = {}) {
    const leases = this.leases;
    const asked = (verb: string) => void this.requests.push(verb);
    this.elector = new LeaderElector({
      leaseDuration: seconds * 1000,
      renewDeadline: seconds * 600,
      retryPeriod: seconds * 100,
      clock: this.sim.clock,
      random: this.sim.random,
      callbacks: { onStartedLeading() {}, onStoppedLeading() {} },
      lock: new LeaseLock({
        name: "bar",
        identity,
        client: {
          get: (name) => (asked("get"), leases.get(name)),
          create: (lease) => (asked("create"), leases.create(lease)),
          update: async (lease) => {
            asked("update");
            if (this.failing.has(++this.#updates)) {
              throw newConflict(
                { group: "coordination.k8s.io", resource: "leases" },
                "bar",
                "the object has been modified",
              );
            }
            return leases.update(lease);
          },
        },
      }),
      ...config,
    });
  }

  get leases() {
    return this.#world.client.leases("foo");
  }

  get spec(): LeaseSpec | undefined {
    return this.#world.objects<Lease>("leases", "coordination.k8s.io")[0]?.spec;
  }

  compare(expected: Fields, success: boolean, writes?: string | null): void {
    expected.equal(success, expected.boolean("success"), "success");
    expected.equal(this.spec?.holderIdentity ?? "", expected.string("holder"), "the holder");
    if (expected.has("transitions"))
      expected.equal(this.spec?.leaseTransitions ?? 0, expected.number("transitions"), "changes");
    if (writes !== undefined) expected.equal(writes, expected.json("writes"), "what was written");
    expected.finish();
  }
}

/** The rig of a case that says what is stored, and how long ago this was seen. */
async function rigOf(
  fields: Fields,
  seconds: number,
  config: Partial<LeaderElectionConfig> = {},
): Promise<Rig> {
  const rig = new Rig(fields.string("identity"), seconds, config);
  const spec = fields.json<LeaseSpec | null>("lease");
  if (spec !== null) await rig.leases.create({ metadata: { name: "bar" }, spec });
  if (fields.has("observedAgeMs")) {
    rig.elector.observedRecord = spec ?? {};
    rig.elector.observedTime = rig.sim.now - fields.number("observedAgeMs");
  }
  return rig;
}

function candidateOf(fields: Fields): election.LeaseCandidate {
  const text = (name: string) => (fields.has(name) ? { [name]: fields.string(name) } : {});
  const candidate = {
    name: fields.string("name"),
    created: fields.has("createdMs") ? fields.number("createdMs") : 0,
    ...text("emulationVersion"),
    ...text("binaryVersion"),
    ...text("strategy"),
  };
  fields.finish();
  return candidate;
}

function succeeds(call: () => unknown): boolean {
  try {
    call();
    return true;
  } catch {
    return false;
  }
}
