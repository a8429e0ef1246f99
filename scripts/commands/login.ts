import { command, groups } from "../cli/command";
import { text } from "../cli/language";
import { langOption } from "../cli/options";

export default command(
  "login",
  text("signs in to a site with a token from its settings page", "用设置页生成的令牌登录站点"),
)
  .helpGroup(groups.students)
  .argument("<URL>")
  .addOption(langOption())
  .action(async (url: string) => (await import("../shared/student/main")).login(url));
