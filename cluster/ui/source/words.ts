const en = {
  title: "Source",
  intro:
    "One of the cluster's components has a bug. Work out which one, fix its source, and deploy it. `journal PROCESS` shows what your `console.log` prints.",
  spoiler:
    "Each component is a reference solution. Opening it here counts as viewing that solution.",
  withheld: "You can't open the source that this mission needs",
  part: "Component",
  choose: "Choose a component",
  boxes: { node: "Each node", library: "Libraries" } as Readonly<Record<string, string>>,
  file: "File",
  given: (file: string) => `${file} (read-only)`,
  editor: (file: string) => `Source of ${file}`,
  loading: "Loading the source…",
  unavailable: "The source couldn't be loaded. Check your connection.",
  retry: "Try again",
  deploy: "Deploy",
  undo: "Discard my edits",
  compiling: "Compiling…",
  deployed: "Deployed. The processes that use this component are restarted.",
  undeployed: "You have edits that aren't deployed.",
  failed: "The compiler couldn't be started. Your edits are still here, so try again.",
};

const zh: typeof en = {
  title: "源码",
  intro:
    "集群的某个组件里有 bug。请找出是哪一个，修改它的源码，然后部署。`console.log` 的输出可以用 `journal 进程名` 查看。",
  spoiler: "每个组件都是一份参考实现，在这里打开它，等同于查看了这份参考实现。",
  withheld: "你无法打开这个任务需要的源码",
  part: "组件",
  choose: "选择组件",
  boxes: { node: "每个节点", library: "公共库" },
  file: "文件",
  given: (file) => `${file}（只读）`,
  editor: (file) => `${file} 的源码`,
  loading: "正在加载源码…",
  unavailable: "源码加载失败，请检查网络连接。",
  retry: "重试",
  deploy: "部署",
  undo: "放弃我的修改",
  compiling: "正在编译…",
  deployed: "已部署，用到这个组件的进程已重启。",
  undeployed: "有修改还没有部署。",
  failed: "编译器没能启动。你的修改还在，请再试一次。",
};

export const sourceWords = { en, zh };
