import { expect, test } from "vitest";
import { parseTimes, runCommand } from "./run-part";

test("the shell's times are added up", () => {
  expect(parseTimes("0m0.250s 0m0.250s\n2m1.500000s 0m3.000000s\n")).toBe(125);
  expect(parseTimes("")).toBeUndefined();
});

test.skipIf(process.platform === "win32")(
  "a command's arguments, output and exit code are kept, and its children's processor time counts",
  async () => {
    const busy = "while (process.cpuUsage().user + process.cpuUsage().system < 500_000);";
    const script = `child_process.execFileSync(process.execPath, ["-e", "${busy}"]); console.log(process.argv[1]); process.exitCode = 3`;
    const outcome = await runCommand([process.execPath, "-e", script, "a $b 'c'"], {
      cwd: ".",
      env: process.env,
      inBackground: true,
    });
    expect(outcome).toMatchObject({ exitCode: 3, output: "a $b 'c'\n" });
    expect(outcome.cpuSeconds).toBeGreaterThan(0.45);
  },
);
