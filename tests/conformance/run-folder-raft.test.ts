import { describe, expect, it } from "vitest";
import { temporaryFolder } from "./temporary-folder";

describe("a folder of Raft cases", () => {
  const { write, run } = temporaryFolder();
  const trace = (...steps: [cmd: string, ...output: string[]][]) => ({
    file: "mine.txt",
    steps: steps.map(([cmd, ...output]) => ({ cmd, input: [], output, comment: "" })),
  });
  const nodes = ["add-nodes 1 voters=(1) index=3", "INFO newRaft 1"] as [string, ...string[]];
  const ready = (commit: number) => [
    "> 1 handling Ready",
    "  Ready MustSync=true:",
    "  Lead:1 State:StateLeader",
    `  HardState Term:1 Vote:1 Commit:${commit}`,
    "  Entries:",
    '  1/4 EntryNormal ""',
    "  CommittedEntries:",
    '  1/4 EntryNormal ""',
  ];

  it("compares what a step did, and says what differs", async () => {
    write(
      "raft_interaction_traces.json",
      trace(nodes, ["campaign 1", "ok"], ["stabilize", ...ready(4)]),
      trace(nodes, ["campaign 1", "ok"], ["stabilize", ...ready(5)]),
    );
    const { passed, failed, lines } = await run();
    expect([passed, failed]).toEqual([1, 1]);
    expect(lines.join("\n")).toContain("case 2: case.steps[2]: what stabilize did");
  });

  it("counts a case that asks for what the reference leaves out as excepted, with the reason", async () => {
    write(
      "raft_interaction_traces.json",
      trace(nodes, ["campaign 1", "ok"]),
      trace(["add-nodes 3 voters=(1,2,3) index=2 prevote=true", "ok"]),
    );
    const { passed, failed, excepted, lines } = await run();
    expect([passed, failed, excepted]).toEqual([1, 0, 1]);
    expect(lines).toEqual([
      expect.stringContaining("1 passing, 1 excepted"),
      expect.stringContaining("– 1: PreVote is left out"),
    ]);
  });

  it("prints the log after a compaction, and who has not answered yet", async () => {
    write(
      "raft_interaction_traces.json",
      trace(
        ["add-nodes 1 voters=(1,2) index=3", "INFO newRaft 1"],
        ["add-nodes 1 voters=(1,2) index=3", "INFO newRaft 2"],
        ["log-level none", "ok"],
        ["campaign 1", "ok"],
        ["stabilize", "ok"],
        ["log-level debug", "ok"],
        ["propose 1 one", "ok"],
        ["compact 1 4", '1/5 EntryNormal "one"'],
        [
          "status 1",
          "1: StateReplicate match=4 next=5",
          "2: StateReplicate match=4 next=6 inflight=1",
        ],
      ),
    );
    expect((await run()).lines.join("\n")).not.toContain("✗");
  });

  it("calls a follower inactive that the leader has never heard from", async () => {
    write(
      "raft_interaction_traces.json",
      trace(
        ["log-level none", "ok"],
        ["add-nodes 3 voters=(1,2,3) index=3", "ok"],
        ["campaign 1", "ok"],
        ["stabilize 1 2", "ok"],
        ["log-level debug", "ok"],
        [
          "status 1",
          "1: StateReplicate match=4 next=5",
          "2: StateReplicate match=4 next=5",
          "3: StateProbe match=0 next=4 paused inactive",
        ],
      ),
    );
    expect(await run()).toMatchObject({ passed: 1, failed: 0 });
  });

  it("passes over a change of server 0", async () => {
    write("raft_confchange.json", {
      file: "f",
      steps: [
        {
          op: "simple",
          changes: ["v1", "l0", "v0", "r0"],
          comment: "",
          config: "voters=(1)",
          progress: ["1: StateProbe match=0 next=1"],
        },
      ],
    });
    expect(await run()).toMatchObject({ passed: 1, failed: 0 });
  });

  it("fails unknown commands, options, output and input", async () => {
    write(
      "raft_interaction_traces.json",
      trace(["teleport 1", "ok"]),
      trace(["add-nodes 1 voters=(1) colour=red", "ok"]),
      trace(nodes, ["stabilize", "> 1 levitates"]),
      {
        file: "mine.txt",
        steps: [{ cmd: "log-level none", input: ["v1"], output: ["ok"], comment: "" }],
      },
    );
    expect(await run()).toMatchObject({ passed: 0, failed: 4 });
  });

  it("fails an unknown op, change, or error of the other two", async () => {
    write(
      "raft_quorum.json",
      { file: "f", cmd: "c", op: "teleport", voters: [1] },
      { file: "f", cmd: "c", op: "committed", voters: [1, 2], acked: { 1: 5 }, result: 5 },
    );
    write(
      "raft_confchange.json",
      { file: "f", steps: [{ op: "simple", changes: ["x1"], comment: "" }] },
      { file: "f", steps: [{ op: "leave-joint", changes: [], comment: "", error: "no" }] },
    );
    expect(await run()).toMatchObject({ passed: 0, failed: 4 });
  });
});
