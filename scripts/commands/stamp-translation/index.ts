import { command, groups, lazily } from "../../cli/command";

export default command("stamp-translation", "marks a translation as up to date", {
  course: "edit-combined",
})
  .helpGroup(groups.authors)
  .argument("<lesson>", "a lesson, or a page of the manual such as docs/teaching.md")
  .argument("[section...]", "only these sections")
  .action(lazily(() => import("./main")));
