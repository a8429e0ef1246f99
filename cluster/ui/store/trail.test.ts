import { expect, it } from "vitest";
import type { WhyResult } from "@/cluster/tools/why/explanation";
import { questionLine } from "@/cluster/tools/why/words";
import { questionAbout, WhyTrail } from "./trail";

const pod = questionAbout({ kind: "Pod", namespace: "shop", name: "web" });
const node = questionAbout({ kind: "Node", name: "n1" }, true);
const result = (en: string): WhyResult => ({ refusal: "unanswerable", text: { en, zh: en } });

function open() {
  const answers: ((result: WhyResult | undefined) => void)[] = [];
  const trail = new WhyTrail(() => new Promise((resolve) => answers.push(resolve)));
  return { trail, answers };
}

it("asks about an object as the command would", () => {
  expect([pod, node].map(questionLine)).toEqual(["why pod/web -n shop", "why node/n1 --history"]);
});

it("goes back to the earlier answer without asking again", async () => {
  const { trail, answers } = open();
  const printed = { question: pod, result: result("first") };
  trail.show(printed);
  const following = trail.follow(node);
  expect(trail.pages()).toEqual([printed, { question: node }]);
  answers[0]!(undefined);
  await following;
  expect(trail.pages().at(-1)?.result).toBe("stopped");
  trail.back();
  expect([trail.pages(), answers.length]).toEqual([[printed], 1]);
});

it("drops the answer for a page that the reader has left", async () => {
  const { trail, answers } = open();
  const abandoned = trail.follow(pod);
  trail.close();
  void trail.follow(node);
  answers[0]!(result("late"));
  await abandoned;
  expect(trail.pages()).toEqual([{ question: node }]);
});
