import type {
  Clock,
  FlowSchema,
  PriorityLevelConfiguration,
  RequestInfo,
  UserInfo,
} from "@reconcile/api";
import { defaultLevels, defaultSchemas, mandatoryLevels, mandatorySchemas } from "./bootstrap";
import { allocate, claimOf, limitsOf, type LevelLimits } from "./borrowing";
import { classify, flowDistinguisher } from "./classify";
import {
  canBeDealt,
  seatsOf,
  type Outcome,
  type QueuingConfig,
  type WorkEstimate,
} from "./flow_request";
import { QueueSet } from "./queue_set";
import { SeatDemandMeter } from "./seat_demand";

/**
 * Given. Combines your code into a flow controller, which classifies requests, queues them, and
 * lets priority levels borrow seats (util/flowcontrol/apf_controller.go).
 */

/** How often seats are redistributed among levels, in ms. */
export const borrowingAdjustmentPeriod = 10_000;
/** The sum of `--max-requests-inflight` and `--max-mutating-requests-inflight`. */
export const defaultServerConcurrencyLimit = 600;

export interface FlowControlConfig {
  readonly clock: Clock;
  /** The server's total number of seats. Defaults to 600. */
  readonly serverConcurrencyLimit?: number;
  /**
   * Estimates how many seats a request needs. If omitted, every request takes one seat. `maxSeats`
   * is the level's per-request limit, or 0 if it has none.
   */
  readonly estimateWork?: (info: RequestInfo, url: string, maxSeats: number) => WorkEstimate;
}

/** A priority level and its runtime state. */
export interface Level {
  readonly configuration: PriorityLevelConfiguration;
  readonly limits: LevelLimits;
  readonly queues: QueueSet;
  readonly demand: SeatDemandMeter;
}

/** The schema, priority level and flow that a request is assigned to. */
export interface Classification {
  readonly schema: FlowSchema;
  readonly level: Level;
  /** The schema's name and the flow distinguisher, such as `service-accounts/alice`. */
  readonly flow: string;
}

const oneSeat: WorkEstimate = { initialSeats: 1, finalSeats: 0, additionalLatency: 0 };

export class FlowController {
  levels = new Map<string, Level>();
  readonly #config: FlowControlConfig;
  readonly #serverLimit: number;
  #schemas: readonly FlowSchema[] = [];

  /** Starts with a new cluster's default configuration. */
  constructor(config: FlowControlConfig) {
    this.#config = config;
    this.#serverLimit = config.serverConcurrencyLimit ?? defaultServerConcurrencyLimit;
    this.configure(defaultLevels, defaultSchemas);
  }

