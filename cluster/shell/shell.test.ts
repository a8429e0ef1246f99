import { describe, expect, it } from "vitest";
import { Simulation } from "@/lib/sim";
import { oldBehaviorsOf } from "@/cluster/basics/old-behaviors";
import { drain } from "@/lib/sim/testing/drain";
import { unplugged } from "@/cluster/kubernetes/node/pod-connector";
import { FileSystem } from "./file-system";
import { linesFrom, Signals, type Host } from "./process";
import { whyUnsupported } from "./programs";
import { runProgram } from "./shell";

function start(argv: readonly string[], input = "", changes: Partial<Host> = {}) {
  const sim = new Simulation({ seed: 1, drain });
  const signals = new Signals();
  const result = { output: "", exitCode: undefined as number | undefined };
  const write = (text: string) => void (result.output += text);
  const files = new FileSystem([
    { path: "", files: new Map([["/tmp/", ""]]), isReadOnly: false },
    {
      path: "/etc/app",
      files: new Map(Object.entries({ "/a": "1\n", "/b": "2\n" })),
      isReadOnly: true,
    },
  ]);
  const host = {
    hostname: "box",
    clock: sim.clock,
    random: sim.random,
    files,
    workingDir: "/",
    network: unplugged.connect({}, "10.0.0.1"),
    env: new Map([["WHO", "a  b"]]),
    ...changes,
  };
  const streams = { readLine: linesFrom(input), stdout: write, stderr: write };
  void runProgram(argv, host, streams, signals).then((code) => (result.exitCode = code));
  return { sim, signals, result };
}

describe("a container's shell", () => {
  it.each<[script: string, output: string, exitCode?: number]>([
    [`echo $WHO "$WHO" '$WHO' \\$ \${NOBODY:-x}y`, "a b a  b $WHO $ xy\n"],
    ["false && echo a || echo b; echo $?; ! true", "b\n0\n", 1],
    ["A=1; sh -c 'echo [$A]'; export A; sh -c 'echo $A'; B=2 printenv B", "[]\n1\n2\n"],
    ["i=0; while [ $i -lt 3 ]; do i=$((i + 1)); echo -n $i; done", "123"],
    [
      "for n in $(seq 5); do if [ $n = 2 ]; then continue; elif [ $n = 4 ]; then break; fi; echo $n; done",
      "1\n3\n",
    ],
    ["echo $((2 * (3 + 4) % 5)) `hostname` # comment", "4 box\n"],
    ["set -e; false || true; (exit 3); echo no", "", 3],
    ["ls /etc; cat /etc/app/*; cd /etc/app && ls | grep -v a | wc -l", "app\n1\n2\n1\n"],
    [
      "echo a > /tmp/f; echo b >> /tmp/f; tail -1 /tmp/f; rm /tmp/f; ls /tmp/f 2>/dev/null",
      "b\n",
      1,
    ],
    ["echo x > /etc/app/a", "sh: can't create /etc/app/a: Read-only file system\n", 1],
    ["vi", 'sh: vi: not found. This container is simulated; "help" lists its commands.\n', 127],
    ["echo 'a", "sh: syntax error: unexpected end of file\n", 2],
    ["echo sh /tmp/s > /tmp/s; sh /tmp/s", "sh: can't fork: too many processes\n", 2],
    ["x=x; while x=$x$x; do :; done", "sh: out of memory\n"],
  ])("runs %s", async (script, output, exitCode = 0) => {
    const { sim, result } = start(["/bin/sh", "-c", script]);
    await sim.advance(10_000);
    expect(result).toEqual({ output, exitCode });
  });

  it("reads commands from standard input, across lines", async () => {
    const { sim, result } = start(["sh"], "for n in 1 2\ndo echo $n\ndone\nexit 4\n");
    await sim.advance(1_000);
    expect(result).toEqual({ output: "1\n2\n", exitCode: 4 });
  });

  describe.each([
    "wget -q web",
    "curl web",
    "nc -z web 80",
    "nslookup web",
    "dig web",
    "getent hosts web",
  ])("while %s waits for a response", (line) => {
    const never = () => new Promise<never>(() => {});
    const dns = { lookUp: never, query: never };
    const network = { ...unplugged.connect({}, "10.0.0.1"), request: never, dns };

    it.each([
      ["ends at Ctrl+C", 3, 130],
      ["ignores Ctrl+C in a run of release 1.3", 2, undefined],
    ])("%s", async (_title, behaviorVersion, exitCode) => {
      const oldBehaviors = oldBehaviorsOf(behaviorVersion);
      const { sim, signals, result } = start(["sh", "-c", line], "", { network, oldBehaviors });
      await sim.advance(100);
      signals.interrupt();
      await sim.advance(100);
      expect(result).toEqual({ output: "", exitCode });
    });
  });

  it("lets virtual time pass in an endless loop, until it is killed", async () => {
    const { sim, signals, result } = start(["sh", "-c", "while true; do echo -n .; done"]);
    await sim.advance(1_000);
    signals.kill();
    await sim.advance(1_000);
    expect(result).toEqual({ output: ".".repeat(10), exitCode: 130 });
  });

  it("says in advance why it can't run a command", () => {
    const why = (...argv: string[]) => whyUnsupported(argv, (name) => ({ "/s": "perl" })[name]);
    expect(why("sh", "-ec", "until nslookup db; do sleep 2; done")).toBeUndefined();
    expect(why("sh", "-c", "echo hi && exec nginx")).toBe('"nginx" is not a simulated command');
    expect(why("sh", "/s")).toBe('"perl" is not a simulated command');
    expect(why("sh", "-c", "sleep 1 &")).toContain("background jobs");
  });
});
