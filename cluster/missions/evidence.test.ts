import { expect, it } from "vitest";
import { longestEvidence, unknownCause } from "@/lib/contract/mission-diagnosis";
import type { Printed } from "@/cluster/tools/kubectl/command";
import { EvidenceLog } from "./evidence";

const label = { en: "cause", zh: "原因" };
const line = "Port: 81";

const newLog = (files: Record<string, string> = {}) =>
  new EvidenceLog({
    causes: ["port"],
    possibleCauses: [
      { id: "port", label, evidence: "Port: 81", sharedEvidence: "Endpoints: none" },
      { id: "selector", label, evidence: "app=old", sharedEvidence: "Endpoints|Pods: 0" },
      { id: "decoy:1", label },
    ],
    files,
  });

/** A kubectl command whose output reaches the terminal. */
function look(log: EvidenceLog, output: string, args = ["describe", "service"]): void {
  const command = log.noteCommand(`kubectl ${args.join(" ")}`);
  log.noteToolOutput(output, args);
  command.onOutput(output);
  command.onReturn();
}

function fix(log: EvidenceLog): void {
  log.noteCommand("kubectl patch").onChange();
  log.noteGoals(true);
}

it("judges the cause, and then the line", () => {
  const log = newLog();
  look(log, `Name: web\n  ${line}\n`);
  fix(log);
  expect(log.judge()).toBe("missing");
  expect(log.judge({ cause: unknownCause, line })).toBe("missing");
  expect(log.judge({ cause: "selector", line })).toBe("wrong");
  expect(log.judge({ cause: "decoy:1", line })).toBe("wrong");
  expect(log.judge({ cause: "port", line: "Name: web" })).toBe("unsupported");
  expect(log.judge({ cause: "port", line: `${line} and more` })).toBe("unsupported");
  expect(log.judge({ cause: "port", line: `  ${line}` })).toBe("shown");
});

it.each([
  ["Name: web", true],
  ["Name: typed", false],
  ["Name: never printed", false],
  ["Ready: 3/3", false],
])("knows whether the unrecognized line %j was printed before the fix", (chosen, isBefore) => {
  const log = newLog();
  look(log, "Name: web\n");
  log.noteCommand("echo 'Name: typed'").onOutput("Name: typed\n");
  fix(log);
  look(log, "Name: web\nReady: 3/3\n");
  log.diagnose({ cause: "port", line: chosen });
  expect(log.isLineBeforeFix).toBe(isBefore);
});

it("refuses a line that shows another cause too", () => {
  const log = newLog();
  look(log, `${line} app=old\n`);
  expect(log.judge({ cause: "port", line: `${line} app=old` })).toBe("unsupported");
});

it("accepts a line that other causes print too, if this cause lists it", () => {
  const log = newLog();
  look(log, "Endpoints: none\nPods: 0\n");
  expect(log.judge({ cause: "port", line: "Endpoints: none" })).toBe("shown");
  expect(log.judge({ cause: "port", line: "Pods: 0" })).toBe("unsupported");
});

it("refuses text that no tool printed, or that a tool took from its arguments", () => {
  const log = newLog();
  log.noteCommand("cat notes").onOutput(`${line}\n`);
  look(log, `error: ${line} is unknown\n`, ["get", line]);
  expect(log.judge({ cause: "port", line })).toBe("unsupported");
  expect(log.judge({ cause: "port", line: `error: ${line} is unknown` })).toBe("unsupported");
});

it("accepts a line of a given file, unless the student typed it", () => {
  const log = newLog({ "web.yaml": `${line}\n` });
  log.noteCommand(`echo '${line}'`).onOutput(`${line}\n`);
  expect(log.judge({ cause: "port", line })).toBe("unsupported");
  log.noteCommand("cat web.yaml").onOutput(`${line}\n`);
  expect(log.judge({ cause: "port", line })).toBe("shown");
});

