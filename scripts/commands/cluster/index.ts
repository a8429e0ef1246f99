import { Option } from "commander";
import { command, groups, lazily } from "../../cli/command";
import { text } from "../../cli/language";
import { langOption, wholeNumber } from "../../cli/options";

export default command(
  "cluster",
  text(
    "serves the simulated cluster on 127.0.0.1, for kubectl and other real clients",
    "在 127.0.0.1 上启动模拟集群，供 kubectl 等真实客户端访问",
  ),
  ({ mission }) => (mission === undefined ? {} : { course: "optional" }),
)
  .helpGroup(groups.students)
  .option(
    "--parts <dir>",
    text(
      "runs your own code, <dir>/<lab>/*.ts, and restarts a part when you save. The code is not sandboxed, so only use files that you trust",
      "运行你自己的代码：<dir>/<实验>/*.ts，保存后对应组件会重启。代码不在沙箱中运行，请只使用可信的文件",
    ),
  )
  .option(
    "--port <N>",
    text("0 picks a free port", "填 0 则自动选择空闲端口"),
    wholeNumber(0, 65_535),
    8001,
  )
  .option("--nodes <N>", text("the number of nodes", "节点数"), wholeNumber(1, 1_000), 3)
  .option("--seed <N>", text("the random seed", "随机种子"), wholeNumber(0, 999_999_999), 1)
  .addOption(
    new Option(
      "--mission [id]",
      text(
        "starts a mission for practice, in the variant of --seed. Without an id, it lists the missions. Exit code 0: complete, 1: failed, 2: could not start, 3: the input ended first, 130: Ctrl+C",
        "开始练习一个任务，变体由 --seed 决定。不写 id 则列出可选的任务。退出码：0 完成，1 失败，2 无法启动，3 输入结束时仍未完成，130 按了 Ctrl+C",
      ),
    ).conflicts(["nodes", "missions", "link"]),
  )
  .option(
    "--missions",
    text(
      "plays all missions on your parts, prints the results, and exits",
      "用你的组件跑完所有任务，输出结果后退出",
    ),
  )
  .addOption(
    new Option(
      "--link <URL>",
      text(
        'continues a run from the page\'s "Copy link", at its moment',
        "打开网页上“复制链接”分享的运行，从所选时刻继续",
      ),
    ).conflicts(["seed", "nodes", "missions"]),
  )
  .addOption(langOption())
  .action(lazily(() => import("./main")));
