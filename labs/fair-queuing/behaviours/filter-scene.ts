import type { HttpResponse, Json, RequestContext } from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import type { FlowController } from "../solution/flow_controller";
import { infoOf } from "./schemas";
import type { Context } from "./student";

const groups: Readonly<Record<string, readonly string[]>> = {
  root: ["system:masters"],
  robot: ["system:serviceaccounts"],
  kubelet: ["system:nodes"],
};

/** A request through the filter. */
export interface Sent {
  readonly who: string;
  readonly what: string;
  readonly sentAt: number;
  /** When the handler behind the filter was called. */
  startedAt?: number;
  answeredAt?: number;
  response?: HttpResponse;
  error?: unknown;
}

/** An API server that consists of the student's filter and a handler, with the configuration of a new cluster. */
export class FilterScene {
  readonly sim: Simulation;
  readonly sent: Sent[] = [];
  readonly controller: FlowController;
  readonly #executing = new Map<string, number>();
  readonly #waiting = new Map<string, number>();
  readonly #send: (sent: Sent, takes: number) => void;

  constructor(t: Context, { seats }: { seats: number }) {
    this.sim = t.sim();
    const { flow_controller, dropped_requests, priority_and_fairness, bootstrap } = t.student;
    const { clock } = this.sim;
    this.controller = new flow_controller.FlowController({ clock, serverConcurrencyLimit: seats });

    const withUID = <T extends { readonly metadata?: { readonly name?: string } }>(
      objects: readonly T[],
      kind: string,
    ) =>
      objects.map((object) => ({
        ...object,
        metadata: { ...object.metadata, uid: `${kind}-of-${object.metadata?.name}` },
      }));
    this.controller.configure(
      withUID(bootstrap.defaultLevels, "uid"),
      withUID(bootstrap.defaultSchemas, "uid"),
    );

    const filter = priority_and_fairness.withPriorityAndFairness(
      this.controller,
      new dropped_requests.DroppedRequests(clock),
    );
    const process = this.sim.spawn("apiserver", () => ({ start() {} }), {
      observe: () => this.#show(seats),
    });

    this.#send = (sent, takes) => {
      const [method = "", url = ""] = sent.what.split(" ");
      const takesSeat = !url.endsWith("/log");
      const context: RequestContext = {
        info: infoOf(sent.what),
        user: {
          username: sent.who,
          groups: [...(groups[sent.who] ?? []), "system:authenticated"],
        },
        audit: {},
      };

      const handler = filter(async () => {
        sent.startedAt = this.sim.now;
        count(this.#waiting, sent, -1);
        // Following logs takes no seat.
        if (takesSeat) count(this.#executing, sent, 1);
        process.observe();
        await clock.sleep(takes);
        return { status: 200, headers: { "content-type": "application/json" }, body: "{}" };
      });

      count(this.#waiting, sent, 1);
      (async () => handler({ method, url, headers: {} }, context))()
        .then(
          (response) => {
            sent.response = response;
          },
          (error: unknown) => {
            sent.error = error;
          },
        )
        .finally(() => {
          sent.answeredAt = this.sim.now;
          if (sent.startedAt === undefined) count(this.#waiting, sent, -1);
          else if (takesSeat) count(this.#executing, sent, -1);
          process.observe();
        });
    };
  }

  /** The server in the trace: whose requests are carried out, and whose are waiting. */
  #show(limit: number): Json {
    const total = (counts: ReadonlyMap<string, number>) =>
      [...counts.values()].reduce((sum, each) => sum + each, 0);
    return {
      limit,
      executing: [...this.#executing].map(([flow, seats]) => ({ flow, seats })),
      queues: [
        {
          length: total(this.#waiting),
          flows: [...this.#waiting].flatMap(([flow, length]) =>
            Array.from({ length: Math.min(length, 4) }, () => flow),
          ),
        },
      ],
    };
  }

  /** Sends requests such as `GET /api/v1/pods`, each of which takes so many ms, and lets them arrive. */
  async send(who: string, what: string, { takes = 10, count = 1 } = {}): Promise<Sent[]> {
    const all = Array.from({ length: count }, () => ({ who, what, sentAt: this.sim.now }) as Sent);
    this.sim.note(`${who}: ${what}${count > 1 ? ` × ${count}` : ""}`);
    this.sent.push(...all);
    for (const sent of all) this.#send(sent, takes);
    await this.advance(0);
    this.sim.process("apiserver").observe();
    return all;
  }

  async advance(ms: number): Promise<void> {
    await this.sim.advance(ms);
    const failed = this.sent.find(({ error }) => error !== undefined);
    if (failed !== undefined) throw failed.error;
  }
}

/** Counts the requests of each user. */
function count(counts: Map<string, number>, { who }: Sent, by: number): void {
  counts.set(who, (counts.get(who) ?? 0) + by);
}

/** The status code, or what the request is doing. */
export function stateOf({ response, startedAt, answeredAt }: Sent): string {
  if (response !== undefined) return String(response.status);
  if (answeredAt !== undefined) return "no response: is a return missing?";
  return startedAt === undefined ? "waiting" : "executing";
}