it("counts a line only if it appeared before the fix began", () => {
  const log = newLog();
  const both = log.noteCommand("kubectl describe service; kubectl patch");
  log.noteToolOutput(line, []);
  both.onOutput(`${line}\n`);
  both.onChange();
  log.noteGoals(true);
  look(log, `${line}\n`);
  expect(log.judge({ cause: "port", line })).toBe("late");
  expect(log.outputs.map(({ isBeforeFix }) => isBeforeFix)).toEqual([false, false]);
  // A workaround does not end the search for the cause.
  log.noteDeployment();
  log.noteGoals(true);
  expect(log.judge({ cause: "port", line })).toBe("shown");
});

/** Whether a line counts, after a command has printed it for this data. */
function counts(
  evidence: string,
  printed: Printed,
  output: string,
  typed = "kubectl get",
): boolean {
  const possibleCauses = [{ id: "cause", label, evidence }];
  const log = new EvidenceLog({ causes: ["cause"], possibleCauses, files: {} });
  const command = log.noteCommand(typed);
  log.notePrinted(printed);
  command.onOutput(output);
  command.onReturn();
  return log.judge({ cause: "cause", line: output.slice(0, longestEvidence) }) === "shown";
}

const pod = {
  kind: "Pod",
  metadata: { name: "web" },
  spec: {
    startingDeadlineSeconds: 0,
    image: "web",
    hard: { "requests.memory": "800Mi" },
    env: [{ name: "MODE", value: "once" }],
    ports: [{ port: 53, protocol: "TCP" }],
    livenessProbe: { httpGet: { port: 8080 }, periodSeconds: 5, timeoutSeconds: 12 },
  },
};

it.each([
  ["^value: once", '"value": "once"', true],
  ["^value: once", '12:  "value": "once",', true],
  ["^value: once", `{"a":"${"x".repeat(700)}","value":"once"}`, true],
  ["^value: once", "[map[name:MODE value:once]]", true],
  ["^value: once", '"value": "once-more"', false],
  ["^value: once", '"name": "web"', false],
  ["^image: web$", "Image:  web:1.0", false],
  ["^MODE:\\s+once", "value: once", true],
  ["^startingDeadlineSeconds: 0", "Starting Deadline Seconds:  0", true],
  ["^Starting Deadline Seconds:\\s+0", "startingDeadlineSeconds: 0", true],
  ['"port":53,"protocol":"TCP"', "- port: 53", true],
  ["^Liveness:.*:8080/ delay=0s", "port: 8080", true],
  ["^Liveness:.*:8080/ delay=0s", "Port:  8080/TCP", false],
  ["^periodSeconds: 5", "Liveness:  http-get http://:8080/ period=5s", true],
])("for the pattern %s and an object, judges %s", (evidence, output, expected) => {
  expect(counts(evidence, { object: pod }, output)).toBe(expected);
});

it("accepts a bare value if the command names its field, or describe prints it", () => {
  const evidence = "^startingDeadlineSeconds: 0";
  const get = (path: string) => `kubectl get pods -o jsonpath={.items[0].spec.${path}}`;
  expect(counts(evidence, { object: pod }, "0", get("startingDeadlineSeconds"))).toBe(true);
  expect(counts(evidence, { object: pod }, "0", get("priority"))).toBe(false);
  expect(counts("^value: once", { object: pod }, "value: once", "echo value:  once")).toBe(false);
  const text = "Environment:\n  MODE:  once";
  expect(counts("^value: once", { object: pod, text }, "MODE:  once")).toBe(true);
  expect(counts("^value: once", { object: pod, text }, "Environment:")).toBe(false);
});

it.each([
  ["^value: once", "value: once", "kubectl get pods -o yaml | grep -E 'name|value: once'"],
  ["^requests.memory: 800Mi", "800Mi", "kubectl get -o jsonpath='{.spec.hard.requests\\.memory}'"],
  ["^requests.memory: 800Mi", "800Mi", `kubectl get -o json | jq -r '.hard["requests.memory"]'`],
])("for the pattern %s, accepts %s from %s", (evidence, output, typed) => {
  expect(counts(evidence, { object: pod }, output, typed)).toBe(true);
});

