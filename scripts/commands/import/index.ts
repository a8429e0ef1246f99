import { Option } from "commander";
import { locales } from "@/lib/i18n/locales";
import { command, groups, lazily } from "../../cli/command";
import { text } from "../../cli/language";

export default command(
  "import",
  text(
    "turns Markdown notes into a course, or adds them to one",
    "把 Markdown 笔记转换成课程，或加入已有的课程",
  ),
)
  .helpGroup(groups.authors)
  .argument(
    "<notes>",
    text("a folder or one file, which is never changed", "一个目录或单个文件，原笔记不会被改动"),
  )
  .argument(
    "[folder]",
    text(
      "the course, which is created if needed. The default is the current folder",
      "课程目录，默认是当前目录；还没有课程时会新建",
    ),
  )
  .addOption(
    new Option(
      "--language <lang>",
      text("the notes' language, which is otherwise detected", "笔记的语言，不指定则自动判断"),
    ).choices(locales),
  )
  .action(lazily(() => import("./main")));
