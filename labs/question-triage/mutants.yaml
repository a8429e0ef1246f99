accepts-latest:
  killed-by: missing.version
  mistake:
    en: Accepts "latest" as a version.
    zh: 把“最新版”也当成了版本。
  changes:
    - file: missing.ts
      from: return item === "version" && lines.some((line) => cue.line.test(`${heading} ${line}`));
      to: return item === "version" && /version/i.test(heading);

answers-itself:
  killed-by: triage.follow-up
  mistake:
    en: Reads the bot's own comments, so the example in its question counts as an answer.
    zh: 把机器人自己的评论也读了进去，提问里的示例被当成了回答。
  changes:
    - file: triage.ts
      from: const followUps = comments.filter(({ from }) => from === "author");
      to: const followUps = comments;

asks-everything:
  killed-by: triage.ask
  mistake:
    en: Asks for every missing item instead of at most three.
    zh: 缺少的信息全都追问，而不是最多三项。
  changes:
    - file: triage.ts
      from: 'return { labels: ["kind/bug", "triage/needs-information"], reply: missing.slice(0, 3) };'
      to: 'return { labels: ["kind/bug", "triage/needs-information"], reply: missing };'

empty-welcome:
  killed-by: triage.welcome
  mistake:
    en: Posts a welcome even when it has nothing else to say.
    zh: 没有别的话要说，也发了一条欢迎评论。
  changes:
    - file: triage.ts
      from: "if (answered || verdict.reply.length === 0) return { labels, reply: [] };"
      to: "if (answered) return { labels, reply: [] };"

form-only:
  killed-by: missing.prose
  mistake:
    en: Checks only form headings, so it asks for information that the author gave in plain text.
    zh: 只检查表单标题，作者在正文里写过的信息也会被追问。
  changes:
    - file: missing.ts
      from: |2
          if (lines.some((line) => cue.line.test(line))) return true;
      to: ""

greedy-comment:
  killed-by: sections.comments
  mistake:
    en: Matches HTML comments greedily, which removes the author's text between two comments.
    zh: 用贪婪方式匹配 HTML 注释，两段注释之间作者写的内容也被删掉了。
  changes:
    - file: sections.ts
      from: for (const raw of markdown.replace(/<!--[\s\S]*?-->/g, "").split("\n")) {
      to: for (const raw of markdown.replace(/<!--[\s\S]*-->/g, "").split("\n")) {

heading-in-code:
  killed-by: sections.code
  mistake:
    en: Treats a shell comment in a code block as a heading.
    zh: 把代码块里的 shell 注释当成了标题。
  changes:
    - file: sections.ts
      from: else if (inCode) current.code.push(line);
      to: else if (inCode && !heading) current.code.push(line);

interrupts:
  killed-by: triage.once
  mistake:
    en: Replies even though a maintainer has already commented.
    zh: 维护者已经评论过，机器人仍然回复。
  changes:
    - file: triage.ts
      from: const answered = post.comments.some(({ from }) => from !== "author");
      to: const answered = post.comments.some(({ from }) => from === "bot");

issue-number:
  killed-by: sections.headings
  mistake:
    en: "Treats a line that starts with an issue number, such as #123, as a heading."
    zh: "把以 issue 编号（如 #123）开头的行当成了标题。"
  changes:
    - file: sections.ts
      from: const heading = /^#{1,6} +(.+)/.exec(line)?.[1];
      to: const heading = /^#{1,6} *(.+)/.exec(line)?.[1];

keeps-filler:
  killed-by: sections.filler
  mistake:
    en: Counts a form's placeholder as an answer.
    zh: 把表单的占位文字当成了回答。
  changes:
    - file: sections.ts
      from: "} else if (!filler.test(line)) current.prose.push(line);"
      to: "} else current.prose.push(line);"

needs-prose:
  killed-by: missing.form
  mistake:
    en: Drops a section that contains only a code block.
    zh: 丢弃了只有代码块的节。
  changes:
    - file: missing.ts
      from: if (cue.heading?.test(heading)) return true;
      to: if (cue.heading?.test(heading) && prose.length > 0) return true;

perfectionist:
  killed-by: triage.enough
  mistake:
    en: Asks questions even if only optional items are missing.
    zh: 只缺少非必需的信息，也会追问。
  changes:
    - file: triage.ts
      from: 'if (!blocked) return { labels: ["kind/bug"], reply: [] };'
      to: 'if (missing.length === 0) return { labels: ["kind/bug"], reply: [] };'

reads-logs-as-prose:
  killed-by: missing.code
  mistake:
    en: Treats the words in a pasted log as the author's own prose.
    zh: 把粘贴的日志当成了作者写的正文。
  changes:
    - file: missing.ts
      from: "const lines = cue.inCode ? [...prose, ...code] : prose;"
      to: const lines = [...prose, ...code];

redirects-chat:
  killed-by: triage.chat
  mistake:
    en: Redirects chat questions to the forum, although chat is a fine place to ask.
    zh: 把群聊里的提问也引导到论坛，而群聊本来就适合提问。
  changes:
    - file: triage.ts
      from: 'return { labels: ["kind/support"], reply: channel === "issue" ? ["try-the-forum"] : [] };'
      to: 'return { labels: ["kind/support"], reply: ["try-the-forum"] };'

routes-by-body:
  killed-by: triage.route
  mistake:
    en: Looks for a question in the body instead of the title, so bug reports are sent to the forum.
    zh: 根据正文而不是标题判断是否为咨询，bug 报告会被转去论坛。
  changes:
    - file: triage.ts
      from: if (supportCue.test(title))
      to: if (supportCue.test(title) || supportCue.test(body))

template-alarm:
  killed-by: triage.security
  mistake:
    en: Mistakes the template's own security warning for a security report.
    zh: 把模板自带的安全提示当成了安全报告。
  changes:
    - file: triage.ts
      from: if (sections.some(({ prose }) => prose.some((line) => securityCue.test(line))))
      to: if (securityCue.test(title + body))

version-heading-prose-only:
  killed-by: missing.version-heading
  mistake:
    en: Looks only at prose under a Version heading, so it misses a version number in a code block.
    zh: 只检查“版本”标题下的正文，漏掉了代码块里的版本号。
  changes:
    - file: missing.ts
      from: return item === "version" && lines.some((line) => cue.line.test(`${heading} ${line}`));
      to: return item === "version" && prose.some((line) => cue.line.test(`${heading} ${line}`));
