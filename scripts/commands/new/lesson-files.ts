import { toWrite } from "@/lib/content/check/placeholders";

/** The files of a new lesson, with placeholders for its text. `translated` is filled in afterwards. */
export function lessonFiles(
  lesson: string,
  today: string,
  title: { readonly en: string; readonly zh: string },
): Record<string, string> {
  const frontMatter = (name: string, summary: string, objective: string, more = "") =>
    `---\ntitle: ${JSON.stringify(name)}\nsummary: ${JSON.stringify(summary)}\nupdated: ${today}\nobjectives:\n  - ${JSON.stringify(objective)}\n${more}---\n`;
  const stamps =
    "# Leave this to `npm run stamp-translation`: it records which English text was translated.\ntranslated: {}\n";
  const consoleBlock = [
    "```console",
    "$ kubectl create deployment web --image=nginx -o jsonpath={.spec.replicas}",
    "1",
    "```",
  ].join("\n");

  return {
    "en.mdx": `${frontMatter(title.en, `${toWrite.en} What the page is about, in one or two sentences.`, `${toWrite.en} What the reader can do afterwards`)}
${toWrite.en} Begin with something that the reader has seen go wrong.

## ${toWrite.en} The first idea {#first-idea}

${toWrite.en} Try the obvious design, and show where it fails.

<Predict id="first-guess" kind="number" answer="1">

${toWrite.en} Ask what will happen, where intuition is wrong. How many replicas does this Deployment get?

<Reply to="0">${toWrite.en} Speak to the reader who answered 0.</Reply>

${consoleBlock}

${toWrite.en} Explain the result. \`npm run check\` runs the command and proves the answer.

</Predict>

<Fold id="details" title="${toWrite.en} What is inside">

${toWrite.en} Constants, special cases and set-up. They do not count toward the reading time.

</Fold>

## In short {#summary}

- ${toWrite.en} What the reader should keep, in three to five lines.
`,
    "zh.mdx": `${frontMatter(title.zh, `${toWrite.zh}用一两句话说清这一课讲什么。`, `${toWrite.zh}读完以后能做到什么`, stamps)}
${toWrite.zh}从读者见过的一次故障讲起。

## ${toWrite.zh}第一个要点 {#first-idea}

${toWrite.zh}先试最容易想到的做法，再看它在哪里出问题。

<Predict id="first-guess" kind="number" answer="1">

${toWrite.zh}在直觉容易出错的地方，请读者先猜。这个 Deployment 会有几个副本？

<Reply to="0">${toWrite.zh}写给回答 0 的读者。</Reply>

${consoleBlock}

${toWrite.zh}解释这个结果。\`npm run check\` 会实际运行命令，验证答案。

</Predict>

<Fold id="details" title="${toWrite.zh}里面讲什么">

${toWrite.zh}常量、特殊情况和准备步骤，不计入阅读时间。

</Fold>

## 小结 {#summary}

- ${toWrite.zh}读者该记住什么，三到五行。
`,
    "quiz.yaml": `questions:
  - id: first
    prompt:
      en: "${toWrite.en} What does ${lesson} do?"
      zh: "${toWrite.zh}${lesson} 做什么？"
    options:
      - id: right
        correct: true
        text: { en: "${toWrite.en} The right answer", zh: "${toWrite.zh}正确的选项" }
        explanation:
          en: "${toWrite.en} Why it is right."
          zh: "${toWrite.zh}为什么对。"
      - id: wrong
        text: { en: "${toWrite.en} What many people think", zh: "${toWrite.zh}很多人的误解" }
        explanation:
          en: "${toWrite.en} Which idea leads there, and where it goes wrong."
          zh: "${toWrite.zh}为什么会这样想，错在哪里。"
`,
  };
}
