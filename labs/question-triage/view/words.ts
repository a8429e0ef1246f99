import type { Text } from "@/lib/contract/text";
import type { Item, Sentence } from "../starter/post";

export const words = {
  example: { en: "Start from", zh: "选择示例" },
  draft: { en: "Your issue (the first line is the title)", zh: "你的 issue（第一行是标题）" },
  post: { en: "The post", zh: "帖子" },
  kept: { en: "Lines that your parser kept", zh: "解析后保留的行" },
  checklist: { en: "Checklist", zh: "检查清单" },
  found: { en: ": found", zh: "：已提供" },
  missing: { en: ": not found", zh: "：未找到" },
  labels: { en: "Labels", zh: "标签" },
  reply: { en: "The bot's reply", zh: "机器人的回复" },
  none: { en: "None", zh: "无" },
} as const;

export const draftNames = {
  vague: { en: "A vague report", zh: "含糊的报告" },
  complete: { en: "A complete report", zh: "完整的报告" },
  howTo: { en: "A how-to question", zh: "使用咨询" },
  security: { en: "A security report", zh: "安全问题" },
  unusual: { en: "A good report that fools the bot", zh: "被机器人误判的好报告" },
} as const;

export const itemNames: Readonly<Record<Item, Text>> = {
  actual: { en: "What happened", zh: "实际现象" },
  steps: { en: "Steps", zh: "复现步骤" },
  version: { en: "Version", zh: "版本" },
  expected: { en: "Expectation", zh: "预期结果" },
  logs: { en: "Output", zh: "输出" },
  search: { en: "What you tried", zh: "已做的尝试" },
};

export const sentences: Readonly<Record<Sentence, Text>> = {
  welcome: {
    en: "Welcome, and thanks for writing! I'm a bot, so ignore anything I get wrong.",
    zh: "欢迎，感谢反馈！我是机器人，说得不对的地方请忽略。",
  },
  actual: { en: "What do you see when it goes wrong?", zh: "出问题时，你看到了什么现象？" },
  steps: {
    en: "Which commands or manifests would let us reproduce it?",
    zh: "用哪些命令或清单可以复现？",
  },
  version: {
    en: "Could you paste the output of kubectl version?",
    zh: "方便贴一下 kubectl version 的输出吗？",
  },
  expected: { en: "What did you expect to happen?", zh: "你预期的结果是什么？" },
  logs: {
    en: "Is there any error output? Please paste it as text, without credentials.",
    zh: "有报错信息吗？请以文本形式贴出，注意去掉凭据。",
  },
  search: {
    en: "Have you tried or read anything already? That helps us avoid repeating it.",
    zh: "你已经试过哪些办法、查过哪些资料？这样我们就不用重复建议了。",
  },
  "try-the-forum": {
    en: "This looks like a usage question. More people who can help will see it at discuss.kubernetes.io.",
    zh: "这看起来是使用方面的问题。发到 discuss.kubernetes.io，会有更多人能帮上忙。",
  },
  "report-privately": {
    en: "This may be a security issue. Please don't add details here. SECURITY.md explains how to reach us privately.",
    zh: "这可能涉及安全问题。请不要在这里补充细节，按 SECURITY.md 的说明私下联系我们。",
  },
};
