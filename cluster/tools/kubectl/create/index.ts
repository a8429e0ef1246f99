import { withLastApplied } from "../apply";
import type { Commands } from "../command";
import { ExplainedError } from "@/cluster/basics/explained-error";
import { whenDoing } from "../errors";
import { sendRaw } from "../raw";
import { forEachManifest } from "../targets";
import { create, report, writing } from "../writes";
import { accessCommands } from "./access";
import { configurationCommands } from "./configuration";
import { networkingCommands } from "./networking";
import { workloadCommands } from "./workloads";

export const createCommands: Commands = {
  create: {
    summary: { en: "Create the objects in a file", zh: "创建文件中的对象" },
    usage: "-f FILE",
    flags: `filename|f= validate save-config raw= ${writing}`,
    defaults: { validate: "strict" },
    async run(call) {
      if (call.has("raw")) return sendRaw(call, "POST");
      if (!call.has("filename")) {
        throw new ExplainedError({
          en: 'use -f FILE, or one of the subcommands in "kubectl create --help"',
          zh: "请用 -f 指定文件，或使用 kubectl create --help 列出的子命令",
        });
      }
      await forEachManifest(call, async (target) => {
        const object = call.has("save-config") ? withLastApplied(target.object) : target.object;
        const created = await create(call, { ...target, object }).catch(
          whenDoing("creating", target.source),
        );
        report(call, created, "created");
      });
    },
  },
  ...workloadCommands,
  ...configurationCommands,
  ...networkingCommands,
  ...accessCommands,
};
