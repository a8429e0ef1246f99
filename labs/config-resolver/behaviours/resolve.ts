import { expectPorts } from "./scene";
import type { Builder } from "./student";

export function resolveTests(lab: Builder): void {
  lab.test(
    "resolve.precedence",
    {
      en: "A flag overrides a variable, which overrides the file, which overrides the default",
      zh: "每个配置项都按参数、环境变量、文件、默认值的顺序取值",
    },
    (t) => {
      const file = "ws_port: 4000\nrpc_port: 4002";
      expectPorts(t, {}, [3000, 3001, 3002, 9090]);
      expectPorts(t, { file }, [4000, 3001, 4002, 9090]);
      expectPorts(t, { file, env: { WS_PORT: "3005" } }, [3005, 3001, 4002, 9090]);
      expectPorts(
        t,
        { file, env: { WS_PORT: "3005" }, args: ["--ws-port=3000"] },
        [3000, 3001, 4002, 9090],
      );
    },
  );
  lab.test(
    "resolve.origin",
    {
      en: "Each value says where it came from and what it overrides",
      zh: "每个值都说明来自哪里、覆盖了哪些值",
    },
    (t) => {
      const config = expectPorts(
        t,
        { file: "ws_port: 1\nrpc_port: 4", env: { WS_PORT: "2" }, args: ["--ws-port=3"] },
        [3, 3001, 4, 9090],
      );
      t.expect(
        config?.map(
          ({ name, origin, overrides = [] }) => `${name}: ${[origin, ...overrides].join(" > ")}`,
        ),
        {
          en: "Each setting should have the right origin and overrides. Each line below shows the winning value's origin, followed by the origins of the overridden values",
          zh: "各配置项的 origin 或 overrides 不正确。每一行先列出 origin，再列出被它覆盖的出处",
        },
      ).toEqual([
        "ws_port: --ws-port > WS_PORT > config.yaml:1 > default",
        "api_port: default",
        "rpc_port: config.yaml:2 > default",
        "prometheus_port: default",
      ]);
    },
  );
  lab.test(
    "resolve.range",
    { en: "A port is all digits and at most 65535", zh: "端口只能由数字组成，最大为 65535" },
    (t) => {
      expectPorts(t, { env: { API_PORT: "65535" } }, [3000, 65535, 3002, 9090]);
      for (const API_PORT of ["1", "9", "080"])
        expectPorts(t, { env: { API_PORT } }, [3000, Number(API_PORT), 3002, 9090]);
      for (const API_PORT of [
        "65536",
        "100000",
        "80a",
        "a80",
        "8e3",
        "80.5",
        "-1",
        "+80",
        " 80",
        "0x50",
        "00",
      ])
        expectPorts(t, { env: { API_PORT } }, undefined, ["invalid (API_PORT)"]);
    },
  );
  lab.test(
    "resolve.zero",
    { en: "0 turns off an optional listener", zh: "可选端口设为 0 表示停用" },
    (t) => {
      expectPorts(t, { args: ["--prometheus-port=0"] }, [3000, 3001, 3002, 0]);
      expectPorts(t, { env: { WS_PORT: "0" }, file: "ws_port: 4000" }, [0, 3001, 3002, 9090]);
      expectPorts(t, { env: { WS_PORT: "65536" } }, undefined, ["invalid (WS_PORT)"]);
      expectPorts(t, { file: 'ws_port: "x"' }, undefined, ["invalid (config.yaml:1)"]);
      expectPorts(t, { args: ["--api-port=0"] }, undefined, ["invalid (--api-port)"]);
    },
  );
  lab.test(
    "resolve.problems",
    {
      en: "Warnings don't reject the configuration, and all errors are reported together",
      zh: "只有警告时配置仍然可用；有多个错误时要全部报告",
    },
    (t) => {
      expectPorts(
        t,
        { env: { API_PORT: "tcp://10.96.0.7:80" }, file: "api_port: 4001" },
        [3000, 4001, 3002, 9090],
        ["service-link (API_PORT)"],
      );
      expectPorts(t, { args: ["--ws-port=4000", "--typo=1"], file: "ws_port: 99999" }, undefined, [
        "unknown (--typo)",
        "invalid (config.yaml:1)",
      ]);
    },
  );
  lab.test(
    "resolve.conflict",
    { en: "Conflicts are checked after merging", zh: "合并之后再检查端口冲突" },
    (t) => {
      expectPorts(t, { env: { WS_PORT: "9090" } }, undefined, [
        "conflict (WS_PORT)",
        "conflict (default)",
      ]);
      expectPorts(
        t,
        { file: "ws_port: 80\napi_port: 80", args: ["--api-port=81"] },
        [80, 81, 3002, 9090],
      );
      expectPorts(t, { file: "ws_port: 0\nprometheus_port: 0" }, [0, 3001, 3002, 0]);
    },
  );

  lab.test(
    "resolve.same-value",
    {
      en: "A value that equals the winning value is still listed as overridden",
      zh: "与最终取值相同的值，同样算被覆盖",
    },
    (t) => {
      const sources = {
        args: ["--port=3001"],
        env: { API_PORT: "tcp://10.96.0.7:80" },
        file: "api_port: 3001",
      };
      const config = expectPorts(
        t,
        sources,
        [3000, 3001, 3002, 9090],
        ["deprecated (--port)", "service-link (API_PORT)"],
      );
      t.expect(
        { origin: config?.[1]?.origin, overrides: config?.[1]?.overrides },
        {
          en: "Both --port and the file set api_port to its default, and API_PORT is a service link. The flag should win, and override the file and the default",
          zh: "--port 和配置文件都把 api_port 设成了默认值，API_PORT 则是 Service 注入的值。应以命令行参数为准，配置文件和默认值都算被覆盖",
        },
      ).toEqual({ origin: "--port", overrides: ["config.yaml:1", "default"] });
    },
  );

  lab.test(
    "resolve.every-error",
    {
      en: "Any invalid value or parser error causes the configuration to be rejected",
      zh: "任何无效的值、解析时的任何错误，都会使配置被拒绝",
    },
    (t) => {
      expectPorts(
        t,
        { args: ["--api-port=80"], env: { API_PORT: "0", RPC_PORT: "x" }, file: "api_port: x" },
        undefined,
        ["invalid (API_PORT)", "invalid (RPC_PORT)", "invalid (config.yaml:1)"],
      );
      expectPorts(t, { file: "ws_port: 1\nws_port: 2" }, undefined, ["duplicate (config.yaml:2)"]);
      expectPorts(t, { args: ["--ws-port"] }, undefined, ["syntax (--ws-port)"]);
    },
  );

  lab.test(
    "resolve.conflict-once",
    {
      en: "Each setting in a conflict is reported once, and only if there is no other error",
      zh: "没有其他错误时才报告冲突，每个配置项只报一次",
    },
    (t) => {
      expectPorts(
        t,
        { args: ["--port=1"], env: { WS_PORT: "01" }, file: "rpc_port: 1\napi_port: 2" },
        undefined,
        [
          "deprecated (--port)",
          "conflict (--port)",
          "conflict (WS_PORT)",
          "conflict (config.yaml:1)",
        ],
      );
      expectPorts(t, { env: { WS_PORT: "9090", RPC_PORT: "x" } }, undefined, [
        "invalid (RPC_PORT)",
      ]);
      expectPorts(t, { env: { WS_PORT: "9090" }, args: ["--typo=1"] }, undefined, [
        "unknown (--typo)",
      ]);
    },
  );
}
