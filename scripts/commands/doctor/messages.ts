export const save = `  kubectl get pods -A -o json > pods.json
  kubectl get events -A -o json > events.json`;

export const words = {
  unreadable: (file: string, code: string) => ({
    en: `Can't read ${file} (${code}). Check the path, and that it's a file you can read.`,
    zh: `无法读取 ${file}（${code}）。请检查路径，并确认它是可读的文件。`,
  }),
  empty: (file: string) => ({
    en: `${file} is empty. Check that kubectl succeeded, then save its output again.`,
    zh: `${file} 是空的。请确认 kubectl 执行成功，再重新保存输出。`,
  }),
  notText: (file: string) => ({
    en: `${file} is not a text file, or mixes encodings. Save kubectl's output to a new file.`,
    zh: `${file} 不是文本文件，或混用了多种编码。请把 kubectl 的输出保存到一个新文件。`,
  }),
  syntax: (file: string, line: number) => ({
    en: `${file}:${line}: This isn't valid JSON or YAML. It may be cut off or mixed with other output. Save it again:\n${save}`,
    zh: `${file}:${line}：不是合法的 JSON 或 YAML，可能被截断或混入了其他输出。请重新保存：\n${save}`,
  }),
  notObjects: (file: string) => ({
    en: `${file} contains something other than Kubernetes objects. Use -o json or -o yaml:\n${save}`,
    zh: `${file} 中有不是 Kubernetes 对象的内容。请使用 -o json 或 -o yaml：\n${save}`,
  }),
  badField: (where: string, field: string) => ({
    en: `${where}: ${field} is missing or invalid. Use the unedited output of kubectl get, not a manifest.`,
    zh: `${where}：${field} 缺失或不合法。请使用未经修改的 kubectl get 输出，不要使用清单文件。`,
  }),
  noPods: {
    en: `The input has no pods. Check the namespace, and pass both files:\n${save}`,
    zh: `输入中没有 Pod。请检查命名空间，并同时传入两个文件：\n${save}`,
  },
  noEvents: {
    en: "The input has no events. Volume, network and probe failures often only show up there.",
    zh: "输入中没有事件。卷、网络和探针的故障往往只能从事件中看出。",
  },
  summary: (pods: number, events: number, findings: number) => ({
    en: `Pods: ${pods}. Events: ${events}. Findings: ${findings}.`,
    zh: `已检查 ${pods} 个 Pod、${events} 条事件，发现 ${findings} 个问题。`,
  }),
  skipped: (kinds: string) => ({
    en: `Skipped other kinds: ${kinds}.`,
    zh: `已跳过其他类型的对象：${kinds}。`,
  }),
  sameNode: (node: string) => ({
    en: `All of these pods are on node ${node}.`,
    zh: `这些 Pod 都在节点 ${node} 上。`,
  }),
  more: (count: number) => ({
    en: `…and ${count} more (--all lists them)`,
    zh: `……另有 ${count} 个（用 --all 全部列出）`,
  }),
} as const;
