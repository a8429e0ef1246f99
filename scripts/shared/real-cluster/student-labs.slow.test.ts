import { appendFileSync, cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { Text } from "@/lib/contract/text";
import { readLab } from "@/lib/lab-folder/sources";
import { writeFileAtomic } from "@/lib/files";
import { root } from "../built-labs";
import { Output } from "./output";
import { StudentLabs } from "./student-labs";

/** Opens a folder with a lab's starter, in which these files are solved. */
async function openLab(lab: string, solved: readonly string[]) {
  const parts = mkdtempSync(path.join(tmpdir(), "student-labs-"));
  onTestFinished(() => rmSync(parts, { recursive: true }));
  const locate = (file: string) => path.join(parts, lab, file);
  const { solution } = await readLab(root, lab);
  const solve = (file: string) => writeFileAtomic(locate(file), solution[file]!);
  cpSync(path.join(root, "labs", lab, "starter"), locate("."), { recursive: true });
  solved.forEach(solve);

  const printed: string[] = [];
  const say = ({ en }: Text) => void printed.push(en);
  const output = { ...new Output("en"), say, complain: say };
  const labs = new StudentLabs([lab], { parts, folder: parts, skipTests: false }, output);
  const listRunning = () => labs.replacements[lab]?.map(({ id }) => id).toSorted();
  return { labs, printed, locate, solve, listRunning };
}

it("runs finished files, lets the student experiment in them, and adds those finished later", async () => {
  const { labs, printed, locate, solve, listRunning } = await openLab("workqueue", ["queue.ts"]);
  await labs.refresh();
  expect(listRunning()).toEqual(["queue"]);
  expect(printed.at(-1)).toMatch(/Your files: queue\.ts\n.*: delaying\.ts, /);

  printed.length = 0;
  appendFileSync(locate("queue.ts"), "Queue.prototype.len = () => 7;");
  expect(await labs.refresh()).toEqual(["workqueue"]);
  expect(printed).toEqual([]);

  solve("rate_limiting.ts");
  await labs.refresh();
  expect(listRunning()).toEqual(["queue"]);

  solve("queue.ts");
  solve("delaying.ts");
  await labs.refresh();
  expect(listRunning()).toEqual(["delaying", "queue"]);
});

it("runs the reference if a finished file depends on an unfinished one", async () => {
  const { labs, printed, locate, listRunning } = await openLab("workqueue", ["queue.ts"]);
  appendFileSync(locate("rate_limiters.ts"), "export const helper = () => 1;");
  appendFileSync(locate("queue.ts"), 'import { helper } from "./rate_limiters"; helper();');
  await labs.refresh();
  expect(listRunning()).toBeUndefined();
  expect(printed.at(-1)).toContain("the reference runs instead");
});