it.each([
  ["^disruptionsAllowed: 0$", "Allowed disruptions:  0", true],
  ["^disruptionsAllowed: 0$", "Total:  2", false],
  ["^expectedPods: 2$", "Total:  2", true],
  ["^claimRef:$", "Claim:  default/data", true],
  ["^claimRef:$", "Reclaim Policy:  Retain", false],
])("for the pattern %s, judges describe's own label in %s", (evidence, text, expected) => {
  const object = {
    kind: "Example",
    spec: { claimRef: { namespace: "default", name: "data" } },
    status: { disruptionsAllowed: 0, expectedPods: 2 },
  };
  expect(counts(evidence, { object, text }, text)).toBe(expected);
});

it("does not take an event's age for a part of a probe", () => {
  const text = "Normal  Pulled  12s  kubelet";
  expect(counts("^Liveness:.*:8080/ delay=0s", { object: pod, text }, text)).toBe(false);
});

it.each([
  ["^web\\s+2$", true],
  ["^hpa/web\\s", true],
  ["^maxReplicas: 2$", true],
  ["^shop\\s", false],
])("for the pattern %s, judges a row with a namespace and a wide column", (evidence, expected) => {
  const columns = [
    { name: "Name", cell: "web", isName: true, isWide: false },
    { name: "MaxPods", cell: "2", isName: false, isWide: false },
    { name: "Images", cell: "web:1", isName: false, isWide: true },
  ];
  const printed = { row: { kind: "hpa", namespace: "prod", columns }, text: "prod web 2 web:1" };
  expect(counts(evidence, printed, "prod   web     2   web:1")).toBe(expected);
});

it("joins a line that arrives in pieces, and ends the last one with its command", () => {
  const log = newLog();
  const command = log.noteCommand("kubectl get");
  for (const piece of ["a", "b\n\nc", "d"]) command.onOutput(piece);
  command.onReturn();
  expect(log.outputs).toMatchObject([{ command: "kubectl get", lines: ["ab", "cd"] }]);
});

it("keeps a diagnosis valid after a flood of output, of which it lists only the end", () => {
  const log = newLog();
  look(log, `${line}\n`);
  log.diagnose({ cause: "port", line });
  look(log, "noise\n".repeat(12_000));
  expect(log.outputs.flatMap(({ lines }) => lines)).toHaveLength(5_000);
  expect(log.judge()).toBe("shown");
});

it("ignores a cause that the mission does not offer", () => {
  const log = newLog();
  log.diagnose({ cause: "other", line });
  expect(log.diagnosis).toBeUndefined();
});

const long = `${line} ${"x".repeat(longestEvidence)}`;

it.each([
  [`5s   Warning   ${line}`, `5s (x3 over 2m1s)   Warning   ${line}`],
  [`5s   Warning   ${line}`, `5s                  Warning   ${line}`],
  [`5s   ${long}`, `5s (x3 over 9s)   ${long}`],
  [`Pulled ${line} (simulated: any name and tag works here)`, `Pulled ${line}`],
  [`Endpoints:  10.0.0.1,10.0.0.2 ${line}`, `Endpoints:  10.0.0.1:80,10.0.0.2:80 ${line}`],
])("recognizes a line that was chosen in an earlier release (%#)", (chosen, printed) => {
  const log = newLog();
  look(log, `${printed}\n`);
  fix(log);
  log.diagnose({ cause: "port", line: chosen });
  expect([log.judge(), log.isLineBeforeFix]).toEqual(["shown", true]);
});

it("gives an earlier release's line no credit for a detail that it lacked", () => {
  const possibleCauses = [{ id: "port", label, evidence: ":81" }];
  const log = new EvidenceLog({ causes: ["port"], possibleCauses, files: {} });
  look(log, "Endpoints: 10.0.0.1:81\n");
  expect(log.judge({ cause: "port", line: "Endpoints: 10.0.0.1" })).toBe("unsupported");
});

it("recognizes a description's line that a pipe let through in an earlier release", () => {
  const log = newLog();
  const command = log.noteCommand("kubectl describe service | tail -1");
  log.notePrinted({ object: {}, text: `Name: web\n${line}\nInternal Traffic Policy: Cluster` });
  command.onOutput("Internal Traffic Policy: Cluster\n");
  command.onReturn();
  fix(log);
  expect(log.judge({ cause: "port", line })).toBe("shown");
  expect(log.judge({ cause: "port", line: "Name: web" })).toBe("unsupported");
});
