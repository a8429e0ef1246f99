import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "bank-account",
  title: { en: "Build the bank account", zh: "实现银行账户" },
  summary: {
    en: "Count each deposit exactly once, through crashes and retries.",
    zh: "无论崩溃还是重试，每笔存款都恰好入账一次。",
  },
  stages: { deposit: 10 },
  points: 10,
  files: [{ path: "account.ts" }],
  buildsOn: [],
  startsAt: "deposit.adds",
  referenceFuel: 0,
});
