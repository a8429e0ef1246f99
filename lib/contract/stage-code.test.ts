import { expect, it } from "vitest";
import { listOutdatedFiles, sameCode, stageStart, stubsOf, unwrittenStages } from "./stage-code";
import { toStageId } from "./title-ids";

const stub = (name: string) => `throw new Error("not written yet: ${name}");`;
const queue = `/** Stage 1. A queue. */
class Queue {
  /** Stage 2. Stage 3 extends it. */
  shutDown() {
    ${stub("Queue.shutDown")}
  }
  add() {
    ${stub("Queue.add")}
  }
  addAll() {
    ${stub("Queue.addAll")}
  }
}`;
const lab = {
  groups: ["queue", "shutdown", "drain", "delay"].map((id) => ({ id })),
  files: [
    { path: "queue.ts", stage: "queue" },
    { path: "delay.ts", stage: "delay" },
  ],
  starter: { "queue.ts": queue, "delay.ts": stub("addAfter") },
};
const withAdd = { ...lab.starter, "queue.ts": queue.replace(stub("Queue.add"), "push();") };

it("gives a stub the stage of its comment, its class or its file", () => {
  expect(stubsOf(lab).map(({ name, stage }) => `${name} ${stage}`)).toEqual([
    "Queue.shutDown shutdown",
    "Queue.add queue",
    "Queue.addAll queue",
    "addAfter delay",
  ]);
});

it("warns of another stage's outdated file only while it lacks code that is now given", () => {
  const earlier = { "queue.ts": `${queue}\n${stub("Queue.len")}` };
  const draft = { ...lab.starter, ...earlier };
  expect(listOutdatedFiles(lab, draft, earlier, "delay")).toEqual(["queue.ts"]);
  expect(listOutdatedFiles(lab, withAdd, earlier, "delay")).toEqual([]);
  expect(listOutdatedFiles(lab, withAdd, earlier, "queue")).toEqual(["queue.ts"]);
  expect(listOutdatedFiles(lab, draft, {}, "delay")).toEqual([]);
});

it("starts a stage at its first function that is still unwritten", () => {
  expect(stageStart(lab, lab.starter, "queue")).toEqual({ file: "queue.ts", line: 8, column: 5 });
  expect(stageStart(lab, withAdd, "queue")).toMatchObject({ line: 11 });
  expect(stageStart(lab, { ...withAdd, "queue.ts": "" }, "drain")).toEqual({ file: "queue.ts" });
});

it("starts a stage without stubs in a file that it extends, not at a former number elsewhere", () => {
  const files = [
    { path: "queue.ts", stage: "queue", lastStage: "drain" },
    { path: "delay.ts", stage: "shutdown" },
  ];
  const starter = { "queue.ts": "\n/** Stage 1. Stage 3 adds a drain. */", "delay.ts": "" };
  const extended = { ...lab, files, starter };
  const draft = { ...starter, "delay.ts": "// Stage 3, in an earlier version." };
  expect(stageStart(extended, draft, "drain")).toMatchObject({ file: "queue.ts", line: 2 });
  expect(stageStart(extended, { ...draft, "queue.ts": "" }, "drain")).toEqual({ file: "queue.ts" });
});

it("starts a Vitest lab's stage in the file that is named like its test file", () => {
  const starter = { "drift.ts": "", "net/askAgain.ts": "", "重试.ts": "" };
  const files = Object.keys(starter).map((path) => ({ path }));
  const groups = [
    { id: "drift" },
    { id: "askagain" },
    { id: "together" },
    { id: toStageId("重试") },
  ];
  const starts = groups.map(({ id }) => stageStart({ groups, files, starter }, starter, id)?.file);
  expect(starts).toEqual(["drift.ts", "net/askAgain.ts", "drift.ts", "重试.ts"]);
});

it("gives a Vitest lab's stubs to the stage that their file is named like", () => {
  const starter = { "01-drift.ts": stub("drift"), "02-retry.ts": stub("retry") };
  const files = Object.keys(starter).map((path) => ({ path }));
  const vitestLab = { groups: [{ id: "retry" }, { id: "drift" }], files, starter };
  expect(stubsOf(vitestLab).map(({ stage }) => stage)).toEqual(["drift", "retry"]);
  expect(stageStart(vitestLab, starter, "retry")?.file).toBe("02-retry.ts");
});

it("starts below the first comment in a function of an untouched starter without stubs", () => {
  const text = "// The plan.\nfunction plan() {\n  // How many\n  // are missing?\n  return 0;\n}";
  const plain = { ...lab, starter: { "queue.ts": text } };
  expect(stageStart(plain, plain.starter, "queue")).toMatchObject({ line: 5, column: 3 });
  const edited = { "queue.ts": text.replace("0", "1") };
  expect(stageStart(plain, edited, "queue")).toEqual({ file: "queue.ts" });
});

it("calls a stage unwritten only if the files cannot hold its code", () => {
  expect(unwrittenStages(lab, lab.starter)).toEqual(["queue", "shutdown", "drain", "delay"]);
  expect(unwrittenStages(lab, withAdd)).toEqual(["shutdown", "delay"]);
});

it("calls a stage without stubs unwritten while the file that it extends is the starter's", () => {
  const files = [{ ...lab.files[0]!, lastStage: "drain" }, lab.files[1]!];
  const withDelay = { ...lab.starter, "delay.ts": "wait();" };
  expect(unwrittenStages({ ...lab, files }, withDelay)).toEqual(["queue", "shutdown", "drain"]);
  expect(unwrittenStages({ ...lab, files }, withAdd)).toEqual(["shutdown", "delay"]);
});

it("compares code without its comments, but with its strings", () => {
  expect(sameCode(`${stub("f")} // one`, 'throw new Error("尚未实现：f"); /* 一 */')).toBe(true);
  expect(sameCode('get("http://a");', 'get("http://b");')).toBe(false);
});

it.each([
  ["join(', ')", "join(',')"],
  ["`${kind} ${name}`", "`${kind}${name}`"],
  ["get(`http://${a}`)", "get(`http://${b}`)"],
  ["is('pods/*');\na();", "is('pods/*');\nb();"],
  ["/^\\//.test(a)", "/^\\//.test(b)"],
  ["split(/, '/)", "split(/,'/)"],
  ["return\n  a;", "return a;"],
])("tells %j from %j", (one, other) => {
  expect(sameCode(one, other)).toBe(false);
  expect(sameCode(one, `// It's a \`note.\n${one} // It's the same.`)).toBe(true);
});
