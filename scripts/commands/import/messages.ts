/** The output of `npm run import`. */
import type { Locale } from "@/lib/i18n/locales";
import { isCheckout, startCommand } from "../../launcher/root.mjs";
import type { Skipped, Unconverted } from "./findings";

/** A new folder has no script `import`, and neither has a course that an earlier release made. */
const command = isCheckout ? "npm run import --" : `${startCommand} import`;

const count = (number: number, noun: string) => `${number} ${noun}${number === 1 ? "" : "s"}`;

const en = {
  notFound: (place: string) => `${place} does not exist. Name a folder of notes, or one .md file.`,
  notFolder: (place: string) =>
    `${place} is a file. Name one folder of notes, and then the course's folder.`,
  inPlatform: `Notes become a course in a folder of its own. Name that folder:\n  ${command} <notes> ../my-course`,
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
  cannotList: (file: string) =>
    `Nothing was imported, because the lessons could not be added to ${file}. Write its modules as a list with one entry on each line, and run this again.`,
  damagedRecord: (file: string) =>
    `${file} is damaged. It records what was imported before. Restore it, or delete it to import every note as a new lesson.`,
  failed: (reason: string) =>
    `The import stopped: ${reason}\nFix that and run the command again. It continues where it stopped.`,
  noNotes: (place: string) => `${place} has no Markdown notes (.md, .markdown, .mdx) to import.`,
  lead: "Start with the first lesson, or choose one from the course map.",
  checking: (lessons: number) => `Checking ${count(lessons, "lesson")} …`,
  created: (folder: string) => `Created a course in ${folder}.`,
  added: (lessons: number, modules: number) =>
    `Imported ${count(lessons, "lesson")} in ${count(modules, "module")}.`,
  nothingNew: "There are no new notes.",
  again: (updated: number, unchanged: number) =>
    `Imported before: ${updated} updated, ${unchanged} unchanged.`,
  skipped: {
    hidden: "Skipped, because they are hidden or belong to a tool",
    link: "Skipped, because these symbolic links lead out of the notes' folder",
    draft: "Skipped, because they are marked as drafts or as private",
    support:
      "Skipped, because they are not pages (templates, partials, tables of contents, courses)",
    empty: "Skipped, because they have no text",
    large: "Skipped, because they have over a million characters. Split them",
    unreadable: "Skipped, because they could not be read as text",
    edited:
      "Skipped, because you have edited their lessons. To import one again, delete its lesson's text",
    removed:
      "Skipped, because you have removed their lessons. To import one again, delete its line in content/.imported.json",
    withdrawn:
      "These notes are now deleted or skipped, but their lessons are STILL PUBLISHED. Remove them from content/ and course.yaml",
  } satisfies Record<Skipped["reason"], string>,
  unconverted: {
    "link-missing": "These links lead to no note, so readers see only their text",
    "link-not-imported":
      "These links lead to notes that were not imported, so readers see only their text",
    attachment:
      "A course publishes only text and images, so these files were not copied. Put them online, and link to their URLs",
    anchor: "These links name a heading or block that was not found, so they don't lead to it",
    embed: "These embedded notes have become links",
    "image-missing": "These images were not found",
    "image-outside":
      "These images are far outside the notes' folder, and were not copied. Move them into it",
    guessed:
      "These paths are wrong, so the only file of that name was used. Check that it is the right one",
    encoding: "These files are not UTF-8, so their encoding was guessed. Check their lessons",
  } satisfies Record<Unconverted["kind"], string>,
  warning: "Warning",
  error: "Error",
  more: (number: number) => `… and ${number} more`,
  fullReport: (file: string) => `The full list is in ${file}.`,
  errors: (number: number) =>
    `The course cannot be served until you fix the ${count(number, "error")} above. Edit the notes and import them again, or edit the lessons in content/.`,
  next: "To preview the course, run:",
};

