/** Compares the terminal's shell with the results that record.ts got from real bash. */
import { expect, it } from "vitest";
import { unplugged } from "@/cluster/kubernetes/node/pod-connector";
import {
  FileSystem,
  inputOf,
  JobTable,
  runLine,
  ShellState,
  Signals,
  terminalPace,
} from "@/cluster/shell";
import { linesFrom, type Command } from "@/cluster/shell/process";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import cases from "./cases.json";
import answers from "./kubectl.json";

const kubectl: Command = async (call) => {
  const args = call.args.join(" ");
  if (args === "get nothing") {
    call.stderr("Error from server (NotFound)\n");
    return 1;
  }
  const echo = `${call.args.map((arg) => `[${arg}]`).join("")}\n`;
  call.stdout(
    args === "apply -f -"
      ? await inputOf(call, [])
      : ((answers as Record<string, string>)[args] ?? echo),
  );
  return 0;
};

/** The lines with these texts must be refused with a message that says what is missing. */
const refused = [
  "(?<=",
  ")/\\1",
  "system(",
  '| "sort"',
  "--color=always",
  "yq '..",
  "declare -A",
  "s/\\</",
  "};s//",
  "0x1F,",
  "BEGINFILE",
  "9007199254740993",
  ".a * 2 + 1",
  ".a | type'",
];

async function run(line: string): Promise<{ output: string; status: number; errors: string }> {
  const sim = new Simulation({ seed: 1, drain });
  const { clock, random } = sim;
  const result = { output: "", status: -1, errors: "" };
  const host = {
    hostname: "box",
    clock,
    random,
    workingDir: "/tmp",
    env: new Map<string, string>(),
    files: new FileSystem([{ path: "", files: new Map([["/tmp/", ""]]), isReadOnly: false }]),
    network: unplugged.connect({}, "10.0.0.1"),
    terminal: {
      locale: "en" as const,
      commands: new Map([["kubectl", kubectl]]),
      pace: terminalPace(clock),
      onCommand() {},
      jobs: new JobTable(),
    },
  };
  const streams = {
    readLine: linesFrom(""),
    stdout: (text: string) => void (result.output += text),
    stderr: (text: string) => void (result.errors += text),
  };
  const running = runLine(line, host, new ShellState(host.env, "/tmp"), streams, new Signals());
  await sim.advance(60_000);
  result.status = await running;
  return result;
}

it.each(cases.map((one) => [one.line, one] as const))(
  "runs %s",
  async (line, { output, status }) => {
    const { errors, ...result } = await run(line);
    if (refused.some((text) => line.includes(text)))
      expect(errors).toMatch(/not simulated|command not found/);
    else expect(result, errors).toEqual({ output, status });
  },
);
