questions:
  - id: add-while-processing
    section: lost-update
    repeats: adds-during-work
    prompt:
      en: "A worker is reconciling `default/web`. Meanwhile three events arrive, and each adds `default/web`. No reconcile fails. How many more times is it reconciled?"
      zh: "一个 worker 正在调和 `default/web`。其间来了三个事件，各加入一次 `default/web`。假设调和都不会失败，之后还会再调和它几次？"
    options:
      - id: none
        text: { en: "Not at all, because a worker already has it", zh: "不会再调和，因为已经有 worker 在处理它" }
        explanation:
          en: "The worker may have read the object before those changes. The key left *dirty* when the work started, so the adds mark it again."
          zh: "worker 读取对象时，这些变化可能还没发生。key 在开始处理时就离开了 *dirty*，所以这几次 add 会重新标记它。"
      - id: one
        correct: true
        text: { en: "Once, after the worker calls `done`", zh: "一次，在这个 worker 调用 `done` 之后" }
        explanation:
          en: "The first add marks the key as dirty, and the other two change nothing. `done` sees the mark and queues the key once."
          zh: "第一次 add 把它标记为脏，后两次没有影响。`done` 看到标记，让它入队一次。"
      - id: three
        text: { en: "Three times, once for each event", zh: "三次，每个事件一次" }
        explanation:
          en: "A set does not record how often a key was added. A worker needs only the newest state, and one reconcile is enough for that."
          zh: "集合不计数。worker 需要的是最新状态，调和一次就够了。"
      - id: at-once
        text: { en: "Once, immediately, by another idle worker", zh: "一次，立即由另一个空闲的 worker 处理" }
        explanation:
          en: "Then two workers would have the same key. As long as a key is in *processing*, it is not queued."
          zh: "那样就有两个 worker 同时处理同一个 key。key 在 *processing* 里时不会入队。"

  - id: missing-done
    section: worker-loop
    prompt:
      en: "A reconcile returns early and `done` is not called. What happens to that key?"
      zh: "一次调和提前返回，没有调用 `done`。这个 key 会怎样？"
    options:
      - id: retried
        text: { en: "Another worker gets it once a timeout has passed", zh: "等超时之后，队列把它交给别的 worker" }
        explanation:
          en: "There is no timeout. The queue cannot tell a slow worker from one that forgot to call `done`."
          zh: "没有超时。队列分不清 worker 是处理得慢，还是忘了调用 `done`。"
      - id: stuck
        correct: true
        text: { en: "No worker ever gets that key again", zh: "再也没有 worker 能取到它" }
        explanation:
          en: "Nothing crashes. The metric `longest_running_processor_seconds` reveals it."
          zh: "程序不会崩溃，要靠指标 `longest_running_processor_seconds` 才能发现。"
      - id: duplicate
        text: { en: "The next add gives it to a second worker", zh: "下一次 add 之后，由另一个 worker 处理" }
        explanation:
          en: "That is what *processing* prevents. Without `done`, it blocks the key forever."
          zh: "*processing* 就是用来防止这种情况的。没有调用 `done`，它就会一直拦住这个 key。"
      - id: garbage
        text: { en: "It is cleared when its object is deleted", zh: "对应的对象删除时，它会随之被清除" }
        explanation:
          en: "The queue knows nothing about objects. Only `done` removes a key from *processing*."
          zh: "队列不了解对象的情况，只有 `done` 能把 key 移出 *processing*。"

  - id: earlier-wins
    section: delaying
    prompt:
      en: "`addAfter(k, 10 s)` is called at 0 s, and `addAfter(k, 3 s)` at 2 s. `k` is not added in any other way. When does a worker get it?"
      zh: "0 s 时调用 `addAfter(k, 10 s)`，2 s 时调用 `addAfter(k, 3 s)`，此外没有加入过 `k`。它什么时候会被取走？"
    options:
      - id: three
        text: { en: "At 3 s", zh: "3 s" }
        explanation:
          en: "The duration counts from the call, so it is 2 s + 3 s."
          zh: "时长从调用时算起，所以是 2 s + 3 s。"
      - id: five
        correct: true
        text: { en: "At 5 s, once", zh: "5 s，仅此一次" }
        explanation:
          en: "The earlier of the two times wins. There is only one entry in the heap, and it is due at 5 s."
          zh: "取较早的时间。它在堆里只有一个条目，5 s 到期。"
      - id: both
        text: { en: "At 5 s and again at 10 s", zh: "5 s 一次，10 s 再一次" }
        explanation:
          en: "A key has only one entry in the heap."
          zh: "一个 key 在堆里只有一个条目。"
      - id: ten
        text: { en: "At 10 s, because the first call wins", zh: "10 s，以第一次调用为准" }
        explanation:
          en: "A later call can make a key due sooner. What it cannot do is postpone it."
          zh: "后来的调用可以把到期时间提前，只是不能推迟。"

  - id: limits
    section: bucket
    kind: multiple
    prompt:
      en: "A controller uses client-go's default rate limiter. Which of these does it slow down?"
      zh: "控制器使用 client-go 的默认限速器。下面哪些会被这个限速器延迟？"
    options:
      - id: handler-add
        text: { en: "`add` from an event handler", zh: "处理函数里的 `add`" }
        explanation:
          en: "`add` does not use the limiter. A real event for a failing object is processed at once."
          zh: "`add` 不经过限速器。即使对象一直失败，它的真实事件也会立即处理。"
      - id: first-retry-of-many
        correct: true
        text: { en: "The first retry of an object, when a thousand others fail in the same second", zh: "同一秒里有上千个对象失败时，某个对象的第一次重试" }
        explanation:
          en: "Its own delay is 5 ms, but all keys share the bucket, and the larger delay wins."
          zh: "它自己的延迟只有 5 ms，但所有 key 共用令牌桶，而且取较大的延迟。"
      - id: fifth-retry
        correct: true
        text: { en: "A single object's fifth retry in a row", zh: "单个对象连续失败后的第五次重试" }
        explanation:
          en: "The bucket has enough tokens, but the key's own exponential delay is 80 ms by now."
          zh: "令牌足够，但这个 key 自己的指数退避已经到了 80 ms。"
      - id: add-after
        text: { en: "`addAfter(key, 1 h)`, because a certificate expires in an hour", zh: "证书一小时后过期，于是调用 `addAfter(key, 1 h)`" }
        explanation:
          en: "The caller chose that time. The limiter is not used, and no failure is counted."
          zh: "时间由调用方指定，不经过限速器，也不计入失败次数。"

  - id: forget
    section: worker-loop
    prompt:
      en: "What does `forget(key)` do?"
      zh: "`forget(key)` 的作用是什么？"
    options:
      - id: history
        correct: true
        text: { en: "It resets the limiter's failure count for the key", zh: "把这个 key 的失败次数清零" }
        explanation:
          en: "It does nothing else. The next failure starts with the smallest delay again."
          zh: "仅此而已。下次失败重新从最小的延迟开始。"
      - id: cancel
        text: { en: "It cancels the key's pending retry", zh: "取消这个 key 已安排好的重试" }
        explanation:
          en: "It does not touch the heap. A key that waits there is still added when it is due."
          zh: "它不影响堆。在堆里等待的 key 到期后仍会加入队列。"
      - id: done
        text: { en: "It replaces `done` for keys that succeeded", zh: "成功时用来代替 `done`" }
        explanation:
          en: "Without `done` the key stays in *processing*. After a success you have to call both."
          zh: "不调用 `done`，key 就一直留在 *processing* 里。成功之后两个都要调用。"
      - id: remove
        text: { en: "It removes the key from the queue", zh: "把 key 从队列里移除" }
        explanation:
          en: "A key cannot be removed from the queue, and it does not need to be: if there is nothing to do, the worker simply returns."
          zh: "队列不支持移除 key，也没有必要：worker 发现无事可做，直接返回即可。"
