import { frozen } from "@/labs/world/testing/given";
import { actionable, incomplete } from "./corpus";
import { expectVerdict, fenced, postOf } from "./scene";
import type { Builder } from "./student";

const accepted = ["kind/bug"];
const needsInformation = ["kind/bug", "triage/needs-information"];
const noVersion =
  "When I drain a node, it should finish, but it hangs with no errors. I tried twice.";

export function triageTests(lab: Builder): void {
  lab.test(
    "triage.ask",
    {
      en: "The bot asks for at most three missing items",
      zh: "缺什么问什么，最多问三项",
    },
    (t) => {
      expectVerdict(t, { body: noVersion }, needsInformation, ["version"]);
      expectVerdict(t, { body: "v1.37.0 is broken" }, needsInformation, [
        "actual",
        "steps",
        "expected",
      ]);
    },
  );
  lab.test(
    "triage.enough",
    { en: "A report with enough information gets no reply", zh: "信息足够的报告不会收到回复" },
    (t) => {
      expectVerdict(
        t,
        { title: "Drain hangs on v1.37.0", body: "I ran kubectl drain, but it never returns." },
        accepted,
        [],
      );
    },
  );

  lab.test(
    "triage.each-required",
    {
      en: "The bot asks questions if any of actual, steps or version is missing",
      zh: "actual、steps、version 缺少任何一项都要追问",
    },
    (t) => {
      expectVerdict(t, { body: "I ran v1.37.0." }, needsInformation, [
        "actual",
        "expected",
        "logs",
      ]);
      expectVerdict(t, { body: "v1.37.0 hangs, but should not." }, needsInformation, [
        "steps",
        "logs",
        "search",
      ]);
    },
  );
  lab.test(
    "triage.welcome",
    { en: "A reply to a newcomer starts with a welcome", zh: "回复新人时先表示欢迎" },
    (t) => {
      expectVerdict(t, { firstTime: true }, needsInformation, [
        "welcome",
        "actual",
        "steps",
        "version",
      ]);
      expectVerdict(t, { firstTime: true, body: `${noVersion} v1.37.0` }, accepted, []);
      expectVerdict(
        t,
        { firstTime: true, title: "How do I drain?" },
        ["kind/support"],
        ["welcome", "try-the-forum"],
      );
      expectVerdict(
        t,
        { firstTime: true, title: "A vulnerability" },
        [],
        ["welcome", "report-privately"],
      );
      expectVerdict(
        t,
        { firstTime: true, channel: "chat", body: noVersion },
        [],
        ["welcome", "version"],
      );
    },
  );
  lab.test(
    "triage.route",
    {
      en: "Feature requests and how-to questions aren't treated as bugs",
      zh: "功能建议和使用咨询不按 bug 处理",
    },
    (t) => {
      expectVerdict(t, { title: "Feature request: drain by label" }, ["kind/feature"], []);
      expectVerdict(t, { title: "How do I drain a node?" }, ["kind/support"], ["try-the-forum"]);
      expectVerdict(t, { body: `How do I put this? ${noVersion}` }, needsInformation, ["version"]);
      expectVerdict(t, { body: `Feature request? ${noVersion}` }, needsInformation, ["version"]);
      expectVerdict(t, { title: "How do I file a feature request?" }, ["kind/feature"], []);
    },
  );
  lab.test(
    "triage.chat",
    {
      en: "Chat posts get no labels, and aren't redirected to the forum",
      zh: "群聊里的帖子不打标签，也不会被引导到论坛",
    },
    (t) => {
      expectVerdict(t, { channel: "chat", title: "How do I drain a node?" }, [], []);
      expectVerdict(t, { channel: "chat", body: noVersion }, [], ["version"]);
      expectVerdict(t, { channel: "chat", title: "Feature request: drain" }, [], []);
      expectVerdict(t, { channel: "chat", body: `${noVersion} v1.37.0` }, [], []);
      expectVerdict(t, { channel: "chat", title: "A vulnerability" }, [], ["report-privately"]);
      expectVerdict(t, { firstTime: true, channel: "chat", title: "How do I drain?" }, [], []);
    },
  );
  lab.test(
    "triage.security",
    {
      en: "The bot never asks for a vulnerability's details in public",
      zh: "不在公开场合追问漏洞细节",
    },
    (t) => {
      expectVerdict(
        t,
        { title: "How do I report this?", body: "I found a privilege escalation." },
        [],
        ["report-privately"],
      );
      expectVerdict(
        t,
        { body: `<!-- Don't report a vulnerability here. -->\n${noVersion}` },
        needsInformation,
        ["version"],
      );
    },
  );
  lab.test(
    "triage.once",
    {
      en: "The bot doesn't reply twice, or after someone else has commented",
      zh: "机器人不重复回复，别人评论过之后也不再回复",
    },
    (t) => {
      for (const from of ["bot", "other"] as const) {
        expectVerdict(
          t,
          { body: noVersion, comments: [{ from, body: "Which version?" }] },
          needsInformation,
          [],
        );
      }
      expectVerdict(
        t,
        { body: noVersion, comments: [{ from: "author", body: "Any ideas?" }] },
        needsInformation,
        ["version"],
      );
      const comments = [
        { from: "other", body: "Hm." },
        { from: "author", body: "Well?" },
      ] as const;
      expectVerdict(t, { title: "How do I drain?", comments }, ["kind/support"], []);
      expectVerdict(t, { title: "A vulnerability", comments }, [], []);
      expectVerdict(t, { channel: "chat", comments }, [], []);
      expectVerdict(
        t,
        { firstTime: true, comments: [{ from: "other", body: "Hi" }] },
        needsInformation,
        [],
      );
    },
  );
  lab.test(
    "triage.follow-up",
    {
      en: "Only the author's own answer removes triage/needs-information",
      zh: "只有作者本人补充了信息，才去掉 triage/needs-information",
    },
    (t) => {
      const question = { from: "bot", body: "Which version? For example, v1.37.0." } as const;
      expectVerdict(t, { body: noVersion, comments: [question] }, needsInformation, []);
      expectVerdict(
        t,
        { body: noVersion, comments: [question, { from: "author", body: "v1.36.2" }] },
        accepted,
        [],
      );
      expectVerdict(
        t,
        {
          body: "v1.36.2 exits\n## Steps",
          comments: [question, { from: "author", body: "Any news?" }],
        },
        needsInformation,
        [],
      );
    },
  );

  lab.test(
    "triage.security-where",
    {
      en: "Security keywords count anywhere in the author's prose, but not in code or other people's comments",
      zh: "作者的正文里任何位置出现安全关键词都算数，代码和别人的评论里的不算",
    },
    (t) => {
      const text = "Hello\n## More\nBy the way\nit is an auth bypass";
      expectVerdict(t, { title: "Feature request: fix a vulnerability" }, [], ["report-privately"]);
      expectVerdict(t, { comments: [{ from: "author", body: text }] }, [], ["report-privately"]);
      expectVerdict(
        t,
        { body: noVersion, comments: [{ from: "other", body: text }] },
        needsInformation,
        [],
      );
      expectVerdict(t, { body: `${noVersion}\n${fenced("0 vulnerabilities")}` }, needsInformation, [
        "version",
      ]);
    },
  );

  lab.test(
    "triage.all-comments",
    {
      en: "All of the author's comments count, and each is parsed separately",
      zh: "作者的每条评论都算，而且各自单独解析",
    },
    (t) => {
      const byAuthor = (...bodies: string[]) =>
        bodies.map((body) => ({ from: "author", body }) as const);
      expectVerdict(
        t,
        { comments: byAuthor("It hangs.", "I ran a drain.", "v1.37.0") },
        accepted,
        [],
      );
      expectVerdict(
        t,
        { body: "v1.37.0 hangs", comments: byAuthor("## Steps", "Any news?") },
        needsInformation,
        ["steps", "expected", "logs"],
      );
      expectVerdict(t, { title: "# Steps", body: "v1.37.0 hangs" }, needsInformation, [
        "steps",
        "expected",
        "logs",
      ]);
      expectVerdict(
        t,
        { body: noVersion, comments: [{ from: "other", body: "Same on v1.37.0" }] },
        needsInformation,
        [],
      );
    },
  );
  lab.test(
    "triage.corpus",
    {
      en: "Sixteen sample reports produce at most one false alarm and one miss",
      zh: "16 份报告中，误报和漏报各不超过一份",
    },
    (t) => {
      const asks = (body: string) =>
        t.student.triage.triage(frozen(postOf({ body }))).reply.length > 0;
      const alarms = actionable.filter(asks);
      const misses = incomplete.filter((body) => !asks(body));
      t.expect(alarms.length, {
        en: `The bot should question at most one complete report, but it questioned these: ${JSON.stringify(alarms)}`,
        zh: `信息足够的报告最多只能有一份被追问，但这些都被追问了：${JSON.stringify(alarms)}`,
      }).toBeLessThanOrEqual(1);
      t.expect(misses.length, {
        en: `The bot should miss at most one incomplete report, but it asked nothing about these: ${JSON.stringify(misses)}`,
        zh: `信息不全的报告最多只能漏掉一份，但这些都没被追问：${JSON.stringify(misses)}`,
      }).toBeLessThanOrEqual(1);
    },
  );
}
