import { mkdirSync, writeFileSync } from "node:fs";
import { describe, expect, it, vi } from "vitest";
import { adapters } from "./adapters";
import { runFolder, summary } from "./run-folder";
import { temporaryFolder } from "./temporary-folder";

vi.mock("./pending", () => ({
  pending: new Map(),
  pendingConstants: new Map([["later.constant", "its lab comes later"]]),
}));

describe("a folder of cases", () => {
  const { pathOf, write, run } = temporaryFolder();
  const steps = (...list: object[]) => ({ name: "mine", steps: list });
  const queueCase = (len: number) =>
    steps(
      { op: "add", item: "x" },
      { op: "get", expect: "x" },
      { op: "add", item: "x" },
      { op: "get", worker: "B", blocks: true },
      { op: "shutDownWithDrain", worker: "S", blocks: true },
      { op: "resumed", worker: "B", shutdown: true },
      { op: "done", item: "x" },
      { op: "len", expect: len },
    );

  it("passes cases that are right", async () => {
    write("workqueue_queue.json", queueCase(1));
    write(
      "workqueue_delaying.json",
      steps(
        { op: "addAfter", item: "x", ms: 7 },
        { op: "step", ms: 7 },
        { op: "get", expect: "x" },
      ),
    );
    write("workqueue_rate_limiters.json", {
      name: "mine",
      limiter: { kind: "default" },
      steps: [{ op: "when", item: "x", expectMs: 5 }],
    });
    expect(await run()).toMatchObject({ passed: 3, failed: 0 });
  });

  it("fails a case whose expectation was changed, and says what differs", async () => {
    write("workqueue_queue.json", queueCase(1), queueCase(2));
    const { passed, failed, lines } = await run();
    expect([passed, failed]).toEqual([1, 1]);
    expect(lines.join("\n")).toContain("steps[7]: len is 1, expected 2");
  });

  it("fails a case that expects a call to block which does not", async () => {
    write(
      "workqueue_queue.json",
      steps({ op: "add", item: "x" }, { op: "get", worker: "B", blocks: true, expect: "x" }),
    );
    expect((await run()).lines.join("\n")).toContain("get blocks is false, expected true");
  });

  it.each(["workqueue_queue.json", "workqueue_delaying.json"])(
    "fails an unknown op in %s",
    async (file) => {
      write(file, steps({ op: "teleport" }));
      expect(await run()).toMatchObject({ passed: 0, failed: 1 });
    },
  );

  it("fails an unknown op and an unknown kind of limiter", async () => {
    write(
      "workqueue_rate_limiters.json",
      { name: "op", limiter: { kind: "default" }, steps: [{ op: "teleport" }] },
      { name: "kind", limiter: { kind: "telepathic" }, steps: [] },
    );
    const { failed, lines } = await run();
    expect(failed).toBe(2);
    expect(lines.join("\n")).toContain('unknown op "teleport"');
    expect(lines.join("\n")).toContain('unknown kind "telepathic"');
  });

  it("fails a field that nobody looked at", async () => {
    write("workqueue_queue.json", steps({ op: "add", item: "x", priority: 3 }));
    expect((await run()).lines.join("\n")).toContain("does not know: priority");
  });

  it("replays the history that a file of key indices gives to all its cases", async () => {
    const file = (version: number) => ({
      setup: [
        { op: "put", rev: [2, 0] },
        { op: "put", rev: [3, 1] },
      ],
      getSetupExtra: [{ op: "compact", rev: 3 }],
      cases: [
        { op: "get", atRev: 3, error: null, modified: [3, 1], created: [2, 0], version },
        { op: "since", rev: 3, revs: [[3, 1]] },
      ],
    });
    writeFileSync(pathOf("etcd_key_index.json"), JSON.stringify(file(2)));
    expect(await run()).toMatchObject({ passed: 2, failed: 0 });
    writeFileSync(pathOf("etcd_key_index.json"), JSON.stringify(file(1)));
    const { failed, lines } = await run();
    expect(failed).toBe(1);
    expect(lines.join("\n")).toContain("version is 2, expected 1");
  });

  it("fails an error of a store that a case does not expect, and one that does not come", async () => {
    const put = { op: "put", key: "x", value: "1", lease: 7, expectRev: 2 };
    write(
      "etcd_mvcc_kv.json",
      steps(
        put,
        { op: "range", key: "", end: "", limit: 1, expectCount: 1 },
        { op: "compact", rev: 2 },
        { op: "range", key: "x", end: null, rev: 1, expectError: "ErrCompacted" },
      ),
      steps(put, { op: "compact", rev: 3 }),
      steps(put, {
        op: "deleteRange",
        key: "x",
        end: null,
        expectDeleted: 1,
        expectError: "ErrFutureRev",
      }),
    );
    const { passed, failed, lines } = await run();
    expect([passed, failed]).toEqual([1, 2]);
    expect(lines.join("\n")).toContain('the error is "ErrFutureRev", expected null');
    expect(lines.join("\n")).toContain('the error is null, expected "ErrFutureRev"');
  });

  it("fails a file that nobody knows, one that is no JSON, and one without cases", async () => {
    write("surprise.json", {});
    writeFileSync(pathOf("workqueue_queue.json"), "{");
    write("workqueue_delaying.json");
    expect(await run()).toMatchObject({ passed: 0, failed: 3 });
  });

  it("counts a file whose lab is still to come as pending, with the reason", async () => {
    write("later.json", {}, {});
    const results = await runFolder(pathOf(), {
      adapters,
      pending: new Map([["later.json", "its lab comes later"]]),
    });
    expect(summary(results).failed).toBe(0);
    expect(results).toEqual([
      { kind: "pending", file: "later.json", cases: 2, why: "its lab comes later" },
    ]);
  });

  it("tells a constant that is wrong, one whose lab is still to come, and one that nobody knows apart", async () => {
    write(
      "constants.json",
      { name: "workqueue.default.bucket.burst", value: 100 },
      { name: "retry.DefaultRetry", value: { steps: 4, durationMs: 10, factor: 1, jitter: 0.1 } },
      { name: "later.constant", value: 7 },
      { name: "speed.of.light", value: 299792458 },
    );
    const { results, passed, failed, lines } = await run();
    expect([passed, failed]).toEqual([1, 2]);
    expect(results).toMatchObject([{ kind: "ran", pending: 1 }]);
    expect(lines.join("\n")).toContain("4 cases     1 passing, 1 pending");
    expect(lines.join("\n")).toContain('retry.DefaultRetry: it is {"steps":5,');
    expect(lines.join("\n")).toContain("speed.of.light: nobody knows this constant");
  });

  it("fails an error that was expected and did not come, and an answer that comes too easily", async () => {
    write(
      "quantity.json",
      { name: "fine", op: "parse", input: "1", value: "1", format: "DecimalSI" },
      { name: "no error", op: "parse", input: "1", error: true },
      { name: "sign", op: "toString", value: "3", format: "DecimalSI", canonical: "4" },
    );
    write(
      "label_selector.json",
      { name: "valid", op: "parse", selector: "a=b", valid: false },
      { name: "extra", op: "match", selector: "a", labels: {}, match: false, weight: 1 },
    );
    write("json_patch_rfc6902.json", { name: "applies", doc: {}, patch: [], error: "no" });
    write("flowcontrol_backoff.json", {
      name: "op",
      defaultS: 1,
      maxS: 2,
      steps: [{ op: "jump" }],
    });
    expect(await run()).toMatchObject({ passed: 1, failed: 6 });
  });

  it("fails a trace of CRI calls on whichever runtime differs, and leaves statistics out", async () => {
    mkdirSync(pathOf("node"));
    const sandbox = { call: "RunPodSandbox", as: "p", expect: { ok: true } };
    const status = (state: string) => ({
      op: "trace",
      steps: [sandbox, { call: "PodSandboxStatus", sandbox: "p", expect: { state } }],
    });
    write(
      "node/cri_runtime.json",
      status("SANDBOX_READY"),
      status("SANDBOX_NOTREADY"),
      { op: "trace", steps: [{ ...sandbox, color: "red" }] },
      { op: "trace", feature: "stats", steps: [] },
    );
    const { passed, failed, lines } = await run();
    expect([passed, failed]).toEqual([1, 2]);
    expect(lines.join("\n")).toContain('state is "SANDBOX_READY", expected "SANDBOX_NOTREADY"');
    expect(lines.join("\n")).toContain("does not know: color");
  });

  it("sums up folders, each file under its path", async () => {
    mkdirSync(pathOf("node"));
    write("workqueue_queue.json", queueCase(1));
    write("node/later.json", {}, {});
    const results = await runFolder(pathOf(), {
      adapters,
      pending: new Map([["node/later.json", "its lab comes later"]]),
    });
    const { lines, passed, pending: waiting } = summary(results);
    expect([passed, waiting]).toEqual([1, 2]);
    expect(lines).toEqual(
      expect.arrayContaining(["this folder: 1 passed", "node/: 0 passed, 2 pending"]),
    );
  });

  it("takes Go's nil for an empty list, in what it reads and in what it expects", async () => {
    const pod = {
      spec: {
        nodeSelector: null,
        affinity: {
          podAffinity: null,
          nodeAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: null },
          },
        },
      },
    };
    const node = { metadata: { name: "a", labels: null } };
    write("sched_node_affinity.json", {
      op: "filter",
      pod,
      node,
      addedAffinity: null,
      status: {
        code: "UnschedulableAndUnresolvable",
        reasons: ["node(s) didn't match Pod's node affinity/selector"],
      },
    });
    write(
      "node_affinity_helpers.json",
      { op: "required", pod, node, match: false, error: null },
      { op: "preferred", node: null, terms: null, score: 0, error: false },
    );
    write("names_versions_fields.json", { op: "fieldSplitTerms", input: "", terms: null });
    writeFileSync(
      pathOf("etcd_key_index.json"),
      JSON.stringify({
        setup: [{ op: "put", rev: [2, 0] }],
        cases: [{ op: "since", rev: 3, revs: null }],
      }),
    );
    expect((await run()).lines.join("\n")).not.toContain("✗");
    expect(await run()).toMatchObject({ passed: 5, failed: 0 });
  });

  it("fits no pod whose selectors cannot be read, in upstream's words, and throws nothing", async () => {
    const expression = (value: string) => ({ key: "service", operator: "In", values: [value] });
    const near = (value: string) => ({
      spec: {
        affinity: {
          podAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [
              { topologyKey: "zone", labelSelector: { matchExpressions: [expression(value)] } },
            ],
          },
        },
      },
    });
    const node = { metadata: { name: "a", labels: { zone: "z" } } };
    write("sched_interpod_affinity_filter.json", {
      pod: near("{{.bad}}"),
      existingPods: [{ ...near("___@#"), metadata: { name: "there" } }],
      nodes: [node],
      namespaces: [],
      statuses: [
        {
          code: "UnschedulableAndUnresolvable",
          reasons: [
            `parsing pod: requiredAffinityTerms: values[0][service]: Invalid value: "{{.bad}}": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')`,
          ],
        },
      ],
    });
    write("sched_topology_spread_filter.json", {
      pod: {
        spec: {
          topologySpreadConstraints: [
            {
              maxSkew: 1,
              topologyKey: "zone",
              whenUnsatisfiable: "DoNotSchedule",
              labelSelector: { matchExpressions: [expression("___@#")] },
            },
          ],
        },
      },
      existingPods: [],
      nodes: [node],
      statusCode: { a: "Error" },
    });
    expect((await run()).lines.join("\n")).not.toContain("✗");
  });

  it("counts what a pod really has while a resize is infeasible or under way, and invents no missing status", async () => {
    const resized = (actual: string, expected: string) => ({
      podStatus: [{ name: "c", resources: { requests: { cpu: actual } } }],
      initContainers: [],
      overhead: null,
      podResources: null,
      options: { useStatusResources: true },
      containers: [{ name: "c", resources: { requests: { cpu: "4" } } }],
      expected: { cpu: expected },
    });
    const infeasible = { ...resized("2", "2"), name: "resized, infeasible" };
    const incomplete = { ...resized("6", "6"), podStatus: undefined };
    write(
      "pod_resource_requests.json",
      infeasible,
      resized("2", "4"),
      resized("6", "6"),
      incomplete,
    );
    expect(await run()).toMatchObject({ passed: 3, failed: 0, excepted: 1 });
  });

  it("reads selectors of requests by their query alone, backoffs that fit no double, and pods that end without a word why", async () => {
    write("apiserver_request_info.json", {
      op: "selector",
      method: "GET",
      url: "/api/v1/watch/pods?fieldSelector=metadata.name%3Da",
      verb: "watch",
      name_: "",
      fieldSelector: "",
      labelSelector: "",
    });
    write(
      "sched_misc.json",
      {
        op: "podBackoff",
        attempts: 32,
        initialMs: 1000,
        maxMs: 2147483647000,
        expectedMs: 2147483647000,
      },
      {
        op: "podBackoff",
        attempts: 64,
        initialMs: 1000,
        maxMs: "9223372036854.775807",
        expectedMs: "9223372036854.775807",
      },
    );
    write("sched_preemption.json", {
      op: "eligible",
      preemptor: {
        metadata: { name: "high" },
        spec: { priority: 9 },
        status: { nominatedNodeName: "a" },
      },
      nodes: [{ metadata: { name: "a" } }],
      nominatedNodeStatusCode: null,
      eligible: false,
      existingPods: [
        {
          metadata: { name: "low", deletionTimestamp: "2026-01-01T00:00:00Z" },
          spec: { priority: 1, nodeName: "a" },
        },
      ],
    });
    expect((await run()).lines.join("\n")).not.toContain("✗");
  });

  it("scores preferred node affinity against the best node, and an empty term as nothing", async () => {
    const prefers = (weight: number, key: string) => ({
      weight,
      preference: { matchExpressions: [{ key, operator: "Exists" }] },
    });
    const terms = [prefers(2, "ssd"), prefers(6, "gpu"), { weight: 9, preference: {} }];
    write("sched_node_affinity.json", {
      op: "scoreNormalized",
      pod: {
        spec: {
          affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: terms } },
        },
      },
      addedAffinity: null,
      nodes: [
        { metadata: { name: "a", labels: { ssd: "", gpu: "" } } },
        { metadata: { name: "b", labels: { ssd: "" } } },
        { metadata: { name: "c", labels: null } },
      ],
      scores: { a: 100, b: 25, c: 0 },
    });
    expect(await run()).toMatchObject({ passed: 1, failed: 0 });
  });
});
