import type { IssueCode } from "./issue";

/** The checks' messages are in English. Authors who write in Chinese also get this advice for each code. */
export const chineseAdvice: Readonly<Record<IssueCode, string>> = {
  "file-missing":
    "course.yaml 需要的文件不存在或没有正文。请创建文件或补上正文，并检查 id 和目录名是否一致。",
  "file-unexpected":
    "这个文件没有被用到。请在 course.yaml 里列出它所属的课，或者把它移出 content/。",
  "file-encoding": "文件不是 UTF-8 编码，或者在转码时已经损坏。请用 UTF-8 重新保存。",
  "yaml-syntax":
    "YAML 写法有误。请检查缩进；字段名后面要用半角冒号加空格；含有“: ”或“ #”的文字要加引号。",
  "field-invalid": "字段缺失、拼写有误或取值不对。请检查上面提到的字段。",
  "id-duplicate": "同一个 id 出现了两次。请给其中一个改名。",
  "reference-unknown":
    "引用的课、实验、标题、术语或图不存在。请检查 id 的拼写；“did you mean”后面是最接近的 id。",
  "front-matter-missing":
    "这一课没有标题。请在文件开头写一行“# 标题”；内置课文则要在两行 --- 之间写 title、summary 等字段。",
  "mdx-syntax":
    "MDX 无法编译。正文里的 { 和 < 要放在反引号中，或者写成 \\{ 和 \\<；标签要成对闭合。",
  "mdx-expression": "花括号里的文字会被当成代码执行。请把它放在反引号中，或者写成 \\{。",
  "mdx-import":
    "import 或 export 有误：请检查语法和路径，并确认依赖包已安装。导入的图片就是它的 URL，不要再加 .src。不公开的参考答案、隐藏测试、考试材料和站点数据不能导入。",
  "heading-level":
    "每条提示要以 ## 标题开头。内置课文的标题只能用 ## 和 ###，而且 ### 之前必须先有 ##。",
  "heading-id": "标题要以 id 结尾，例如“## 基本思路 {#idea}”。id 用小写英文单词，以连字符连接。",
  "component-unknown":
    "没有这个组件。请检查拼写，自己的组件要先 import；如果这只是普通文字，请把它放在反引号中。",
  "component-failed":
    "这个组件在服务器上渲染时抛出了异常。如果某个名字没有定义，请检查拼写和 import。用到 window 等浏览器对象的代码请放进 useEffect。",
  "component-props": '组件的属性缺失、拼写有误或取值不对。属性写成 name="文字"，引号用半角。',
  "code-language": "代码块要注明支持的语言，例如 ```ts 或 ```yaml；纯文本用 ```text。",
  "code-meta": "代码块语言后面的选项有误。",
  "output-differs": "命令的实际输出和课文里写的不一样。请按实际输出修改课文。",
  "prediction-invalid":
    "预测题缺少问题、选项、分隔线 --- 或结果代码块，或者 answer 与 kind 不符。请对照课文参考里 Predict 的写法。",
  "prediction-unproven":
    "实际运行失败了，或者结果与 answer 不一致。请对照上面的输出，修改 answer、pick 或要运行的内容。",
  "exercise-invalid":
    "练习缺少题目，或者缺少 starter、checks、answer 代码块。请对照课文参考里 Exercise 的写法。",
  "exercise-unproven": "练习的初始代码必须通不过检查，答案必须通过。请按上面的提示修改。",
  "table-caption": '表格要放在 <Table caption="标题"> 和 </Table> 之间，前后各空一行。',
  "emphasis-literal":
    "星号或下划线会原样显示，不会加粗或变成斜体。请把标点移到星号外面，例如“**注意**：”。",
  "markup-literal":
    "这处标记会原样显示。常见原因是用了全角符号、# 或 - 后面少了空格，或者不支持这种语法。",
  "formula-invalid":
    "这个公式会显示成源码。请检查 TeX 是否有误、$$ 是否成对。生成的题目、术语表和组件属性里的公式不会排版，请改写成普通文字。",
  "diagram-invalid":
    "Mermaid 图有语法错误，或者其中一部分画不出来。含有括号的标签要加上半角双引号。",
  "markup-unsupported":
    "这里的 HTML 或其他工具的语法不能完全照原样显示，会被省略、简化或显示为纯文本。请检查页面上的效果。",
  "hidden-text":
    "注释或折叠的答案会被直接显示，或者无法判断它在哪里结束。注释请放在 <!-- 和 --> 之间，答案请放在 <details> 和 </details> 之间。",
  "code-indented": "代码块不能用四个空格缩进。请在前后各写一行 ```，并注明语言。",
  "scene-failed": "动画不存在、写法有误，或者它的代码抛出了异常。请按上面的提示修改。",
  "generator-failed":
    "出题器写法有误、抛出了异常，或者同一个种子生成了不同的题目。随机数只能取自传入的 random。",
  "image-alt": "图片需要中文的替代文本：![图片内容](文件名.png)。",
  "image-file": "图片不存在、格式不支持，或者在别的网站上。请把图片放在课文旁边，只写文件名。",
  "quiz-answer": "正确选项的数量不对：单选题（single）恰好一个，多选题（multiple）至少一个。",
  "quiz-guessable": "只看选项长短就能猜出答案。请让各个选项的长度接近。",
  "house-rule": "这处改动不符合内置课程的写作规范，请按上面的提示修改。它不影响构建和发布。",
  "lab-unnamed":
    "没有哪一课列出这个实验，学生找不到它。请在 course.yaml 里把它加到某一课的 labs 中。",
  "mission-source":
    "这些任务要求学生修改参考实现，但 references 的设置让他们无法打开。请改用 always；或者用 after-pass，并把对应的实验加入课程。",
  "override-outdated":
    "你替换过的内置文件有了更新。运行 override 命令：加 --diff 查看改动，加 --merge 合并，加 --accept 保留自己的版本。",
  "override-unrecorded":
    "这个文件替换了内置文件，但还没有记录原文。请运行一次 override 命令，加 --accept。",
  "track-finished-early":
    "按顺序学习的新学生还没走到最后一步，就会完成这条路线的旧版本，被算作已学完。请把新增的步骤放到旧版本的最后一步之前。",
  "track-prerequisite": "学习路线缺少某一步的先修内容。请把先修内容加到这一步之前。",
  "translation-order":
    "译文的标题 id 要和原文相同，顺序也要一致；预测题的 id、答案和命令也要相同。",
  "translation-missing":
    "这部分还没有翻译，读者会看到原文和一条说明。只用中文的课程，请在 course.yaml 里写 languages: [zh]。",
  "translation-stale": "翻译之后原文又改过。请更新译文，再运行 stamp-translation。",
  "translation-unstamped": "还没有记录译文对应哪一版原文。请核对之后运行 stamp-translation。",
  "text-unwritten": "还有“（待写）”之类的占位文字。请换成你自己的内容。",
  "text-unrendered": "这段文字通过了其他检查，但显示时出错。请检查其中组件的用法。",
};
