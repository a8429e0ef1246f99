markdown: github
home:
  title: { en: Storage that survives crashes, zh: 不怕崩溃的存储 }
  lead:
    en: Build a bank account that never loses a payment and never counts one twice.
    zh: 写一个银行账户：不丢一笔账，也不多记一笔。
modules:
  - id: storage
    title: { en: Storage, zh: 存储 }
    summary:
      en: What a server has to do before it says yes.
      zh: 服务器回复“成功”之前，必须先做什么。
    lessons:
      - id: durability
        labs: [bank-account, split-bill]
