import { describe, expect, it } from "vitest";
import type { HttpResponse, RequestHandler } from "@reconcile/api";
import { ManualClock } from "@/lib/sim/manual-clock";
import { withAuthentication } from "../handler-chain/solution/authentication";
import { withRequestInfo } from "../handler-chain/solution/request_info_filter";
import { withTimeout } from "../handler-chain/solution/timeout";
import { defaultLevels, defaultSchemas } from "./solution/bootstrap";
import { DroppedRequests } from "./solution/dropped_requests";
import { FlowController } from "./solution/flow_controller";
import { withPriorityAndFairness } from "./solution/priority_and_fairness";
import { estimateWork } from "./solution/work_estimator";

const settled = () => new Promise<void>((resolve) => void setImmediate(resolve));

describe("seats that the exempt level takes", () => {
  const names = ["workload-high", "workload-low", "catch-all"];
  const serverConcurrencyLimit = 870;

  /** The limits after two periods in which the levels asked for so many seats. */
  function limitsWith(exempt: number, low = 2000) {
    const clock = new ManualClock();
    const controller = new FlowController({ clock, serverConcurrencyLimit });
    controller.configure(
      defaultLevels.filter(({ metadata }) => [...names, "exempt"].includes(metadata?.name ?? "")),
      defaultSchemas,
    );
    controller.levels.get("exempt")!.demand.add(exempt);
    for (const name of names)
      controller.levels.get(name)!.demand.add(name === "workload-low" ? low : 2000);
    for (const time of [10_000, 20_000]) {
      clock.advanceTo(time);
      controller.adjustLimits();
    }
    return names.map((name) => controller.levels.get(name)!.queues.concurrencyLimit);
  }

  it("leave the others what they lend to nobody, even if there is less", () => {
    expect(limitsWith(1000)).toEqual([120, 60, 30]);
  });

  it("are missed by the others in proportion to what they may lend", () => {
    expect(limitsWith(870 - (180 + 330 + 30))).toEqual([180, 330, 30]);
  });

  it("come first from a level that does not need its own", () => {
    expect(limitsWith(540, 1)).toEqual([240, 60, 30]);
  });
});

describe("configuration", () => {
  it("keeps what is mandatory, and ignores broken levels with their schemas", () => {
    const controller = new FlowController({ clock: new ManualClock() });
    controller.configure(
      [
        {
          metadata: { name: "broken" },
          spec: {
            type: "Limited",
            limited: { limitResponse: { type: "Queue", queuing: { queues: 4, handSize: 5 } } },
          },
        },
      ],
      defaultSchemas.map((schema) => ({
        ...schema,
        spec: { ...schema.spec, priorityLevelConfiguration: { name: "broken" } },
      })),
    );
    expect([...controller.levels.keys()].sort()).toEqual(["catch-all", "exempt"]);
    const info = { isResourceRequest: false, path: "/version", verb: "get" };
    const { schema } = controller.classify(
      { ...info, namespace: "" } as Parameters<typeof controller.classify>[0],
      { username: "alice", groups: ["system:authenticated"] },
    );
    expect(schema.metadata?.name).toBe("catch-all");
  });

  it("sends a user without groups, whom no default schema matches, to catch-all", () => {
    const controller = new FlowController({ clock: new ManualClock() });
    const info = { isResourceRequest: false, path: "/healthz", verb: "get", namespace: "" };
    const { flow, level } = controller.classify(info as never, { username: "carol" });
    expect([flow, level.configuration.metadata?.name]).toEqual(["catch-all/carol", "catch-all"]);
  });

  it("leaves requests alone that are under way when their level changes", async () => {
    const clock = new ManualClock();
    const controller = new FlowController({ clock });
    const info = { isResourceRequest: false, path: "/", verb: "get", namespace: "" };
    const request = { info: info as never, url: "/", waitLimit: 15_000 };
    const classification = controller.classify(request.info, { groups: ["system:authenticated"] });
    const outcome = controller.handle(classification, request, () => clock.sleep(100));
    await settled();
    controller.configure([], []);
    clock.advanceTo(100);
    expect(await outcome).toBe("executed");
  });
});

describe("the filter in the API server's chain", () => {
  it("stands between authentication and the handler, and counts lists by their size", async () => {
    const clock = new ManualClock();
    const controller = new FlowController({
      clock,
      serverConcurrencyLimit: 245,
      estimateWork: (info, url, maxSeats) =>
        estimateWork(info, url, maxSeats, {
          statsOf: () => ({ objectCount: 5000, averageSize: 10_000 }),
          watchersOf: () => 0,
          cacheReadsNewest: true,
        }),
    });
    const handler: RequestHandler = async () => {
      await clock.sleep(10);
      return { status: 200, headers: {}, body: "{}" };
    };
    const chain = [
      withRequestInfo(),
      withTimeout(clock, 60_000),
      withAuthentication({
        authenticateRequest: async () => ({
          user: { username: "alice", groups: ["system:authenticated"] },
        }),
      }),
      withPriorityAndFairness(controller, new DroppedRequests(clock)),
    ].reduceRight((next, filter) => filter(next), handler);
    const answers: HttpResponse[] = [];
    for (let i = 0; i < 100; i++) {
      void chain({ method: "GET", url: "/api/v1/pods", headers: {} }, { audit: {} }).then(
        (response) => answers.push(response),
      );
    }
    await settled();
    const { queues } = controller.levels.get("global-default")!;
    // A list takes three seats here: 15% of the 20 that the level owns.
    expect(queues.seatsInUse).toBe(queues.concurrencyLimit - (queues.concurrencyLimit % 3));
    while (answers.length < 100 && clock.now() < 20_000) {
      clock.advanceTo(clock.now() + 10);
      await settled();
    }
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([200]));
  });
});
