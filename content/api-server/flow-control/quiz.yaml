questions:
  - id: what-is-limited
    section: seats
    prompt:
      en: "A client sends 1,000 requests, one after the other. Each takes 2 ms. How many seats does it occupy?"
      zh: "一个客户端依次发出 1000 个请求，前一个结束再发下一个，每个需要 2 ms。它同时占几个席位？"
    options:
      - id: one
        correct: true
        text: { en: "One, for all of its requests", zh: "一个，所有请求轮流使用" }
        explanation:
          en: "Only requests that run at the same time need seats of their own. The rate does not matter."
          zh: "同时执行的请求才各占一个席位，与发送速率无关。"
      - id: thousand
        text: { en: "1,000, one for each request", zh: "1000 个，每个请求一个" }
        explanation:
          en: "That would be true if all of them were sent at once. Here each one is over before the next begins."
          zh: "同时发出才会这样。这里前一个结束，下一个才开始。"
      - id: per-second
        text: { en: "500, because that many fit into a second", zh: "500 个，因为一秒内能执行这么多" }
        explanation:
          en: "The server does not count requests per second. Only client-side throttling works that way."
          zh: "服务端不按每秒计数，只有客户端限速才这样算。"

  - id: elephant
    section: fair
    prompt:
      en: "Two operators are in the level `workload-low`. One of them has 300 requests waiting when the other sends a single request. When does that request run?"
      zh: "两个 Operator 都在 `workload-low` 级别。一个有 300 个请求在等待，另一个只发来一个请求。后者的请求什么时候执行？"
    options:
      - id: next
        correct: true
        text: { en: "Almost at once, when a seat becomes free", zh: "几乎立刻：一有空席位就轮到它" }
        explanation:
          en: "It waits in another queue, which has used less seat time than the others, so it goes next."
          zh: "它在另一个队列里，而这个队列占用席位的时间最少，所以下一个就轮到它。"
      - id: last
        text: { en: "After the 300 requests that came first", zh: "等先来的 300 个请求都执行完" }
        explanation:
          en: "That would happen with a single queue. Only requests in the same queue are served in order of arrival."
          zh: "所有请求共用一个队列时才会这样。先来先服务只适用于同一个队列。"
      - id: priority
        text: { en: "It depends on its priority within the level", zh: "取决于它在级别里的优先级" }
        explanation:
          en: "There is no priority within a level. All queues are treated alike."
          zh: "级别内部没有优先级之分，所有队列一视同仁。"

  - id: rejected
    section: client
    prompt:
      en: "A `create` gets a 429 with `Retry-After: 4`. What should your client do?"
      zh: "一个 `create` 请求得到 429 和 `Retry-After: 4`。客户端应该怎么做？"
    options:
      - id: wait
        correct: true
        text: { en: "Wait 4 seconds, then send the same request again", zh: "等待 4 秒，再把请求原样发一次" }
        explanation:
          en: "Nothing has been created, so repeating it is safe. client-go does this by itself."
          zh: "什么都没有创建，重试是安全的。client-go 会自动这样做。"
      - id: check
        text: { en: "First check whether the object was created after all", zh: "先检查对象是不是已经创建" }
        explanation:
          en: "That check is needed after a 504. A request that gets a 429 never reached storage."
          zh: "504 之后才需要检查。得到 429 的请求根本没有到达存储。"
      - id: at-once
        text: { en: "Send it again at once, since a seat may be free now", zh: "立刻重发，也许现在有空席位了" }
        explanation:
          en: "If all rejected clients do that, the queues stay full, and the server tells everyone to wait even longer."
          zh: "如果被拒绝的客户端都这样做，队列会一直是满的，服务器只会让大家等得更久。"

  - id: who-throttles
    section: who
    prompt:
      en: "Your controller logs `client-side throttling, not priority and fairness`. What can help? Choose all that apply."
      zh: "控制器的日志里出现 `client-side throttling, not priority and fairness`。哪些办法有用？选出所有正确的。"
    kind: multiple
    options:
      - id: qps
        correct: true
        text: { en: "A higher `QPS` in the client's configuration", zh: "调高客户端配置里的 `QPS`" }
        explanation:
          en: "The client holds its own requests back. By default it sends 5 a second."
          zh: "是客户端自己在限速，默认每秒只发 5 个请求。"
      - id: fewer
        correct: true
        text: { en: "Reading from an informer's cache instead of asking the server", zh: "从 Informer 的缓存读取，不去询问服务端" }
        explanation:
          en: "A request that you never send cannot be throttled."
          zh: "请求根本不发，自然不会被限速。"
      - id: shares
        text: { en: "More shares for the controller's priority level", zh: "给控制器所在的优先级更多份额" }
        explanation:
          en: "The server is not involved. These requests have not even been sent yet."
          zh: "这与服务端无关，这些请求根本还没有发出去。"

  - id: lent-seats
    section: borrowing
    prompt:
      en: "`workload-low` was idle and has lent most of its 245 seats. Now 200 requests arrive at once. What happens?"
      zh: "`workload-low` 一直空闲，245 个席位大多借出去了。这时一下子来了 200 个请求，会怎样？"
    options:
      - id: wait
        correct: true
        text: { en: "They queue for the remaining seats until the lent ones return", zh: "排队使用剩下的席位，等借出的席位收回" }
        explanation:
          en: "At the next adjustment, the level gets back what it needs before other levels can borrow."
          zh: "下一次划分时，这个级别会优先收回自己需要的席位，剩下的才借给别人。"
      - id: interrupt
        text: { en: "Requests in other levels are stopped to return the seats", zh: "中止其他级别正在执行的请求，把席位腾出来" }
        explanation:
          en: "A request that has begun is never stopped for this. Its seat is returned when it finishes."
          zh: "已经开始的请求不会因此中止，结束后才归还席位。"
      - id: rejected
        text: { en: "Those that find no free seat get a 429 right away", zh: "拿不到空席位的请求立刻得到 429" }
        explanation:
          en: "The level has queues, and there is room for many requests in them."
          zh: "这个级别有队列，放得下很多请求。"

  - id: new-level
    section: levels
    kind: multiple
    prompt:
      en: "You create a priority level with 5 shares, and a FlowSchema that sends one service account there. Which statements are true?"
      zh: "你创建了一个份额为 5 的优先级，并用 FlowSchema 把某个 ServiceAccount 的请求归到那里。哪些说法是正确的？"
    options:
      - id: smaller
        correct: true
        text: { en: "Other levels get slightly fewer seats than before", zh: "其他级别分到的席位会略微减少" }
        explanation:
          en: "The same seats are now divided into 250 shares instead of 245."
          zh: "席位总数不变，份额却从 245 份变成了 250 份。"
      - id: more
        text: { en: "The server now has more than 600 seats to divide", zh: "服务器可分配的席位超过了 600 个" }
        explanation:
          en: "Two flags set the total. A level only gets a part of it."
          zh: "总数由两个启动参数决定，级别只是从中分走一部分。"
      - id: last
        text: { en: "Its requests run only when other levels are idle", zh: "其他级别空闲时，它的请求才会执行" }
        explanation:
          en: "No level is served ahead of another. Each has seats of its own."
          zh: "级别之间没有先后，各有各的席位。"
      - id: highest
        text: { en: "The FlowSchema needs a `matchingPrecedence` above 9000", zh: "FlowSchema 的 `matchingPrecedence` 要大于 9000" }
        explanation:
          en: "The lowest number wins, so it has to be below the 9000 of `service-accounts`."
          zh: "数字最小的优先，所以它必须小于 `service-accounts` 的 9000。"
