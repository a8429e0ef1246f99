import type { Locale } from "@/lib/i18n/locales";

export interface LeaseWords {
  /** On the lane of one that leads. */
  readonly leads: string;
  readonly waits: string;
  readonly down: string;
  readonly frozen: string;
  /** The stored lease. */
  readonly held: (holder: string) => string;
  readonly free: string;
  readonly none: string;
  readonly two: (names: readonly string[]) => string;
  /** What a bar says: how long it may still be, in s. */
  readonly stopsIn: (seconds: string) => string;
  readonly takesIn: (seconds: string) => string;
  readonly mayTake: string;
  readonly unseen: string;
  /** Of one that works although the lease is somebody else's. */
  readonly lost: string;
  readonly clock: (minutes: number, rate: number) => string;
  readonly requests: Readonly<Record<string, string>>;
}

const minutes = (count: number) => (count > 0 ? `+${count}` : `−${-count}`);

/** What stands in the picture of an election, in the lesson's figure and beside a failed test's lanes. */
export const leaseWords: Readonly<Record<Locale, LeaseWords>> = {
  en: {
    leads: "leads",
    waits: "waits",
    down: "down",
    frozen: "frozen",
    held: (holder) => `The lease is held by ${holder}`,
    free: "The lease is free",
    none: "There is no lease yet",
    two: (names) => `Two leaders at once: ${names.join(" and ")}`,
    stopsIn: (seconds) => `stops within ${seconds} s unless it renews`,
    takesIn: (seconds) => `takes over in ${seconds} s unless renewed`,
    mayTake: "may take the lease",
    unseen: "has not seen the lease",
    lost: "has lost the lease but is still working",
    clock: (off, rate) =>
      [
        ...(off === 0 ? [] : [`clock ${minutes(off)} min`]),
        ...(rate === 1 ? [] : [`clock runs ${rate.toFixed(2)} times as fast`]),
      ].join(", "),
    requests: { GET: "reads", POST: "creates", PUT: "writes", "200": "ok", "201": "ok" },
  },
  zh: {
    leads: "Leader",
    waits: "待命",
    down: "已停机",
    frozen: "冻结",
    held: (holder) => `Lease 属于 ${holder}`,
    free: "Lease 空闲",
    none: "还没有 Lease",
    two: (names) => `同时有两个 Leader：${names.join("、")}`,
    stopsIn: (seconds) => `不续约的话，最晚 ${seconds} s 后停下`,
    takesIn: (seconds) => `再过 ${seconds} s 看不到续约就接管`,
    mayTake: "可以接管 Lease",
    unseen: "还没有看到 Lease",
    lost: "已经丢了 Lease，却还在工作",
    clock: (off, rate) =>
      [
        ...(off === 0 ? [] : [`时钟${off > 0 ? "快" : "慢"} ${Math.abs(off)} 分钟`]),
        ...(rate === 1 ? [] : [`时钟快慢为 ${rate.toFixed(2)} 倍`]),
      ].join("，"),
    requests: { GET: "读取", POST: "创建", PUT: "写入", "200": "成功", "201": "成功" },
  },
};
