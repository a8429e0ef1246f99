import type { LabSettings } from "@/lib/contract/lab";

export default {
  stages: { deposit: 10 },
  public: ["bank.ts"],
  tests: {
    "Deposits add up": { id: "deposit.adds", title: { en: "Deposits add up", zh: "存款会累加" } },
    "A crash loses nothing": {
      id: "deposit.crash",
      title: { en: "A crash loses nothing", zh: "崩溃不丢账" },
    },
    "A retry counts once": {
      id: "deposit.retry",
      title: { en: "A retry counts once", zh: "重试不重复入账" },
    },
  },
} satisfies LabSettings;
