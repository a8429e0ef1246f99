import { Option } from "commander";
import { locales } from "@/lib/i18n/locales";
import { command, groups, lazily } from "../../cli/command";
import { newController } from "./controller-command";

const create = lazily(() => import("./main"));
const part = (name: string, summary: string) =>
  command(name, summary, { course: "edit-own" }).argument("<id>").action(create);
const inLesson = ["--lesson <id>", "the lesson that it belongs to"] as const;

export default command(
  "new",
  "writes the first files of a course, lesson, lab, mission or controller",
)
  .helpGroup(groups.authors)
  .addCommand(
    command("course", "starts a course of your own. Run the other commands in its folder")
      .argument("<folder>")
      .option("--example", "starts with a lesson and two labs, which show most features")
      .addOption(new Option("--remix", "starts from the built-in course").conflicts("example"))
      .addOption(
        new Option("--language <lang>", "its only language. The default is both").choices(locales),
      )
      .action(create),
  )
  .addCommand(
    part("lesson", "adds a lesson")
      .option("--module <id>", "its module, which may be new")
      .option("--example", "adds an outline, a prediction, a fold and a quiz"),
  )
  .addCommand(
    part("lab", "adds a lab")
      .option("--lesson <id>", "its lesson. The default is the lab's id")
      .option("--module <id>", "also adds that lesson, in this module")
      .option("--example", "adds hidden tests, a stage with simulated crashes, and a mutant"),
  )
  .addCommand(part("mission", "adds a mission").option(...inLesson))
  .addCommand(part("try-it", "adds a small exercise on the cluster").option(...inLesson))
  .addCommand(newController);
