import { items } from "../starter/post";
import { expectMissing, expectSections, fenced } from "./scene";
import type { Builder } from "./student";

export function sectionTests(lab: Builder): void {
  lab.test(
    "sections.headings",
    { en: "Headings split a post into sections", zh: "按标题把帖子分节" },
    (t) => {
      expectSections(
        t,
        "Hi!\r\n\r\n### What happened?\r\nIt hangs.\r\n#123 looks similar.",
        { prose: ["Hi!"] },
        { heading: "What happened?", prose: ["It hangs.", "#123 looks similar."] },
      );
    },
  );

  lab.test(
    "sections.levels",
    {
      en: "A heading starts with one to six # and a space, and may be indented",
      zh: "标题是一到六个 # 加一个空格，前面可以有缩进",
    },
    (t) => {
      expectSections(
        t,
        "# One\n  a  \n \t \n  ###### Six \nb\n####### Seven\nSee issue # 5",
        { heading: "One", prose: ["a"] },
        { heading: "Six", prose: ["b", "####### Seven", "See issue # 5"] },
      );
      expectSections(
        t,
        "## Logs\na\n## Logs\nb",
        { heading: "Logs", prose: ["a"] },
        { heading: "Logs", prose: ["b"] },
      );
      expectSections(t, "");
    },
  );
  lab.test(
    "sections.code",
    { en: "A comment in a code block isn't a heading", zh: "代码块里的注释不是标题" },
    (t) => {
      expectSections(t, `Run this:\n${fenced("# as root\n> kubeadm init")}\nThen wait.`, {
        prose: ["Run this:", "Then wait."],
        code: ["# as root", "> kubeadm init"],
      });
    },
  );

  lab.test(
    "sections.fences",
    {
      en: "A line of three backticks opens or closes a code block, with or without a language name",
      zh: "三个反引号的行开启或结束代码块，带不带语言名都一样",
    },
    (t) => {
      expectSections(t, "```\n  a\n\n```\nb\n  ```c++\nc\n  ```\nd", {
        prose: ["b", "d"],
        code: ["a", "c"],
      });
      expectSections(t, "Type ```\n``\nb", { prose: ["Type ```", "``", "b"] });
      expectSections(t, "## Logs\n```\nnever closed", { heading: "Logs", code: ["never closed"] });
    },
  );
  lab.test(
    "sections.comments",
    {
      en: "The template's instructions in HTML comments are removed",
      zh: "去掉模板中隐藏的填写说明",
    },
    (t) => {
      expectSections(t, "<!-- Example:\nv1.37.0 -->\nIt hangs.\n<!-- Thanks! -->", {
        prose: ["It hangs."],
      });
      expectSections(t, "It <!-- a -> b -->hangs<!---->.\n<!--\n## Steps\n```\n-->\nAgain.", {
        prose: ["It hangs.", "Again."],
      });
    },
  );
  lab.test(
    "sections.filler",
    { en: "A field that wasn't filled in is dropped", zh: "没有填写的栏目整节丢弃" },
    (t) => {
      expectSections(
        t,
        `## Steps\n_No response_\n- [ ] I searched\n## Logs\n${fenced("")}\n## Version\n${fenced("v1.37.0")}`,
        { heading: "Version", code: ["v1.37.0"] },
      );
      expectSections(t, "## Steps\n  N/A\r\n## Logs\n> quoted\nnone", {
        heading: "Logs",
        prose: ["none"],
      });
    },
  );
}

export function missingTests(lab: Builder): void {
  lab.test(
    "missing.form",
    { en: "A filled-in form field counts as providing its item", zh: "填写了的栏目就算提供了信息" },
    (t) => {
      expectMissing(
        t,
        `## What happened?\nIt hangs.\n## Steps\n${fenced("kubectl drain n1")}\n## Expected\nN/A`,
        ["version", "expected", "logs", "search"],
      );
    },
  );
  lab.test(
    "missing.prose",
    {
      en: "A report can provide every item without using the form",
      zh: "不使用表单，在正文里写清楚也算提供了信息",
    },
    (t) => {
      expectMissing(
        t,
        "I ran a drain on v1.37.0.\nIt should finish, but it hangs. I searched the issues.",
        ["logs"],
      );
      expectMissing(t, "在 v1.37.0 上执行了 drain，预期很快结束，结果一直卡着，没有报错。", [
        "search",
      ]);
    },
  );
  lab.test(
    "missing.code",
    {
      en: "Pasted output can provide the version and logs, but not the expected behavior",
      zh: "粘贴的输出可以提供版本和日志，但不代表作者的预期",
    },
    (t) => {
      expectMissing(t, fenced("Server Version: v1.37.0\nerror: expected a map, tried 3 times"), [
        "actual",
        "steps",
        "expected",
        "search",
      ]);
    },
  );
  lab.test(
    "missing.version",
    {
      en: "Only a version number counts as a version",
      zh: "只有版本号才算版本，其他数字不算",
    },
    (t) => {
      expectMissing(t, "## Version\n1.37.0", ["actual", "steps", "expected", "logs", "search"]);
      expectMissing(t, "## Version\nlatest\n## Node\n10.0.0.7", [
        "actual",
        "steps",
        "version",
        "expected",
        "logs",
        "search",
      ]);
    },
  );

  lab.test(
    "missing.version-heading",
    {
      en: "A number under a Version heading counts, even in a code block",
      zh: "“版本”标题下的版本号能被识别，代码块里的也算",
    },
    (t) => {
      const allButVersion = items.filter((item) => item !== "version");
      expectMissing(t, `## Version\n${fenced("client\n1.37.0")}`, allButVersion);
      expectMissing(t, "## Version\nSee below\n1.37.0", allButVersion);
      expectMissing(t, "## Version\nlatest\n## Load\n1.37", [...items]);
    },
  );

  lab.test(
    "missing.heading-only",
    {
      en: "A heading is matched only against heading patterns, not as a line of text",
      zh: "标题只与标题规则匹配，不当作正文",
    },
    (t) => {
      expectMissing(t, "## What should I add?\nNothing", [...items]);
      expectMissing(t, "Steps and output", [...items]);
    },
  );

  lab.test(
    "missing.any-line",
    { en: "Every line of every section is checked on its own", zh: "每一节的每一行都单独检查" },
    (t) => {
      expectMissing(t, `Hello\n1. Drain a node\n## More\npanic: nil map\n${fenced("x")}`, [
        "actual",
        "version",
        "expected",
        "search",
      ]);
      expectMissing(t, fenced("$ kubectl drain n1\nE0102 drain.go"), [
        "actual",
        "steps",
        "version",
        "expected",
        "search",
      ]);
    },
  );
}
