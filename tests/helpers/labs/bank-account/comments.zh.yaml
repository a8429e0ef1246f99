# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Adds a deposit to the account, once for each id, and returns the balance.
  zh: 存入一笔钱并返回余额。同一个 id 只入账一次。
