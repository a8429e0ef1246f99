import { Argument } from "commander";
import { command, groups, lazily } from "../../cli/command";
import { text } from "../../cli/language";
import { langOption } from "../../cli/options";
import { typedPath } from "../../shared/typed-path";

const parts = text(
  `
  informer               follows the ConfigMaps in its namespace
  scheduler              schedules the pods that name it, with preemption
  leader-election        competes for a Lease
  controller [folder]    runs a project from "reconcile new controller"
  clean-up               deletes the namespace and the CRD, if "run" created them`,
  `
  informer               跟踪专用命名空间中的 ConfigMap
  scheduler              调度指定了它的 Pod，支持抢占
  leader-election        竞争一个 Lease
  controller [目录]      运行由 "reconcile new controller" 创建的项目
  clean-up               删除由本命令创建的命名空间和 CRD`,
);

export default command(
  "run",
  text(
    "runs your code against a real Kubernetes cluster, without a sandbox",
    "让你的代码连接真实的 Kubernetes 集群运行，不使用沙箱",
  ),
)
  .helpGroup(groups.students)
  .addArgument(
    new Argument("<part>").choices([
      "informer",
      "scheduler",
      "leader-election",
      "controller",
      "clean-up",
    ]),
  )
  .argument("[folder]")
  .option(
    "--kubeconfig <file>",
    text("required: there is no default", "必填，没有默认值"),
    typedPath,
  )
  .option(
    "--context <name>",
    text("required if the file has several contexts", "文件中有多个上下文时必填"),
  )
  .option(
    "--allow-remote <context>",
    text(
      "allows this context, although its server is not on loopback",
      "允许使用这个上下文，即使它的服务器不在回环地址上",
    ),
  )
  .option(
    "--namespace <name>",
    text(
      "reconcile-run (the default) or reconcile-run-<suffix>",
      "reconcile-run（默认）或 reconcile-run-<后缀>",
    ),
  )
  .option(
    "--parts <dir>",
    text(
      "your labs, as <dir>/<lab>/*.ts. The default is the current folder",
      "你的实验代码：<dir>/<实验>/*.ts。默认是当前目录",
    ),
    typedPath,
  )
  .option(
    "--skip-tests",
    text(
      "uses your labs even if they have not passed their tests",
      "即使实验还没通过测试，也使用你的代码",
    ),
    false,
  )
  .option(
    "--print-rbac",
    text(
      "prints a manifest with the rights that the part needs, and exits",
      "输出该组件所需权限的清单，然后退出",
    ),
  )
  .addOption(langOption())
  .addHelpText("after", parts)
  .hook("preAction", (run) => {
    const [part, folder] = run.args;
    if (folder !== undefined && part !== "controller") run.error("error: too many arguments");
    if (part === "clean-up" && run.opts().printRbac)
      run.error("error: unknown option '--print-rbac'");
  })
  .action(lazily(() => import("./main")));
