const en = {
  resuming: "Resuming your cluster…",
  slow: "Resuming your cluster may take a while",
  length: (minutes: number, nodes: number) =>
    `The page has to replay ${minutes} min on ${nodes.toLocaleString("en")} nodes. A fresh cluster starts at once, and keeps your files.`,
  failed: "Your cluster couldn't be resumed",
  notReplayed:
    "Your cluster couldn't be resumed. It is still saved, so reload the page to try again.",
  resume: "Resume it",
  retry: "Try again",
  fresh: "Start a fresh cluster",
  undo: "Undo reset",
  earlier: {
    title: "Earlier clusters",
    note: (most: number) =>
      `Your last ${most} clusters are kept. Restoring one keeps the current cluster, and doesn't change your files.`,
    restore: "Restore",
  },
  conflict: {
    text: "Your cluster was also changed on another device or in another tab. Both versions are kept.",
    useOther: "Use the other version",
    keep: "Keep this one",
  },
  outdated:
    "The site has been updated since you last used this cluster. Your commands were run again on the new version, where their results may differ.",
  olderCode: (parts: string) =>
    `This cluster was resumed with the code that it ran before. A fresh one runs your current code for: ${parts}.`,
  unsaved:
    "This cluster isn't saved, because the browser's storage is full or blocked. It will be lost if you leave or reload the page.",
};

const zh: typeof en = {
  resuming: "正在恢复你的集群……",
  slow: "恢复集群可能需要一些时间",
  length: (minutes, nodes) =>
    `需要在 ${nodes} 个节点上重放 ${minutes} 分钟的记录。新建集群不用等待，你的文件也会保留。`,
  failed: "没能恢复你的集群",
  notReplayed: "没能恢复你的集群。记录仍然保留着，可以刷新页面重试。",
  resume: "仍然恢复",
  retry: "重试",
  fresh: "新建集群",
  undo: "撤销重置",
  earlier: {
    title: "以前的集群",
    note: (most) =>
      `最近的 ${most} 个集群都会保留。恢复其中一个不会丢失当前的集群，也不会改动你的文件。`,
    restore: "恢复",
  },
  conflict: {
    text: "你在另一台设备或另一个标签页里也改动过这个集群。两个版本都已保留。",
    useOther: "改用另一个版本",
    keep: "继续用这个版本",
  },
  outdated:
    "上次使用这个集群之后，网站有过更新。你的命令已在新版本上重新执行，结果可能与当时不同。",
  olderCode: (parts) =>
    `恢复的集群沿用了当时的代码。新建集群后，这些组件会换成你现在的代码：${parts}。`,
  unsaved: "浏览器的存储空间已满或被禁用，集群没能保存。离开或刷新页面后，它就会丢失。",
};

export const freeClusterWords = { en, zh };
