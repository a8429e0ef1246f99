import { expectChanges, firstFile, startServer, takenPort } from "./scene";
import type { Builder } from "./student";

export function reloadTests(lab: Builder): void {
  lab.test(
    "reload.start",
    { en: "The first load opens every port that is turned on", zh: "首次加载时监听所有启用的端口" },
    (t) => {
      startServer(t, { args: ["--port=80"] })(
        "prometheus_port: 0",
        [3000, 80, 3002, 0],
        ["deprecated (--port)"],
      );
    },
  );
  lab.test(
    "reload.change",
    {
      en: "New ports open before old ones close, and flags still win",
      zh: "先开新端口再关旧端口，命令行参数依然优先",
    },
    (t) => {
      const load = startServer(t, { args: ["--api-port=80"] });
      load("ws_port: 4000\nrpc_port: 4002", [4000, 80, 4002, 9090]);
      load("ws_port: 5000\napi_port: 5001", [5000, 80, 3002, 9090]);
    },
  );
  lab.test(
    "reload.swap",
    { en: "Two settings can swap ports", zh: "两个配置项可以互换端口" },
    (t) => {
      const load = startServer(t);
      load("", [3000, 3001, 3002, 9090]);
      load("ws_port: 3001\napi_port: 3000", [3001, 3000, 3002, 9090]);
    },
  );
  lab.test(
    "reload.invalid",
    {
      en: "If one line is bad, the whole old configuration is kept",
      zh: "只要有一行出错，就完整保留旧配置",
    },
    (t) => {
      const load = startServer(t);
      load("ws_port: 4000", [4000, 3001, 3002, 9090]);
      load("ws_port: 5000\napi_port: http", [4000, 3001, 3002, 9090], ["invalid (config.yaml:2)"]);
    },
  );
  lab.test(
    "reload.rollback",
    {
      en: "If a port is taken, the ports just opened are closed again",
      zh: "端口被占用时，关闭刚刚打开的端口",
    },
    (t) => {
      const load = startServer(t);
      load("", [3000, 3001, 3002, 9090]);
      load(
        `ws_port: 5000\napi_port: ${takenPort}\nrpc_port: 5002`,
        [3000, 3001, 3002, 9090],
        ["in-use (config.yaml:2)"],
      );
      load("ws_port: 5000", [5000, 3001, 3002, 9090]);
    },
  );

  lab.test(
    "reload.toggle",
    {
      en: "An optional listener can be turned off and on again",
      zh: "可选端口可以停用，再重新启用",
    },
    (t) => {
      const load = startServer(t);
      load("ws_port: 1", [1, 3001, 3002, 9090]);
      load("ws_port: 0\nprometheus_port: 0", [0, 3001, 3002, 0]);
      load("api_port: 9090\nprometheus_port: 1", [3000, 9090, 3002, 1]);
    },
  );

  lab.test(
    "reload.rollback-all",
    {
      en: "A rollback closes all new ports, keeps the old ones, and still returns the warnings",
      zh: "回滚时关闭所有新端口，保留旧端口，警告照常返回",
    },
    (t) => {
      const load = startServer(t, { args: ["--port=80"] });
      const warning = "deprecated (--port)";
      const taken = `prometheus_port: ${takenPort}`;
      load(taken, [], [warning, "in-use (config.yaml:1)"]);
      load("", [3000, 80, 3002, 9090], [warning]);
      load(
        `ws_port: 9090\nrpc_port: 5002\n${taken}`,
        [3000, 80, 3002, 9090],
        [warning, "in-use (config.yaml:3)"],
      );
      load(
        "ws_port: 80",
        [3000, 80, 3002, 9090],
        [warning, "conflict (--port)", "conflict (config.yaml:1)"],
      );
    },
  );

  lab.test(
    "reload.same-ports",
    {
      en: "A new configuration is activated even if its ports are the same",
      zh: "端口没有变化时，新配置同样要生效",
    },
    (t) => {
      const load = startServer(t);
      load("", [3000, 3001, 3002, 9090]);
      t.expect(load("ws_port: 3000", [3000, 3001, 3002, 9090])[0]?.origin, {
        en: "The file set ws_port to its default port. The new configuration should still be activated, so the origin should now be the file",
        zh: "配置文件把 ws_port 设成了它的默认端口。新配置仍应生效，所以出处应变为配置文件",
      }).toBe("config.yaml:1");
    },
  );
}

export function watchTests(lab: Builder): void {
  const next = "ws_port: 5000";
  lab.test(
    "watch.change",
    {
      en: "Each change is reported once, including a change back",
      zh: "每次变更只通知一次，改回原样也算变更",
    },
    (t) =>
      expectChanges(
        t,
        [
          [next, 5000],
          [firstFile, 2100],
        ],
        [next, firstFile],
      ),
  );
  lab.test(
    "watch.partial",
    { en: "A file that is still being written isn't reported", zh: "还在写入的文件不触发通知" },
    (t) =>
      expectChanges(
        t,
        [
          ["ws_port: 5", 900],
          ["ws_port: 50", 900],
          [next, 2100],
        ],
        [next],
      ),
  );
  lab.test(
    "watch.missing",
    {
      en: "A missing or empty file isn't reported, so the ports aren't reset",
      zh: "文件丢失或为空时不重置端口",
    },
    (t) =>
      expectChanges(
        t,
        [
          [undefined, 3000],
          ["", 3000],
          [firstFile, 3000],
          [next, 2100],
        ],
        [next],
      ),
  );

  lab.test(
    "watch.in-a-row",
    { en: "The two matching reads must be consecutive", zh: "两次相同的读取必须是连续的" },
    async (t) => {
      for (const between of [undefined, "", firstFile, "ws_port: 6000"]) {
        await expectChanges(
          t,
          [
            [next, 1000],
            [between, 1000],
            [next, 1000],
            [firstFile, 2000],
          ],
          [],
        );
      }
    },
  );

  lab.test(
    "watch.reported",
    {
      en: "onChange receives the file's exact text, and only if it differs from the last reported version",
      zh: "文件内容与上次通知的不同时，才原样传给 onChange",
    },
    async (t) => {
      const text = `${next}\n`;
      await expectChanges(
        t,
        [
          [text, 2000],
          ["ws_port: 6", 1000],
          [text, 2000],
          [undefined, 2000],
          [text, 2000],
          [next, 2000],
        ],
        [text, next],
      );
    },
  );
}
