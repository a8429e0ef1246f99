import type { BodyStream, WatchEvent } from "@reconcile/api";
import { Scene, json, shown, streamOf } from "./scene";
import type { Builder, Context } from "./student";

const line = (type: string, name: string) =>
  `${JSON.stringify({ type, object: { kind: "Pod", metadata: { name, annotations: { note: 'two\nlines, {"braces"}' } } } })}\n`;
const lines = line("ADDED", "web") + line("MODIFIED", "web") + line("DELETED", "db");

/** Reads a watch to its end: what happened to whom. */
async function readAll(t: Context, body: BodyStream): Promise<string[]> {
  const scene = new Scene(t, () => json({}));
  const watch = new t.student.stream_watcher.StreamWatcher<{ metadata: { name: string } }>(body);
  const events: string[] = [];
  const ending = await scene.call("next() until the watch ends", async () => {
    for (let event = await watch.next(); event !== undefined; event = await watch.next()) {
      events.push(told(event));
      if (events.length > 20) throw new Error("the watch never ends");
    }
  });
  if ("error" in ending) events.push(`next() rejected: ${String(shown(ending))}`);
  return events;
}

function told(event: WatchEvent<{ metadata: { name: string } }>): string {
  return event.type === "ERROR"
    ? `ERROR ${event.object.reason}`
    : `${event.type} ${event.object.metadata.name}`;
}

