import type { Locale } from "@/lib/i18n/locales";

export interface StorageWords {
  /** The stations of a volume's way. */
  readonly claim: string;
  readonly disk: string;
  readonly node: string;
  readonly staged: string;
  readonly pods: string;
  readonly wantedBy: (pods: readonly string[]) => string;
  readonly deleted: string;
  readonly mounted: string;
  /** Several mounts on top of each other. */
  readonly times: (count: number) => string;
  readonly readonly: string;
  readonly torn: string;
  readonly folders: string;
  readonly astray: string;
  readonly accidents: string;
}

/** What stands in the picture of a volume's way, in the lesson's figure and beside a failed test's lanes. */
export const storageWords: Readonly<Record<Locale, StorageWords>> = {
  en: {
    claim: "Claim",
    disk: "Disk",
    node: "Attached to",
    staged: "Staged",
    pods: "Published to",
    wantedBy: (pods) => (pods.length === 0 ? "no pod" : pods.join(", ")),
    deleted: "deleted",
    mounted: "mounted",
    times: (count) => `mounted ${count} times`,
    readonly: "read-only",
    torn: "detached while mounted",
    folders: "Directories without a mount",
    astray: "Writes to the node's own disk",
    accidents: "Data lost: detached while mounted",
  },
  zh: {
    claim: "PVC",
    disk: "磁盘",
    node: "挂接到",
    staged: "暂存",
    pods: "发布给",
    wantedBy: (pods) => (pods.length === 0 ? "没有 Pod" : pods.join("、")),
    deleted: "已删除",
    mounted: "已挂载",
    times: (count) => `挂载了 ${count} 次`,
    readonly: "只读",
    torn: "还有挂载就被分离",
    folders: "没有挂载的目录",
    astray: "通向节点自己的磁盘",
    accidents: "数据丢失：还有挂载时就被分离",
  },
};
