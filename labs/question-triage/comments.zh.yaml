# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: "Matches a trimmed line that isn't an answer: a form's placeholder, an unchecked box, a quotation, or a bare list marker or tag."
  zh: 匹配去掉首尾空白后不算回答的行：表单占位文字、未勾选的复选框、引用，以及空的列表项或 HTML 标签。
- en: Matches the form heading that asks for this item. Omitted for an item that a filled-in field does not necessarily provide.
  zh: 匹配表单中询问这项信息的标题。如果仅填写了该栏目还不足以算作提供了信息，则不设置这个字段。
- en: Matches a line that provides the item, under any heading.
  zh: 匹配提供了这项信息的行，不论它在哪个标题下。
- en: Whether a line that matches `line` also counts inside a code block.
  zh: 这样的行出现在代码块里是否也算数。
- en: Stage 2. Returns the items that no section provides, most important first.
  zh: 阶段 2：找出各节都没有提供的信息，按重要性排列。
- en: The parts of a useful report, most important first.
  zh: 一份有用的报告应包含的信息，按重要性排列。
- en: "The heading's text, without the leading #. Empty for the text before the first heading."
  zh: 标题的文字，不含开头的井号。第一个标题之前的内容，标题为空。
- en: The lines outside code blocks.
  zh: 代码块之外的各行。
- en: The lines inside code blocks.
  zh: 代码块之内的各行。
- en: An issue's title, or the opening line of a chat question.
  zh: issue 的标题，或者群聊提问的第一句。
- en: Whether this is the author's first post in the project.
  zh: 作者是否第一次在这个项目发言。
- en: Identifies a canned sentence. An Item means the question that asks for that item.
  zh: 预设句子的标识。取值为 Item 时，表示询问该项信息的那句话。
- en: The labels that the post should have now.
  zh: 当前应有的标签。
- en: The sentences of the bot's reply. Empty if it stays quiet.
  zh: 机器人的回复，不回复时为空。
- en: Stage 1. Splits Markdown into sections, and keeps only what the author wrote.
  zh: 阶段 1：把 Markdown 按标题分节，只保留作者自己写的内容。
- en: Stage 3. Labels a post and decides what to say. Called again after every edit or comment.
  zh: 阶段 3：给帖子打标签，并决定回复什么。每次编辑或有新评论时都会再次调用。
- en: A bare number counts as a version if the section's heading says what it is.
  zh: 如果写在专门的标题下面，光有一个版本号就够了。
- en: "No label here: it would make unfixed vulnerabilities easy to search for."
  zh: 这里不加标签，否则别人很容易搜到尚未修复的漏洞。