const zh: typeof en = {
  notFound: (place) => `${place} 不存在。请指定笔记所在的目录，或者一个 .md 文件。`,
  notFolder: (place) => `${place} 是一个文件。请先写一个笔记目录，再写课程目录。`,
  inPlatform: `笔记要导入到单独的课程目录里。请指定这个目录：\n  ${command} <笔记> ../my-course`,
  sameFolder: (place) =>
    `${place} 是笔记所在的目录，导入不会改动它。请在笔记目录之后另外指定一个课程目录。`,
  otherNotes: (place) =>
    `${place} 里有笔记，但它不是课程目录。每次只能导入一个目录，后面请写一个新目录或已有的课程目录。`,
  inContent: (place) => `${place} 位于课程的 content/ 里。请先把笔记移出来，再重新运行。`,
  otherLanguage: (language) =>
    `这门课程没有启用语言“${language}”。请去掉 --language，或者把它加到 content/course.yaml 的 languages 里。`,
  invalidList: (issues) =>
    `course.yaml 有错误，因此没有导入任何内容。请改正后重新运行。\n${issues}`,
  cannotList: (file) =>
    `无法把课文加入 ${file}，因此没有导入任何内容。请把 modules 写成每行一项的列表，再重新运行。`,
  damagedRecord: (file) =>
    `${file} 已损坏，它记录着以前导入过哪些笔记。请恢复它；如果删除它，所有笔记都会作为新课导入。`,
  failed: (reason) => `导入中断：${reason}\n解决之后重新运行，就会从中断的地方继续。`,
  noNotes: (place) => `${place} 里没有可以导入的 Markdown 笔记（.md、.markdown、.mdx）。`,
  lead: "从第一课开始学习，或者在课程地图里任选一课。",
  checking: (lessons) => `正在检查 ${lessons} 篇课文……`,
  created: (folder) => `已在 ${folder} 创建课程。`,
  added: (lessons, modules) => `已导入 ${modules} 个单元，共 ${lessons} 课。`,
  nothingNew: "没有新的笔记。",
  again: (updated, unchanged) => `以前导入过的课文：${updated} 篇已更新，${unchanged} 篇没有变化。`,
  skipped: {
    hidden: "已跳过隐藏的文件和工具的目录",
    link: "已跳过指向笔记目录之外的符号链接",
    draft: "已跳过标记为草稿或私密的笔记",
    support: "已跳过不是页面的内容（模板、片段、目录页、课程）",
    empty: "已跳过没有正文的笔记",
    large: "已跳过超过一百万字符的笔记，请把它们拆开",
    unreadable: "已跳过无法作为文本读取的文件",
    edited: "这些笔记的课文你已经改过，因此没有覆盖。如果要重新导入，请先删除课文文件",
    removed:
      "这些笔记的课已被你移除，因此没有再导入。如果要重新导入，请删除 content/.imported.json 里对应的一行",
    withdrawn:
      "这些笔记已被删除或跳过，但对应的课文仍然会发布。请从 content/ 和 course.yaml 里移除它们",
  },
  unconverted: {
    "link-missing": "这些链接找不到对应的笔记，读者只会看到链接的文字",
    "link-not-imported": "这些链接指向没有导入的笔记，读者只会看到链接的文字",
    attachment: "课程只发布文字和图片，所以没有复制这些文件。请把它们放到网上，再链接到网址",
    anchor: "找不到这些链接指向的标题或段落，因此无法跳转到那里",
    embed: "这些嵌入的笔记已改为链接",
    "image-missing": "找不到这些图片",
    "image-outside": "这些图片离笔记目录太远，没有复制。请把它们移到笔记目录里",
    guessed: "这些路径有误，已改用唯一的同名文件。请核对是否正确",
    encoding: "这些文件不是 UTF-8 编码，已按推测的编码转换。请核对课文",
  },
  warning: "警告",
  error: "错误",
  more: (number) => `……还有 ${number} 条`,
  fullReport: (file) => `完整的清单见 ${file}。`,
  errors: (number) =>
    `改正上面的 ${number} 处错误之后，课程才能发布。可以修改笔记后重新导入，也可以直接修改 content/ 里的课文。`,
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
