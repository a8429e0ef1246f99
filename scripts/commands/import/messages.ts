/** The output of `npm run import`. */
import { largestAttachment } from "@/lib/content/mdx/attachments";
import type { Locale } from "@/lib/i18n/locales";
import { isCheckout, startCommand } from "../../launcher/root.mjs";
import type { Omitted, Skipped, Unconverted } from "./findings";

/** A new folder has no script `import`. */
const command = isCheckout ? "npm run import --" : `${startCommand} import`;

const count = (number: number, noun: string) => `${number} ${noun}${number === 1 ? "" : "s"}`;

const megabytes = largestAttachment / 2 ** 20;

const en = {
  notFound: (place: string) => `${place} does not exist. Name a folder of notes, or one .md file.`,
  notFolder: (place: string) =>
    `${place} is a file. Name one folder of notes, and then the course's folder.`,
  inPlatform: `Notes become a course in a folder of its own. Name that folder:\n  ${command} <notes> ../my-course`,
  cannotInclude: (file: string, notes: string) =>
    `--include needs the path of a Markdown file in ${notes}, and ${file} is not one.`,
  sameFolder: (place: string) =>
    `${place} holds the notes, and the import never changes those. Name another folder for the course, after the notes' folder.`,
  otherNotes: (place: string) =>
    `${place} has notes and is not a course. Import one folder at a time, and name a new folder or a course after it.`,
  inContent: (place: string) =>
    `${place} is in the course's content/. Move the notes out of it, and run this again.`,
  otherLanguage: (language: string) =>
    `The course does not have the language "${language}". Leave out --language, or add it to languages in content/course.yaml.`,
  invalidList: (issues: string) =>
    `Nothing was imported, because course.yaml has errors. Fix them, and run this again.\n${issues}`,
  invalidSettings: (error: string) =>
    `Nothing was imported, because a settings file is invalid, and it may hide pages that must not be published. Fix it, and run this again.\n${error}`,
  cannotList: (file: string) =>
    `Nothing was imported, because the lessons could not be added to ${file}. Write its modules as a list with one entry on each line, and run this again.`,
  damagedRecord: (file: string) =>
    `${file} is damaged. It records what was imported before. Restore it, or delete it to import every note as a new lesson.`,
  damagedFileRecord: (file: string) =>
    `${file} is damaged. It records which components were copied before. Restore it, or delete it to get new copies.`,
  failed: (reason: string) =>
    `The import stopped: ${reason}\nFix that and run the command again. It continues where it stopped.`,
  noNotes: (place: string) => `${place} has no Markdown notes (.md, .markdown, .mdx) to import.`,
  allInvalid: "Nothing was imported, because of the errors above.",
  moreLessons: "More lessons",
  otherPages: "Other pages",
  consent: (files: string) =>
    `These files have JavaScript or are imported by it:\n${files}\nIf you keep it, it runs on this computer, with your permissions: now, to try each component, and whenever you preview or build the course. It also runs in readers' browsers.\nDo you trust these notes, and want to keep their code? [y/N] `,
  install:
    "The lessons' components need packages. Install them first, and then preview the course:",
  checking: (notes: number) => `Checking ${count(notes, "note")} …`,
  tool: (title: string, mark: string | undefined) =>
    `Tool: ${title}${mark ? ` (${mark})` : ""}. To choose another, use --from.`,
  orderFrom: (file: string) => `Order: from ${file}.`,
  orderFromFolders: "Order: from the folders, the front matter and the names of the files.",
  dryRun: "This was a dry run, and nothing was written. Without --dry-run, the result would be:",
  addedLanguage: (language: string) => `Added the language "${language}" to the course.`,
  heldBack: (notes: number) =>
    `Left out ${count(notes, "note")} with errors, listed above. The rest of the course works.`,
  created: (folder: string) => `Created a course in ${folder}.`,
  added: (lessons: number, modules: number) =>
    `Imported ${count(lessons, "lesson")} in ${count(modules, "module")}.`,
  compareOutline:
    "Before you publish, compare the outline above with your own site. The import does not know every way to hide a page.",
  draft: "draft",
  drafts: (lessons: number) =>
    `${count(lessons, "lesson")} ${lessons === 1 ? "is a draft" : "are drafts"}, which only the preview shows.`,
  nothingNew: "There are no new notes.",
  again: (updated: number, unchanged: number) =>
    `Imported before: ${updated} updated, ${unchanged} unchanged.`,
  skipped: {
    hidden: "Skipped, because they are hidden or belong to a tool",
    ignored: "Skipped, because git ignores them",
    excluded: "Skipped, because these rules of the tool exclude them. To add one, use --include",
    outside:
      "Skipped, because they are outside the site's folder of pages. To add some, import their folder",
    unlisted:
      "Skipped, because the navigation does not list them. To add one, list it there, or use --include",
    language: "Skipped, because the course does not have their language",
    invalid:
      "Skipped, because their lessons would have errors at these lines. Fix the notes, or name their tool with --from, and import them again",
    link: "Skipped, because these symbolic links lead out of the notes' folder",
    draft: "Skipped, because they are marked as drafts or as private. To add one, use --include",
    "hidden-page":
      "Skipped, because the site hides them, or does not select them, by these settings. To add one, use --include",
    support:
      "Skipped, because they are not pages (templates, partials, tables of contents, courses)",
    empty: "Skipped, because they have no text",
    large: "Skipped, because they have over a million characters. Split them",
    unreadable: "Skipped, because they could not be read as text",
    edited:
      "Skipped, because you have edited their lessons. To import one again, delete its lesson's text",
    "edited-copy":
      "These files have changed, but you have edited their copies, which stay. To import one again, delete its copy",
    code: "Skipped, because their lessons have code from an earlier import, and stay as they are. To update them, add --allow-code",
    removed:
      "Skipped, because you have removed their lessons. To import one again, delete its line in content/.imported.json",
    unsure:
      "These notes may be private because of these settings, or have text that these components hid, so their lessons are drafts. To publish one, remove `draft: true` from its lesson. To publish all, import again with --publish-unsure",
    withdrawn:
      "These notes are now deleted, skipped or the translation of another lesson, so their lessons are drafts until the notes return. To publish one anyway, remove its `draft: true`, and its line in content/.imported.json",
  } satisfies Record<Skipped["reason"], string>,
  unconverted: {
    "link-missing": "These links lead to no note, so readers see only their text",
    "link-not-imported":
      "These links lead to notes that were not imported, so readers see only their text",
    anchor: "These links name a heading or block that was not found, so they don't lead to it",
    embed: "These embedded notes have become links",
    "file-missing": "These images, attachments, or included or imported files were not found",
    "file-private":
      "These files are private, ignored by git or excluded by the tool, so they were not copied or included",
    "file-outside":
      "These files are outside the notes' repository, so they were not copied or included. Move them into it",
    "file-large": `These files have over ${megabytes} MiB, and were not copied. Put them online, and link to their URLs`,
    "file-invalid":
      "These were left out, because a file that they import is empty, is not text, or has a syntax error. Fix that file, and import again",
    "image-remote":
      "These images are on other servers, so readers see links. To copy them, add --download-images",
    download: "These images could not be downloaded, so readers see links",
    template:
      "These tags or variables of the site could not be expanded. Check what their lessons show",
    "left-out":
      "Text inside these tags was left out, because the site hides it with its present settings. To publish it, remove the tags",
    code: "This code was left out, but the text inside a component stays unless its name marks it as private. If you trust the notes, add --allow-code to keep the code",
    unsupported:
      "These were left out, because they need something that only their own site has. The text inside a component stays unless its name marks it as private",
    "style-variable":
      "These CSS variables come from the site's global styles, which are not copied, so components may lose their colors. Define them in a style sheet that the component imports",
    style:
      "These classes and styles have no effect here, so colors and layout differ. In an .mdx text, import a style sheet that defines them. For Tailwind's classes, its command line writes one",
    "remote-content":
      "These components load a video, a frame or data from a server, which readers' browsers will block or not find. Put a link in their place",
    "code-option":
      "These options of code blocks have no effect here, so readers see the plain code. To highlight lines, write {3-5}",
    navigation:
      "These generated lists of pages or headings were left out. The course has its own outline, so add links only where the text refers to the list",
    field:
      "These fields of the front matter were not imported. Put their text or link into the note's text",
    settings:
      "These settings could not be read completely, because they need code to be run, or have a rule that the import does not know. Pages that they order follow their folders. Check the outline",
    guessed:
      "These paths are wrong, so the only file of that name was used. Check that it is the right one",
    encoding: "These files are not UTF-8, so their encoding was guessed. Check their lessons",
  } satisfies Record<Unconverted["kind"], string>,
  omitted: {
    wrapper:
      "These wrappers and layouts were left out, with whatever they add to a page. If a component needs a provider, add it in the component's copy in content/_imported/, or export it as the lesson's default layout",
    plugin:
      "These plugins and scripts don't run here, so their syntax stays as it was typed. Replace it in the notes",
    style:
      "These global styles were left out. Import the rules that a lesson needs in its .mdx text",
    page: "These pages were left out, because they are not Markdown. Rewrite those that readers need as notes",
    link: "These entries of the navigation were left out, because they are not pages. Link to them from a lesson",
    order:
      "The order could not be read from these files, so folders, front matter and names decide it. Check the outline, and correct it in content/course.yaml",
    language:
      "Notes such as this one are in Japanese or Korean. A course is in English or Chinese, so their pages have that language's interface and tag. To choose it, use --language",
  } satisfies Record<Omitted["kind"], string>,
  renderFailed:
    "These components threw an error when they were tried. Unless they work in a browser, readers get a notice in place of each one and of the text inside it. Fix its copy in content/_imported/, or take its tags out of the lesson",
  embedLinked:
    "These videos and frames are on other servers, so readers get links. To play a video in the page, put its file beside the note",
  browserOnly:
    "This code needs a browser, so it could not be tried. Look at its pages in the preview",
  untried:
    "The code of these pages was not tried, because it needs packages. Install them as shown below, and import again",
  needsPorting:
    "This site needs porting by hand. Every page has lost something, or could not be tried, for the reasons below.",
  intact: (intact: number, all: number) =>
    `Summary: ${intact} of ${count(all, "page")} ${intact === 1 ? "is" : "are"} intact.`,
  wholeSite: "The following concerns the whole site, and may also affect intact pages.",
  pagesHeading: (text: string, pages: number) => `${text} (${count(pages, "page")}):`,
  pages: (names: string) => `Pages: ${names}`,
  warning: "Warning",
  error: "Error",
  heading: (text: string, findings: number) => `${text} (${findings}):`,
  times: (number: number) => `(${number} times)`,
  fullReport: (file: string) => `The full list is in ${file}.`,
  errors: (number: number) =>
    `Fix the ${count(number, "error")} above, in the files that you wrote in content/. The course cannot be published while it has an error outside a draft.`,
  next: "To preview the course, run:",
};

