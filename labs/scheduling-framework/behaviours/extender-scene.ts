import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import { noClient, noListers } from "@/labs/scheduler/framework/nothing";
import { Snapshot } from "@/labs/scheduler/framework/snapshot";
import { Nominator } from "@/labs/scheduling-queue/solution/nominator";
import { HttpClient } from "@/labs/world/http/client";
import { HttpServer } from "@/labs/world/http/server";
import { node } from "@/labs/world/manifests";
import type {
  ExtenderArgs,
  ExtenderConfig,
  ExtenderFilterResult,
  FrameworkPlugin,
  HostPriority,
  HttpRequest,
  HttpResponse,
  Json,
} from "@reconcile/api";
import { CallLog } from "./call-log";
import { pod } from "./scene";
import type { Context } from "./student";

type Answer = ExtenderFilterResult | readonly HostPriority[] | { readonly status: number };

/** A scheduler and extenders, a process each, 5 ms apart; each request is in the trace. `policy` is asked with the extender's name and the verb. */
export class ExtenderScene {
  readonly sim;
  /** Each request that reached an extender. */
  readonly requests: {
    readonly to: string;
    readonly request: HttpRequest;
    readonly args: ExtenderArgs;
  }[] = [];
  readonly #t: Context;
  readonly #clients = new Map<string, HttpClient>();
  readonly #host;

  constructor(
    t: Context,
    names: readonly string[],
    policy: (name: string, verb: string, args: ExtenderArgs) => Answer,
  ) {
    this.#t = t;
    this.sim = t.sim({ network: { delay: 5 } });
    for (const name of names) {
      this.sim.spawn(name, (cap) => {
        const http = new HttpServer(cap, async (request): Promise<HttpResponse> => {
          const args = JSON.parse(request.body ?? "{}") as ExtenderArgs;
          this.requests.push({ to: name, request, args });
          const answer = policy(name, request.url.split("/").at(-1) ?? "", args);
          if ("status" in answer) return { status: answer.status, headers: {}, body: "" };
          return {
            status: 200,
            headers: { "content-type": "application/json" },
            body: JSON.stringify(answer),
          };
        });
        return {
          start() {},
          onMessage: (from, message) => {
            http.onMessage(from, message);
          },
        };
      });
    }
    this.#host = this.sim.spawn(
      "scheduler",
      (cap) => {
        for (const name of names) this.#clients.set(name, new HttpClient(cap, name));
        return {
          start() {},
          cap,
          onMessage: (from, message) => {
            for (const [name, client] of this.#clients)
              if (name === from) client.onMessage(from, message);
          },
        };
      },
      {
        observe: (): Json => ({
          requests: this.requests
            .slice(-8)
            .map(({ to, request }) => `${to}: ${request.method} ${request.url}`),
        }),
      },
    );
  }

  get capabilities() {
    return this.#host.component!.cap;
  }

  extender(name: string, config: Partial<ExtenderConfig> = {}) {
    const client = this.#clients.get(name);
    return new this.#t.student.extender.HTTPExtender(
      {
        urlPrefix: `http://${name}/scheduler`,
        filterVerb: "filter",
        prioritizeVerb: "prioritize",
        ...config,
      },
      (request) => client!.roundTrip(request),
    );
  }

  /** What a promise comes to, in virtual time; an error's message. */
  async outcome<T>(what: string, action: () => Promise<T>): Promise<T | string> {
    this.sim.note(what);
    const settled = await this.sim.settle((async () => action())(), { maxEvents: 20_000 });
    if (settled.kind === "resolved") return settled.value;
    return settled.kind === "rejected"
      ? settled.error instanceof Error
        ? settled.error.message
        : String(settled.error)
      : `never settled (${settled.kind})`;
  }
}

export const namesOf = (args: ExtenderArgs) =>
  args.NodeNames ?? args.Nodes?.items.map(({ metadata }) => metadata?.name ?? "") ?? [];

/** Places one pod with the student's framework, one plugin and these extenders; the message if it does not work. */
export async function schedule(
  scene: ExtenderScene,
  t: Context,
  extenders: readonly ReturnType<ExtenderScene["extender"]>[],
  names: readonly string[],
  plugin?: FrameworkPlugin,
): Promise<{ readonly host: string }> {
  const snapshot = new Snapshot(names.map((name) => node(name)));
  const { clock, random } = scene.capabilities;
  const queue = Object.assign(new Nominator(), { activate: () => {} });
  const log = new CallLog(t, scene.sim);
  const framework = new t.student.framework.SchedulerFramework({
    clock,
    client: noClient,
    listers: noListers,
    snapshot: () => snapshot,
    queue: () => queue,
    plugins: () =>
      plugin === undefined ? [] : [{ plugin: names.length > 10 ? plugin : log.recorded(plugin) }],
  });
  const algorithm = new t.student.extender_algorithm.ExtenderAlgorithm(framework, extenders, {
    random,
  });
  const result = await scene.outcome("schedulePod", () =>
    algorithm.schedulePod(new MapCycleState(), pod("p"), snapshot),
  );
  return { host: typeof result === "string" ? result : result.suggestedHost };
}