export function watchTests(lab: Builder): void {
  lab.test(
    "watch.lines",
    { en: "Each line of the body is an event", zh: "响应体的每一行是一个事件" },
    async (t) => {
      t.expect(
        await readAll(
          t,
          streamOf([line("ADDED", "web"), line("MODIFIED", "web"), line("DELETED", "db")]),
        ),
        {
          en: "Three lines arrive, one per chunk, and then the stream ends. next() should return one event per line",
          zh: "三行内容各占一个数据块，随后流结束。next() 应为每行返回一个事件",
        },
      ).toEqual(["ADDED web", "MODIFIED web", "DELETED db"]);
      const expired = `${JSON.stringify({ type: "ERROR", object: { kind: "Status", reason: "Expired" } })}\n`;
      t.expect(await readAll(t, streamOf([expired])), {
        en: "An ERROR event from the server should be returned by next() like any other event",
        zh: "服务端发来的 ERROR 事件应和其他事件一样由 next() 返回",
      }).toEqual(["ERROR Expired"]);
    },
  );

  lab.test(
    "watch.chunks",
    {
      en: "A chunk can contain part of a line or several lines",
      zh: "一个数据块可能只有半行，也可能有好几行",
    },
    async (t) => {
      const expected = ["ADDED web", "MODIFIED web", "DELETED db"];
      t.expect(await readAll(t, streamOf([lines])), {
        en: "Three lines in one chunk should produce three events",
        zh: "同一个数据块里的三行应产生三个事件",
      }).toEqual(expected);
      for (const size of [1, 7, 100]) {
        const chunks = Array.from({ length: Math.ceil(lines.length / size) }, (_, i) =>
          lines.slice(i * size, (i + 1) * size),
        );
        t.expect(await readAll(t, streamOf(chunks)), {
          en: `Three lines split into chunks of ${size} characters should produce three events`,
          zh: `三行内容按每块 ${size} 个字符切分，仍应产生三个事件`,
        }).toEqual(expected);
      }
      t.expect(await readAll(t, streamOf([lines.slice(0, 50), "", lines.slice(50)])), {
        en: "An empty chunk should not end the stream. Only undefined does",
        zh: "空数据块不应结束事件流，只有 undefined 才表示结束",
      }).toEqual(expected);
      const open = new t.student.stream_watcher.StreamWatcher<object>(
        streamOf([lines], { open: true }),
      );
      const third = await new Scene(t, () => json({})).call("next(), three times", async () => {
        await open.next();
        await open.next();
        return (await open.next())?.type;
      });
      t.expect(shown(third), {
        en: "Three lines arrive in one chunk, and the stream stays open. next() should return the third event without waiting for another chunk",
        zh: "三行在同一个数据块里到达，流保持打开。next() 应直接返回第三个事件，不等下一个数据块",
      }).toBe("DELETED");
      t.expect(
        await readAll(t, streamOf([`\n${line("ADDED", "web")}\n\n${line("DELETED", "db")}`, "\n"])),
        {
          en: "Empty lines before, between and after events should be skipped",
          zh: "事件前后和中间的空行都应跳过",
        },
      ).toEqual(["ADDED web", "DELETED db"]);
    },
  );

  lab.test(
    "watch.cut-off",
    {
      en: "A truncated last line is not an event",
      zh: "被截断的最后一行不算事件",
    },
    async (t) => {
      const expected = ["ADDED web"];
      t.expect(
        await readAll(t, streamOf([line("ADDED", "web"), line("MODIFIED", "web").slice(0, 30)])),
        {
          en: "The stream ends in the middle of its second line. Only the first line should become an event",
          zh: "流在第二行中途结束，只有第一行应成为事件",
        },
      ).toEqual(expected);
      t.expect(
        await readAll(
          t,
          streamOf([line("ADDED", "web"), line("MODIFIED", "web").slice(0, 30)], { breaks: true }),
        ),
        {
          en: "The connection breaks in the middle of the second line. The watch should end normally after the first event",
          zh: "连接在第二行中途断开，watch 应在第一个事件之后正常结束",
        },
      ).toEqual(expected);
    },
  );

  lab.test(
    "watch.garbage",
    {
      en: "An invalid line becomes an ERROR event and ends the watch",
      zh: "无法解码的内容变成 ERROR 事件，watch 随即结束",
    },
    async (t) => {
      t.expect(
        await readAll(t, streamOf([line("ADDED", "web"), "<html>\n", line("DELETED", "web")])),
        {
          en: "The second of three lines is not JSON. It should become an ERROR event and end the watch",
          zh: "三行中的第二行不是 JSON，应变成 ERROR 事件，并结束 watch",
        },
      ).toEqual(["ADDED web", "ERROR InternalError"]);
      t.expect(
        await readAll(t, streamOf([`${line("ADDED", "web")}<html>\n${line("DELETED", "web")}`])),
        {
          en: "One chunk has three lines, and the second is not JSON. The buffered third line should not be returned after the ERROR",
          zh: "一个数据块里有三行，第二行不是 JSON。ERROR 之后，不应再返回缓冲区里的第三行",
        },
      ).toEqual(["ADDED web", "ERROR InternalError"]);
      const event = await new t.student.stream_watcher.StreamWatcher<object>(
        streamOf(["<html>\n"]),
      ).next();
      const status = event?.type === "ERROR" ? event.object : undefined;
      const [cause] = status?.details?.causes ?? [];
      t.expect(
        { code: status?.code, cause: cause?.reason, hasMessage: Boolean(cause?.message) },
        {
          en: "The ERROR event's status should be built with code 500, isUnexpectedResponse and a non-empty serverMessage",
          zh: "生成 ERROR 事件的 status 时，应使用状态码 500、isUnexpectedResponse 和 serverMessage",
        },
      ).toEqual({ code: 500, cause: "UnexpectedServerResponse", hasMessage: true });
    },
  );

  lab.test(
    "watch.stop",
    {
      en: "stop() closes the body and resolves a pending next()",
      zh: "stop() 关闭响应体，并唤醒正在等待的 next()",
    },
    async (t) => {
      const body = streamOf([line("ADDED", "web")], { open: true });
      const watch = new t.student.stream_watcher.StreamWatcher<object>(body);
      const scene = new Scene(t, () => json({}));
      await scene.call("the first event", () => watch.next());
      scene.sim.at(10, () => watch.stop());
      const ending = await scene.call("next() waits; stop() after 10 ms", () => watch.next());
      const two = new t.student.stream_watcher.StreamWatcher<{ metadata: { name: string } }>(
        streamOf([lines], { open: true }),
      );
      await scene.call("the first of three events that came together", () => two.next());
      two.stop();
      t.expect(shown(await scene.call("stop(), then next()", () => two.next())), {
        en: "After stop(), next() should resolve to undefined even though events are still buffered",
        zh: "stop() 之后，即使缓冲区里还有事件，next() 也应返回 undefined",
      }).toBe(undefined);
      t.expect(
        { result: shown(ending), bodyClosed: body.closed },
        {
          en: "stop() should close the body, and the pending next() should resolve to undefined",
          zh: "stop() 应关闭响应体，正在等待的 next() 应返回 undefined",
        },
      ).toEqual({ result: undefined, bodyClosed: true });
      let arrive: ((chunk: string) => void) | undefined;
      const racing = new t.student.stream_watcher.StreamWatcher<object>({
        read: () =>
          new Promise((resolve) => {
            arrive = resolve;
          }),
        close: () => arrive?.(lines),
      });
      scene.sim.at(scene.sim.now + 10, () => racing.stop());
      t.expect(
        shown(await scene.call("next() waits; a chunk arrives with stop()", () => racing.next())),
        {
          en: "A chunk arrives just as stop() is called. The pending next() should still resolve to undefined",
          zh: "调用 stop() 的同时恰好有数据块到达，正在等待的 next() 仍应返回 undefined",
        },
      ).toBe(undefined);
    },
  );

  lab.test(
    "watch.request",
    {
      en: "watch() sends a request and returns the stream, without waiting for the rate limiter",
      zh: "watch() 发出请求，返回事件流；不受限速器限制",
    },
    async (t) => {
      const scene = new Scene(
        t,
        () => ({
          status: 200,
          headers: { "content-type": "application/json" },
          body: streamOf([lines]),
        }),
        { qps: 0.1, burst: 1 },
      );
      const pods = new t.student.typed.CoreV1Client(scene.config).pods("default");
      const started = await scene.call("three watches at once", () =>
        Promise.all(
          [1, 2, 3].map(() => pods.watch({ resourceVersion: "7", allowWatchBookmarks: true })),
        ),
      );
      t.expect(
        { request: scene.lines[0], times: scene.times },
        {
          en: "Watches are not rate limited, so all three should be sent immediately, despite a limit of one request every 10 s",
          zh: "watch 不受限速器限制。虽然限速是每 10 秒一个请求，三个 watch 都应立即发出",
        },
      ).toEqual({
        request:
          "GET /api/v1/namespaces/default/pods?allowWatchBookmarks=true&resourceVersion=7&watch=true",
        times: [0, 0, 0],
      });
      const [watch] =
        "value" in started
          ? (started.value as {
              next(): Promise<WatchEvent<{ metadata: { name: string } }> | undefined>;
            }[])
          : [];
      const first = await scene.call("next()", () => watch?.next() ?? Promise.resolve(undefined));
      t.expect("value" in first && first.value !== undefined && told(first.value as never), {
        en: "The watch should return the first event in the response",
        zh: "watch 应返回响应中的第一个事件",
      }).toBe("ADDED web");
    },
  );

  lab.test(
    "watch.refused",
    {
      en: "If the server rejects a watch, watch() rejects with a StatusError",
      zh: "服务端拒绝 watch 时，watch() 抛出 StatusError",
    },
    async (t) => {
      const expired = {
        kind: "Status",
        apiVersion: "v1",
        status: "Failure",
        reason: "Expired",
        code: 410,
        message: "too old resource version: 1 (9)",
      };
      const scene = new Scene(t, () => json(expired, 410));
      const ending = await scene.call("watch from 1", () =>
        new t.student.typed.CoreV1Client(scene.config).pods("").watch({ resourceVersion: "1" }),
      );
      t.expect(shown(ending), {
        en: "watch() should reject with the server's 410 error",
        zh: "watch() 应抛出服务端返回的 410 错误",
      }).toBe("Expired (410)");
    },
  );
}
