import { Option } from "commander";
import { locales } from "@/lib/i18n/locales";
import { command, groups, lazily } from "../../cli/command";
import { text } from "../../cli/language";
import { toolNames } from "./tools/names";

export default command(
  "import",
  text(
    "turns Markdown or MDX notes into a course, or adds them to one",
    "把 Markdown 或 MDX 笔记转换成课程，或加入已有的课程",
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
  .addOption(
    new Option(
      "--from <tool>",
      text(
        "the tool that the notes were written for, which is otherwise detected",
        "笔记所用的工具，不指定则自动判断",
      ),
    ).choices([...toolNames, "vuepress"]),
  )
  .option(
    "--allow-code",
    text(
      "keeps the components and other JavaScript of MDX notes without asking. A build will run them",
      "不再询问，直接保留 MDX 笔记里的组件和其他 JavaScript；构建时会运行它们",
    ),
  )
  .option(
    "--download-images",
    text("copies the images that are on other servers", "下载位于其他服务器上的图片"),
  )
  .option(
    "--dry-run",
    text(
      "shows the outline and the warnings, and writes nothing",
      "只显示大纲和警告，不写入任何文件",
    ),
  )
  .action(lazily(() => import("./main")));
