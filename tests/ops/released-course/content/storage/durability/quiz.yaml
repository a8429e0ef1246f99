questions:
  - id: no-answer
    prompt:
      en: A client gets no answer to a deposit. What does it know?
      zh: 客户端发出存款请求后没收到回复，它能确定什么？
    options:
      - id: failed
        text: { en: The deposit failed, zh: 存款失败了 }
        explanation:
          en: The server may have stored it and crashed before answering.
          zh: 服务器可能已经入账，只是没来得及回复就崩溃了。
      - id: nothing
        correct: true
        text: { en: Nothing yet, zh: 什么都确定不了 }
        explanation:
          en: Either message may have been lost, so it has to ask again with the same id.
          zh: 请求和回复都可能丢失，只能带着同一个 ID 再问一次。
