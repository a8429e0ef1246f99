/** Turns Vitest files into a lab's suite. Only the bundles of such labs include this folder. */
import type { Text } from "../../../contract/text";
import type { TestContext } from "../api";
import { chooseBody, siteOf } from "../scratch";
import { stackOf } from "../stack";
import type { HostedSuite, TestHost } from "../suite";
import type { Exceptions } from "./assertions";
import type { CollectedTest } from "./collect";
import { FileRun } from "./file-run";
import type { TestFile } from "./modules";
import { nodeModules } from "./node-assert";
import { prepareRealm } from "./realm";

interface Titled {
  readonly id: string;
  readonly title: Text;
}

type PlannedTest = Titled & Exceptions;

/** A file with the tests that it declared when the build ran it against the reference. */
export interface PlannedFile {
  readonly stage: Titled;
  readonly tests: readonly PlannedTest[];
}

export interface ListedTest extends Pick<CollectedTest, "titles" | "mode"> {
  readonly stack: string;
  readonly site: string | undefined;
}

/** The file whose tests ran last. The host stands for the program that they ran against. */
let latest: { file: TestFile; host: TestHost; run: FileRun } | undefined;

export function createSuite(files: TestFile[], plans: readonly PlannedFile[]): HostedSuite {
  return {
    prepareRealm,
    nodeModules,
    define(lab) {
      for (const [number, { stage, tests }] of plans.entries()) {
        lab.group(stage.id, stage.title, () => {
          const file = files[number] as TestFile;
          for (const [index, { id, title }] of tests.entries())
            lab.test(id, title, (t, host) => runTest(t, host, file, index, tests));
        });
      }
    },
  };
}

/** A test that runs alone first repeats the tests before it, so that it sees the same state. */
async function runTest(
  t: TestContext<unknown>,
  host: TestHost,
  file: TestFile,
  index: number,
  planned: readonly PlannedTest[],
): Promise<void> {
  const count = planned.length;
  if (latest?.file !== file || latest.host !== host || latest.run.position > index) {
    latest = undefined;
    const run = new FileRun(host);
    await run.collect(file, t.seed);
    latest = { file, host, run };
  }
  const { run } = latest;
  if (run.tests.length !== count) t.fail(otherTests, { expected: count, actual: run.tests.length });
  while (run.position < index) {
    const dropOutput = host.mark();
    await run.runNext(t, planned[run.position]).catch(() => {});
    await host.takeRejection();
    dropOutput();
  }
  await run.runNext(t, planned[index], (body) => chooseBody(body, t.student));
}

const otherTests: Text = {
  en: "This file makes its tests from values that your code exports, and it made the wrong number of tests.",
  zh: "这个文件根据你的代码导出的值生成测试，但生成的测试数量不对。",
};

/** For the build: a suite with one test for each file, whose result lists that file's tests. */
export function createListingSuite(files: TestFile[]): HostedSuite {
  return {
    prepareRealm,
    nodeModules,
    define: (lab) =>
      lab.group("files", "Files", () => {
        for (const [index, file] of files.entries()) {
          lab.test(String(index), "", async (t, host) => {
            const tests = await new FileRun(host).collect(file, t.seed, true);
            t.setResult(tests.map(toListedTest));
          });
        }
      }),
  };
}

function toListedTest({ titles, mode, origin, body }: CollectedTest): ListedTest {
  return { titles, mode, stack: stackOf(origin), site: siteOf(body) };
}
