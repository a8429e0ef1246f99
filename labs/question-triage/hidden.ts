import { suite } from "@/lib/grader/harness/api";
import { expectMissing, expectVerdict, fenced } from "./behaviours/scene";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import { items, type Item } from "./starter/post";

/** Each item as a form's heading and answer, and as a sentence. */
const ways: Readonly<Record<Item, readonly [heading: string, answer: string, sentence: string]>> = {
  actual: ["Actual behavior", "A blank page", "结果页面一片空白"],
  steps: ["复现步骤", "Open the dashboard", "I ran the installer"],
  version: ["Cluster version", "1.35.4", "用的是 k8s 1.35"],
  expected: ["预期行为", "A list of pods", "It is supposed to list pods"],
  logs: ["Relevant output", "connection reset", "panic: nil map"],
  search: ["What have you tried?", "Another browser", "文档已经查过"],
};

export default suite<Modules>((lab) => {
  lab.group("triage", { en: "Stage 3: labels and replies", zh: "阶段 3：标签与回复" }, () => {
    lab.test(
      "hidden.reports",
      {
        en: "Random reports that mix form fields, prose and template text are handled correctly",
        zh: "能正确处理混有表单、正文和模板文字的随机报告",
      },
      (t) =>
        t.seeds(8, () => {
          const { random } = t.sim();
          const missing = items.filter(() => random.next() < 0.35);
          const body = items
            .map((item) => {
              const [heading, answer, sentence] = ways[item];
              if (missing.includes(item))
                return `## ${heading}\n${random.pick(["N/A", `<!--\n${sentence}\n-->`, `> ${sentence}`])}`;
              return random.pick([
                `## ${heading}\n${answer}`,
                `### ${heading}\n${fenced(answer)}`,
                `# Notes\n${sentence}`,
              ]);
            })
            .join("\n\n");
          expectMissing(t, body, missing);
          if (items.slice(0, 3).some((item) => missing.includes(item))) {
            expectVerdict(
              t,
              { body },
              ["kind/bug", "triage/needs-information"],
              missing.slice(0, 3),
            );
          } else {
            expectVerdict(t, { body }, ["kind/bug"], []);
          }
        }),
    );
  });

  hiddenCases(lab);
});