const zh: typeof en = {
  notFound: (place) => `${place} 不存在。请指定笔记所在的目录，或者一个 .md 文件。`,
  notFolder: (place) => `${place} 是一个文件。请先写一个笔记目录，再写课程目录。`,
  inPlatform: `笔记要导入到单独的课程目录里。请指定这个目录：\n  ${command} <笔记> ../my-course`,
  cannotInclude: (file, notes) =>
    `--include 后面要写 ${notes} 里某个 Markdown 文件的路径，${file} 不是。`,
  sameFolder: (place) =>
    `${place} 是笔记所在的目录，导入不会改动它。请在笔记目录之后另外指定一个课程目录。`,
  otherNotes: (place) =>
    `${place} 里有笔记，但它不是课程目录。每次只能导入一个目录，后面请写一个新目录或已有的课程目录。`,
  inContent: (place) => `${place} 位于课程的 content/ 里。请先把笔记移出来，再重新运行。`,
  otherLanguage: (language) =>
    `这门课程没有启用语言“${language}”。请去掉 --language，或者把它加到 content/course.yaml 的 languages 里。`,
  invalidList: (issues) =>
    `course.yaml 有错误，因此没有导入任何内容。请改正后重新运行。\n${issues}`,
  invalidSettings: (error) =>
    `有一个配置文件格式错误，无法得知它隐藏了哪些页面。为了避免误发布，没有导入任何内容。请改正后重新运行。\n${error}`,
  cannotList: (file) =>
    `无法把课文加入 ${file}，因此没有导入任何内容。请把 modules 写成每行一项的列表，再重新运行。`,
  damagedRecord: (file) =>
    `${file} 已损坏，它记录着以前导入过哪些笔记。请恢复它；如果删除它，所有笔记都会作为新课导入。`,
  damagedFileRecord: (file) =>
    `${file} 已损坏，它记录着以前复制过哪些组件。请恢复它；如果删除它，组件会重新复制一份。`,
  failed: (reason) => `导入中断：${reason}\n解决之后重新运行，就会从中断的地方继续。`,
  noNotes: (place) => `${place} 里没有可以导入的 Markdown 笔记（.md、.markdown、.mdx）。`,
  allInvalid: "由于上面的错误，没有导入任何内容。",
  moreLessons: "更多课文",
  otherPages: "其他页面",
  consent: (files) =>
    `下列文件含有 JavaScript，或者被 JavaScript 引用：\n${files}\n如果保留，它们会以你的权限在这台电脑上运行：导入时会试渲染每个组件，以后每次预览或构建课程时也会运行。它们还会在读者的浏览器里运行。\n你信任这些笔记，并且要保留其中的代码吗？[y/N] `,
  install: "课文里的组件需要一些软件包。请先安装，再预览课程：",
  checking: (notes) => `正在检查 ${notes} 篇笔记……`,
  tool: (title, mark) => `工具：${title}${mark ? `（${mark}）` : ""}。如果不对，请用 --from 指定。`,
  orderFrom: (file) => `顺序：来自 ${file}。`,
  orderFromFolders: "顺序：来自目录结构、front matter 和文件名。",
  dryRun: "这是试运行，没有写入任何文件。去掉 --dry-run 后的结果如下：",
  addedLanguage: (language) => `已为课程添加语言“${language}”。`,
  heldBack: (notes) => `有 ${notes} 篇笔记因为有错误而没有导入，详见上文。课程的其余部分不受影响。`,
  created: (folder) => `已在 ${folder} 创建课程。`,
  added: (lessons, modules) => `已导入 ${modules} 个单元，共 ${lessons} 课。`,
  compareOutline: "发布之前，请对照你自己的站点核对上面的大纲。导入并不认识所有隐藏页面的方式。",
  draft: "草稿",
  drafts: (lessons) => `有 ${lessons} 课是草稿，只会出现在预览里。`,
  nothingNew: "没有新的笔记。",
  again: (updated, unchanged) => `以前导入过的课文：${updated} 篇已更新，${unchanged} 篇没有变化。`,
  skipped: {
    hidden: "已跳过隐藏的文件和工具的目录",
    ignored: "已跳过被 git 忽略的内容",
    excluded: "已跳过被工具的这些规则排除的笔记。如果需要，请使用 --include",
    outside: "已跳过站点页面目录之外的笔记。如果需要，请单独导入它们所在的目录",
    unlisted: "已跳过导航里没有列出的笔记。如果需要，请把它加入导航，或者使用 --include",
    language: "已跳过课程没有启用的语言的笔记",
    invalid:
      "这些笔记在下列行有错误，因此没有导入。请改正，或者用 --from 指定笔记所用的工具，然后重新导入",
    link: "已跳过指向笔记目录之外的符号链接",
    draft: "已跳过标记为草稿或私密的笔记。如果需要，请使用 --include",
    "hidden-page": "已跳过被站点的这些配置隐藏或未选中的页面。如果需要，请使用 --include",
    support: "已跳过不是页面的内容（模板、片段、目录页、课程）",
    empty: "已跳过没有正文的笔记",
    large: "已跳过超过一百万字符的笔记，请把它们拆开",
    unreadable: "已跳过无法作为文本读取的文件",
    edited: "这些笔记的课文你已经改过，因此没有覆盖。如果要重新导入，请先删除课文文件",
    "edited-copy": "这些文件有更新，但你改过它们的副本，因此没有覆盖。如果要重新导入，请先删除副本",
    code: "这些笔记的课文含有以前导入的代码，因此保持不变。加上 --allow-code 可以更新它们",
    removed:
      "这些笔记的课已被你移除，因此没有再导入。如果要重新导入，请删除 content/.imported.json 里对应的一行",
    unsure:
      "根据这些配置，这些笔记可能是私密的，或者其中有原本被这些组件隐藏的文字，因此课文已设为草稿。要发布某一课，请删除课文里的 `draft: true`；要全部发布，请加上 --publish-unsure 重新导入",
    withdrawn:
      "这些笔记已被删除、跳过或并入另一课作为译文，因此课文已设为草稿，笔记恢复后会重新发布。如果仍要发布某一课，请删除课文里的 `draft: true`，以及 content/.imported.json 里对应的一行",
  },
  unconverted: {
    "link-missing": "这些链接找不到对应的笔记，读者只会看到链接的文字",
    "link-not-imported": "这些链接指向没有导入的笔记，读者只会看到链接的文字",
    anchor: "找不到这些链接指向的标题或段落，因此无法跳转到那里",
    embed: "这些嵌入的笔记已改为链接",
    "file-missing": "找不到这些图片、附件，或被包含、被引用的文件",
    "file-private": "这些文件是私密的，或已被 git 忽略、被工具排除，因此没有复制或展开",
    "file-outside": "这些文件在笔记仓库之外，因此没有复制或展开。请把它们移到仓库里",
    "file-large": `这些文件超过 ${megabytes} MiB，没有复制。请把它们放到网上，再链接到网址`,
    "file-invalid":
      "这些内容引用的文件是空的、不是文本或有语法错误，因此没有导入。请改正该文件后重新导入",
    "image-remote": "这些图片在其他服务器上，读者只会看到链接。加上 --download-images 可以下载它们",
    download: "这些图片下载失败，读者只会看到链接",
    template: "无法展开站点的这些标签或变量，请核对课文",
    "left-out": "按站点目前的配置，这些标签里的文字不会显示，因此没有导入。如果要发布，请去掉标签",
    code: "这些代码没有导入，组件里的文字仍然保留（名字表明是私密内容的除外）。如果你信任这些笔记，加上 --allow-code 就能保留代码",
    unsupported:
      "这些内容依赖原站点才有的功能，因此没有导入。组件里的文字仍然保留（名字表明是私密内容的除外）",
    "style-variable":
      "这些 CSS 变量来自原站点的全局样式，而全局样式不会复制，组件可能因此丢失颜色。请在组件引用的样式表里定义它们",
    style:
      "这些类名和样式在这里不起作用，颜色和布局会与原站点不同。请在 .mdx 课文里引用定义它们的样式表；Tailwind 的类可以用它的命令行生成样式表",
    "remote-content":
      "这些组件要从服务器加载视频、内嵌页面或数据，读者的浏览器会拦截请求，或者找不到内容。请改用链接",
    "code-option":
      "代码块的这些选项在这里不起作用，读者只会看到普通的代码。要高亮某些行，请写 {3-5}",
    navigation:
      "这些自动生成的页面列表或标题目录没有导入。课程有自己的大纲，只需在正文提到列表的地方补上链接",
    field: "front matter 里的这些字段没有导入。请把其中的文字或链接写进笔记正文",
    settings:
      "这些配置要运行代码才能得出，或者含有导入不认识的规则，因此没有完整读取。相关页面改按目录排序。请核对大纲",
    guessed: "这些路径有误，已改用唯一的同名文件。请核对是否正确",
    encoding: "这些文件不是 UTF-8 编码，已按推测的编码转换。请核对课文",
  },
  omitted: {
    wrapper:
      "这些包装组件和布局没有导入，它们给页面添加的内容也随之丢失。如果某个组件需要 Provider，请在 content/_imported/ 里的组件副本中加上，或者把它作为课文的默认布局导出",
    plugin: "这些插件和脚本在这里不会运行，它们的语法会原样显示，请在笔记里改写",
    style: "这些全局样式没有导入。请在 .mdx 课文里引用所需的规则",
    page: "这些页面不是 Markdown，因此没有导入。读者需要的页面，请改写成笔记",
    link: "导航里的这些条目不是页面，因此没有导入。请在课文里加上链接",
    order:
      "无法从这些文件读出顺序，已改按目录、front matter 和文件名排序。请核对大纲，并在 content/course.yaml 里调整",
    language:
      "这篇笔记等内容是日文或韩文。课程只能是英文或中文，因此这些页面会使用课程语言的界面和语言标记。可以用 --language 指定",
  },
  renderFailed:
    "这些组件在试渲染时抛出了错误。如果在浏览器里同样出错，读者只会看到一条提示，组件里的文字也不会显示。请修改 content/_imported/ 里的副本，或者从课文里去掉它的标签",
  embedLinked:
    "这些视频和内嵌页面在其他服务器上，读者只会看到链接。要在页面里播放视频，请把视频文件放到笔记旁边",
  browserOnly: "这些代码需要浏览器，因此无法试运行。请在预览里查看相关页面",
  untried: "这些页面的代码需要软件包，因此还没有试运行。请按下文安装，再重新导入",
  needsPorting: "这个站点需要手工移植。每个页面都有内容丢失，或者没能试运行，原因见下文。",
  intact: (intact, all) => `小结：共 ${all} 个页面，其中 ${intact} 个完整无缺。`,
  wholeSite: "以下内容涉及整个站点，也可能影响完整的页面。",
  pagesHeading: (text, pages) => `${text}（${pages} 个页面）：`,
  pages: (names) => `页面：${names}`,
  warning: "警告",
  error: "错误",
  heading: (text, findings) => `${text}（${findings}）：`,
  times: (number) => `（共 ${number} 处）`,
  fullReport: (file) => `完整的清单见 ${file}。`,
  errors: (number) =>
    `请改正上面的 ${number} 处错误，它们位于你在 content/ 里编写的文件中。只要草稿以外还有错误，课程就无法发布。`,
  next: "要预览课程，请运行：",
};

export type ImportMessages = typeof en;

export const importMessages: Readonly<Record<Locale, ImportMessages>> = { en, zh };

/** A reason not to import, which the author can fix. It is printed without a stack trace. */
export class Refusal extends Error {
  readonly textIn: (messages: ImportMessages) => string;

  constructor(textIn: (messages: ImportMessages) => string) {
    super(textIn(en));
    this.textIn = textIn;
  }
}
