import type { LiveCluster } from "@/cluster/live/live-cluster";
import type { Command } from "@/cluster/shell/process";
import type { Text } from "@/lib/contract/text";

const onPage: Text = {
  en: 'this terminal has no text editor. Edit manifests in the Files tab of the cluster or mission page, objects with "kubectl edit", and other files with "sed -i".',
  zh: "这个终端没有文本编辑器。请在集群或任务页面的“文件”标签页中编辑清单，用 kubectl edit 修改对象，用 sed -i 修改其他文件。",
};

const elsewhere: Text = {
  en: 'this terminal has no text editor, and only the cluster\'s page has a Files tab. Use "sed -i", or your own editor and kubectl in another terminal.',
  zh: "这个终端没有文本编辑器，“文件”标签页只在集群页面上才有。请使用 sed -i，或在另一个终端里使用你自己的编辑器和 kubectl。",
};

/** Returns commands with the names of text editors, which say where to edit instead. */
export function missingEditors(live: LiveCluster, isOnPage: boolean): [string, Command][] {
  const advice = isOnPage ? onPage : elsewhere;
  const refuse: Command = ({ terminal }) => {
    throw new live.shellModule.CommandError(advice[terminal!.locale], 127);
  };
  return ["vi", "vim", "nvim", "nano", "emacs"].map((name) => [name, refuse]);
}
