/** The output of `npm run new`, in the course's language. */
import type { Locale } from "@/lib/i18n/locales";

const en = {
  course: (folder: string) =>
    `Created a course in ${folder}. Its README.md says how to preview it, with Node or with Docker.`,
  firstLesson: "To add its first lesson, run this there: npm run new -- lesson <id> --module <id>",
  remix: (folder: string) => `Created a course in ${folder} that inherits the whole built-in one.`,
  lesson: (folder: string) =>
    `Created ${folder} and added it to content/course.yaml, which also has its module's title.`,
  lab: (folder: string) => `Created a small working lab in ${folder}.`,
  mission: (kind: string, folder: string) => `Created a small ${kind} in ${folder}.`,
  tryIt: (element: string) => `Put this into the lesson, in each language:\n\n${element}\n`,
  preview: (page: string) => `In the preview (npm run dev), it is at ${page}`,
  next: "Edit the files, then run:",
  guide: (file: string) => `Guide: ${file}`,
};

const zh: typeof en = {
  course: (folder) =>
    `已在 ${folder} 创建一门课程。预览方法见其中的 README.md，用 Node 或 Docker 都可以。`,
  firstLesson: "要添加第一课，请在那个文件夹里运行：npm run new -- lesson <id> --module <id>",
  remix: (folder) => `已在 ${folder} 创建一门课程，它沿用内置课程的全部内容。`,
  lesson: (folder) =>
    `已创建 ${folder}，并把这一课加入了 content/course.yaml。模块的标题也在那个文件里。`,
  lab: (folder) => `已在 ${folder} 创建一个能运行的示例实验。`,
  mission: (kind, folder) => `已在 ${folder} 创建一个示例${kind === "try-it" ? "练习" : "任务"}。`,
  tryIt: (element) => `请把下面这段放进每种语言的课文：\n\n${element}\n`,
  preview: (page) => `在预览（npm run dev）里打开 ${page} 即可查看。`,
  next: "改好这些文件之后，运行：",
  guide: (file) => `指南：${file}`,
};

export const newMessages: Readonly<Record<Locale, typeof en>> = { en, zh };
