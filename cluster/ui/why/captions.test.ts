import { existsSync, readFileSync } from "node:fs";
import { beforeAll, expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { Session } from "@/cluster/session/session";
import { questionIn } from "@/cluster/tools/why/question";
import { publishedPath } from "@/cluster/tools/why/source-files";
import { delayText, outcomeOf, toneOf } from "./captions";

const session = new Session({ kit: readClusterBundle(), drain, nodes: 2, addons: ["standby"] });
beforeAll(() =>
  session.play([
    "kubectl taint node n2 team=other:NoSchedule",
    "kubectl run web --image=web; sleep 3",
    "kubectl create deployment api --image=api; sleep 3; kubectl scale deploy/api --replicas=2",
    "kubectl cordon n1; kubectl run late --image=web; sleep 1",
  ]),
);

function why(line: string) {
  const question = questionIn(line.split(" "), "default")!;
  const result = session.why.ask(question);
  if (result.refusal) throw new Error(result.text.en);
  const { explanation } = result;
  const { steps } = explanation;
  const captions = steps.map((step) => outcomeOf(step, toneOf(step, explanation, question), "en"));
  return { steps, captions, choice: steps.find(({ choice }) => choice)?.choice };
}

it("sums up the steps of a pod's start, with the nodes that the scheduler considered", () => {
  const { captions, choice } = why("pod/web");
  expect(captions.join(", ")).toMatch(/created, .*→ n1, .*Pulled, .*Ready$/);
  expect(choice).toEqual({
    chosen: "n1",
    omitted: 0,
    nodes: [{ name: "n2", reason: expect.stringContaining("untolerated taint") }, { name: "n1" }],
  });
  expect(why("deploy/api .spec.replicas").captions).toContain("2 replicas");
});

it("marks only the step at which a pod is stuck", () => {
  const { captions, choice } = why("pod/late");
  expect(captions.slice(-3)).toEqual(["Finding", "Finding", "Stuck here"]);
  expect(choice?.chosen).toBeUndefined();
  expect(choice?.nodes.map(({ name }) => name).sort()).toEqual(["n1", "n2"]);
});

it("finds the files of the steps among the published ones, which include no reference", () => {
  const folder = `public/_reconcile/cluster/${readFileSync("build/cluster/version", "utf8")}`;
  const files = why("pod/web").steps.flatMap(({ source }) => source?.file ?? []);
  expect(files).not.toEqual([]);
  for (const file of files) {
    expect(readFileSync(`${folder}/${publishedPath(file)}`, "utf8")).toBe(
      readFileSync(file, "utf8"),
    );
  }
  const reference = why("lease/kube-scheduler -n kube-system").steps[0]!.source!.file;
  expect(reference).toContain("leader-lease/solution");
  expect(existsSync(`${folder}/${publishedPath(reference)}`)).toBe(false);
});

it("rounds a delay to a unit that fits", () => {
  expect([0.4, 12, 999.7, 1_540, 61_000].map(delayText)).toEqual([
    "+0 ms",
    "+12 ms",
    "+1.0 s",
    "+1.5 s",
    "+61 s",
  ]);
});