  /**
   * Applies a new configuration. Invalid objects are ignored, and the mandatory ones are always
   * present. If a level is removed, the requests already in it still run to completion.
   */
  configure(levels: readonly PriorityLevelConfiguration[], schemas: readonly FlowSchema[]): void {
    const all = withMissing(levels.filter(isSound), mandatoryLevels);
    const limits = limitsOf(all, this.#serverLimit);
    this.levels = new Map(all.map((each, i) => [nameOf(each), this.#level(each, limits[i]!)]));
    const isUsable = ({ spec }: FlowSchema) =>
      this.levels.has(spec?.priorityLevelConfiguration.name ?? "");
    this.#schemas = withMissing(schemas.filter(isUsable), mandatorySchemas);
    this.adjustLimits();
  }

  /** Starts redistributing seats periodically. Returns a function that stops it. */
  start(): () => void {
    const { clock } = this.#config;
    const adjust = () => {
      this.adjustLimits();
      timer = clock.setTimer(borrowingAdjustmentPeriod, adjust);
    };
    let timer = clock.setTimer(borrowingAdjustmentPeriod, adjust);
    return () => void timer.stop();
  }

  classify(info: RequestInfo, user: UserInfo): Classification {
    const schema =
      classify(this.#schemas, info, user) ??
      this.#schemas.find((each) => nameOf(each) === "catch-all")!;
    const level = this.levels.get(schema.spec!.priorityLevelConfiguration.name)!;
    return { schema, level, flow: `${nameOf(schema)}/${flowDistinguisher(schema, info, user)}` };
  }

  /** Executes a request once its level has seats for it, or rejects it. */
  async handle(
    { level, flow }: Classification,
    request: { readonly info: RequestInfo; readonly url: string; readonly waitLimit: number },
    execute: () => Promise<void>,
  ): Promise<Outcome> {
    const { estimateWork = () => oneSeat } = this.#config;
    const work = estimateWork(request.info, request.url, maxSeatsOf(level));
    level.demand.add(seatsOf(work));
    try {
      const { waitLimit } = request;
      return await level.queues.handle({ flow, hash: hashOf(flow), work, waitLimit }, execute);
    } finally {
      level.demand.add(-seatsOf(work));
    }
  }

  /**
   * Redistributes the seats based on each level's demand since the last call
   * (updateBorrowingLocked).
   */
  adjustLimits(): void {
    const demands = [...this.levels.values()].map((level) => ({
      level,
      demand: level.demand.endPeriod(),
    }));
    const [exempt, others] = [true, false].map((wanted) =>
      demands.filter(({ level }) => isExempt(level.configuration) === wanted),
    ) as [typeof demands, typeof demands];
    const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);
    const nominal = sum(demands.map(({ level }) => level.limits.nominal));
    // Exempt requests run whether or not seats are available.
    const taken = sum(exempt.map(({ level, demand }) => Math.max(level.limits.min, demand.peak)));
    const claims = others.map(({ level, demand }) => claimOf(level.limits, demand));
    const least = sum(others.map(({ level }) => level.limits.min));
    const claimed = sum(claims.map(({ lower }) => lower));
    let seats = others.map(({ level }) => level.queues.concurrencyLimit);
    if (nominal - taken > claimed) seats = allocate(nominal, claims) ?? seats;
    else {
      const part = Math.max(0, (nominal - taken - least) / Math.max(1, claimed - least));
      seats = others.map(
        ({ level: { limits } }, i) => limits.min + (claims[i]!.lower - limits.min) * part,
      );
    }
    for (const [i, { level }] of others.entries())
      level.queues.setConcurrencyLimit(Math.round(seats[i]!));
  }

  #level(configuration: PriorityLevelConfiguration, limits: LevelLimits): Level {
    const { clock } = this.#config;
    const known = this.levels.get(nameOf(configuration));
    const queuing = JSON.stringify(queuingOf(configuration));
    if (known !== undefined && JSON.stringify(queuingOf(known.configuration)) === queuing)
      return { ...known, configuration, limits };
    const limit = isExempt(configuration)
      ? Infinity
      : limits.nominal - Math.floor((limits.nominal - limits.min) / 2);
    return {
      configuration,
      limits,
      queues: new QueueSet(clock, queuingOf(configuration), limit),
      demand: new SeatDemandMeter(clock),
    };
  }
}

/**
 * A request may take at most 15% of its level's seats, and never so many that the queues in one
 * hand cannot all be served at once.
 */
function maxSeatsOf({ configuration, limits: { nominal } }: Level): number {
  const { queues, handSize } = queuingOf(configuration);
  if (queues === 0) return 0;
  return Math.max(1, Math.min(Math.ceil(nominal * 0.15), Math.floor(nominal / handSize)));
}

function queuingOf({ spec }: PriorityLevelConfiguration): QueuingConfig {
  const { type, queuing = {} } = spec?.limited?.limitResponse ?? { type: "Reject" };
  if (type === "Reject") return { queues: 0, handSize: 0, queueLengthLimit: 0 };
  const { queues = 64, handSize = 8, queueLengthLimit = 50 } = queuing;
  return { queues, handSize, queueLengthLimit };
}

function isSound(level: PriorityLevelConfiguration): boolean {
  const queuing = queuingOf(level);
  return (
    isExempt(level) === (nameOf(level) === "exempt") &&
    (queuing.queues === 0 || canBeDealt(queuing))
  );
}

function isExempt({ spec }: PriorityLevelConfiguration): boolean {
  return spec?.type === "Exempt";
}

function nameOf({ metadata }: FlowSchema | PriorityLevelConfiguration): string {
  return metadata?.name ?? "";
}

function withMissing<T extends FlowSchema | PriorityLevelConfiguration>(
  given: readonly T[],
  mandatory: readonly T[],
): readonly T[] {
  const names = given.map(nameOf);
  return [...given, ...mandatory.filter((each) => !names.includes(nameOf(each)))];
}

/** A 64-bit hash (FNV-1a). Kubernetes uses the first bytes of a SHA-256 hash. */
function hashOf(text: string): bigint {
  let hash = 0xcbf29ce484222325n;
  for (const character of text)
    hash = BigInt.asUintN(64, (hash ^ BigInt(character.codePointAt(0)!)) * 0x100000001b3n);
  return hash;
}
