import type { Builder, Context } from "./student";

/** A server whose host writes down what it is asked to do. */
function started(t: Context) {
  const calls: string[] = [];
  const pending: (() => void)[] = [];
  const server = new t.student.server.Server({
    warmUp: (done) => void pending.push(done),
    work: (_request, done) => void pending.push(done),
    closeListener: () => void calls.push("closeListener"),
    exit: () => void calls.push("exit"),
  });
  server.start();
  return {
    server,
    calls,
    finishNext: () => pending.shift()?.(),
    finishLast: () => pending.pop()?.(),
    request: (call = "respond") => server.onRequest({ respond: () => void calls.push(call) }),
  };
}

export function serverTests(lab: Builder): void {
  lab.test(
    "server.ready",
    { en: "The server is ready only after warming up", zh: "预热完成，服务端才就绪" },
    (t) => {
      const { server, finishNext } = started(t);
      t.expect(server.isReady(), {
        en: "isReady() while warming up",
        zh: "预热期间的 isReady()",
      }).toBe(false);
      finishNext();
      t.expect(server.isReady(), {
        en: "isReady() after warming up",
        zh: "预热之后的 isReady()",
      }).toBe(true);
    },
  );
  lab.test(
    "server.drains",
    {
      en: "After SIGTERM it closes the port, finishes its requests and exits",
      zh: "收到 SIGTERM 后关闭端口，处理完请求再退出",
    },
    (t) => {
      const { server, calls, finishNext, request } = started(t);
      finishNext();
      request();
      request();
      server.onSigterm();
      t.expect(calls, {
        en: "The calls right after SIGTERM, with two requests in flight",
        zh: "有两个在途请求时，收到 SIGTERM 后立即发生的调用",
      }).toEqual(["closeListener"]);
      t.expect(server.isReady(), {
        en: "isReady() after SIGTERM",
        zh: "SIGTERM 之后的 isReady()",
      }).toBe(false);
      finishNext();
      finishNext();
      t.expect(calls, {
        en: "The calls once both requests are done",
        zh: "两个请求都处理完之后的调用",
      }).toEqual(["closeListener", "respond", "respond", "exit"]);
    },
  );
  lab.test(
    "server.idle",
    {
      en: "An idle server exits on SIGTERM, and not before",
      zh: "空闲的服务端收到 SIGTERM 就退出，此前不退出",
    },
    (t) => {
      const { server, calls, finishNext, request } = started(t);
      finishNext();
      request();
      finishNext();
      t.expect(calls, {
        en: "The calls after one request, without SIGTERM",
        zh: "没有 SIGTERM 时，处理完一个请求之后的调用",
      }).toEqual(["respond"]);
      server.onSigterm();
      t.expect(calls, {
        en: "The calls after SIGTERM, with nothing in flight",
        zh: "没有在途请求时，SIGTERM 之后的调用",
      }).toContain("exit");
    },
  );

  lab.test(
    "server.any-order",
    { en: "Requests may finish in any order", zh: "请求可以按任意顺序完成" },
    (t) => {
      const { server, calls, finishNext, finishLast, request } = started(t);
      finishNext();
      for (const name of ["a", "b", "c"]) request(`respond ${name}`);
      t.expect(server.isReady(), {
        en: "isReady() with three requests in flight",
        zh: "有三个在途请求时的 isReady()",
      }).toBe(true);
      finishLast();
      server.onSigterm();
      finishLast();
      finishLast();
      t.expect(calls, {
        en: "The calls when requests a, b and c arrive, c finishes, SIGTERM comes, and then b and a finish",
        zh: "请求 a、b、c 依次到达，c 先完成，随后收到 SIGTERM，再依次完成 b 和 a，期间的调用",
      }).toEqual(["respond c", "closeListener", "respond b", "respond a", "exit"]);
    },
  );

  lab.test(
    "server.early-sigterm",
    { en: "SIGTERM can arrive during the warm-up", zh: "预热期间也可能收到 SIGTERM" },
    (t) => {
      const idle = started(t);
      idle.server.onSigterm();
      t.expect(idle.calls, {
        en: "The calls after SIGTERM during the warm-up, with nothing in flight",
        zh: "预热期间收到 SIGTERM、没有在途请求时的调用",
      }).toContain("exit");
      const { server, finishNext, request } = started(t);
      request();
      server.onSigterm();
      finishNext();
      t.expect(server.isReady(), {
        en: "isReady() when the warm-up ends after SIGTERM, with a request in flight",
        zh: "有在途请求，收到 SIGTERM 之后预热才结束，此时的 isReady()",
      }).toBe(false);
    },
  );
}
