import { expectLayer } from "./scene";
import type { Builder } from "./student";

export function flagTests(lab: Builder): void {
  lab.test(
    "flags.forms",
    { en: "A value follows an equals sign or a space", zh: "值可以跟在等号或空格之后" },
    (t) => {
      expectLayer(t, { args: ["--ws-port=4000", "--rpc-port", "4002"] }, [
        "ws_port=4000 (--ws-port)",
        "rpc_port=4002 (--rpc-port)",
      ]);
      expectLayer(t, { args: [] }, []);
    },
  );
  lab.test(
    "flags.deprecated",
    { en: "A deprecated flag works, with a warning", zh: "弃用的参数仍然有效，但会给出警告" },
    (t) => {
      expectLayer(t, { args: ["--port", "80"] }, ["api_port=80 (--port)"], ["deprecated (--port)"]);
    },
  );
  lab.test(
    "flags.last",
    { en: "The last flag for a setting wins", zh: "同一配置项以最后一个参数为准" },
    (t) => {
      expectLayer(t, { args: ["--ws-port=1", "--ws-port=2"] }, ["ws_port=2 (--ws-port)"]);
      expectLayer(
        t,
        { args: ["--api-port=81", "--ws-port=1", "--port=80"] },
        ["api_port=80 (--port)", "ws_port=1 (--ws-port)"],
        ["deprecated (--port)"],
      );
      expectLayer(
        t,
        { args: ["--port=80", "--api-port=81"] },
        ["api_port=81 (--api-port)"],
        ["deprecated (--port)"],
      );
    },
  );
  lab.test(
    "flags.unknown",
    {
      en: "A typo is reported once, and parsing continues",
      zh: "拼错的参数只报告一次，之后继续解析",
    },
    (t) => {
      expectLayer(
        t,
        { args: ["--ws-prot", "4000", "--rpc-port=4002", "4003"] },
        ["rpc_port=4002 (--rpc-port)"],
        ["unknown (--ws-prot)", "unknown (4003)"],
      );
    },
  );
  lab.test(
    "flags.no-value",
    {
      en: "A flag without a value doesn't take the next flag as its value",
      zh: "缺少值的参数不会吞掉下一个参数",
    },
    (t) => {
      expectLayer(
        t,
        { args: ["--ws-port", "--rpc-port=4002", "--api-port"] },
        ["rpc_port=4002 (--rpc-port)"],
        ["syntax (--ws-port)", "syntax (--api-port)"],
      );
    },
  );

  lab.test(
    "flags.values",
    { en: "A value is kept exactly as it was typed", zh: "值保持输入时的原样" },
    (t) => {
      for (const value of ["4000=5", "-1", "40--00", "0", "007"]) {
        const entries = [`prometheus_port=${value} (--prometheus-port)`];
        expectLayer(t, { args: [`--prometheus-port=${value}`] }, entries);
        expectLayer(t, { args: ["--prometheus-port", value] }, entries);
      }
    },
  );

  lab.test("flags.exact", { en: "A flag has to match exactly", zh: "参数名必须完全一致" }, (t) => {
    for (const flag of ["--ws", "--ws-port-old", "--ports", "--WS-PORT"])
      expectLayer(t, { args: [`${flag}=1`] }, [], [`unknown (${flag})`]);
  });

  lab.test(
    "flags.strays",
    {
      en: "A flag takes the next argument as its value only if it has no value yet",
      zh: "参数还没有值时，才把下一项当作它的值",
    },
    (t) => {
      expectLayer(t, { args: ["a--b", "c"] }, [], ["unknown (a--b)", "unknown (c)"]);
      expectLayer(t, { args: ["--typo=1", "2"] }, [], ["unknown (--typo)", "unknown (2)"]);
      expectLayer(
        t,
        { args: ["--typo", "--ws-port", "1", "2"] },
        ["ws_port=1 (--ws-port)"],
        ["unknown (--typo)", "unknown (2)"],
      );
      expectLayer(
        t,
        { args: ["--ws-port", "--typo"] },
        [],
        ["syntax (--ws-port)", "unknown (--typo)"],
      );
    },
  );
}

export function fileTests(lab: Builder): void {
  lab.test(
    "file.lines",
    { en: "Each value's origin includes its line number", zh: "每个值的出处都带有行号" },
    (t) => {
      expectLayer(t, { file: "ws_port: 4000\n\napi_port: 4001\n" }, [
        "ws_port=4000 (config.yaml:1)",
        "api_port=4001 (config.yaml:3)",
      ]);
    },
  );
  lab.test(
    "file.formatting",
    {
      en: "Comments, quotes and Windows line endings are accepted",
      zh: "支持注释、引号和 Windows 换行符",
    },
    (t) => {
      expectLayer(t, { file: `# ports\r\nws_port:   "4000" # was: 3000\r\napi_port: '4001'\r\n` }, [
        "ws_port=4000 (config.yaml:2)",
        "api_port=4001 (config.yaml:3)",
      ]);
    },
  );
  lab.test(
    "file.problems",
    { en: "Every bad line is reported", zh: "每一处写错的行都要报告" },
    (t) => {
      expectLayer(
        t,
        { file: "wsPort: 4000\napi_port=4001\nrpc_port:" },
        [],
        ["unknown (config.yaml:1)", "syntax (config.yaml:2)", "syntax (config.yaml:3)"],
      );
    },
  );
  lab.test("file.duplicate", { en: "A repeated key is an error", zh: "重复的键算作错误" }, (t) => {
    expectLayer(
      t,
      { file: "ws_port: 1\nws_port: 2" },
      ["ws_port=1 (config.yaml:1)"],
      ["duplicate (config.yaml:2)"],
    );
  });

  lab.test(
    "file.comments",
    {
      en: "A # starts a comment only at the start of a line or after whitespace",
      zh: "# 只有在行首或空白之后才表示注释",
    },
    (t) => {
      expectLayer(t, { file: "ws_port: 40#00" }, ["ws_port=40#00 (config.yaml:1)"]);
      expectLayer(t, { file: "ws_port: 40#00 # a # b" }, ["ws_port=40#00 (config.yaml:1)"]);
      expectLayer(t, { file: "\n \t\n  # api_port: 1\n  ws_port: 4000\t#old  " }, [
        "ws_port=4000 (config.yaml:4)",
      ]);
      expectLayer(t, { file: "ws_port: # none" }, [], ["syntax (config.yaml:1)"]);
    },
  );

  lab.test(
    "file.values",
    {
      en: "Only one matching pair of quotes is removed from a value",
      zh: "值的两端只去掉一对相同的引号",
    },
    (t) => {
      for (const value of [`"4000`, `4000'`, `"4000'`, `4"00"0`, "tcp://host:80", "40 00", "0"])
        expectLayer(t, { file: `ws_port: ${value}` }, [`ws_port=${value} (config.yaml:1)`]);
      expectLayer(t, { file: `ws_port: "'4000'"` }, ["ws_port='4000' (config.yaml:1)"]);
    },
  );

  lab.test("file.keys", { en: "A key has to match exactly", zh: "键名必须完全一致" }, (t) => {
    for (const key of ["ws", "ws_port_old", "old-ws_port", "WS_PORT"])
      expectLayer(t, { file: `${key}: 1` }, [], ["unknown (config.yaml:1)"]);
  });

  lab.test(
    "file.continues",
    { en: "Parsing continues after a bad line", zh: "遇到写错的行之后继续解析" },
    (t) => {
      expectLayer(
        t,
        { file: "oops\nws_port: 1\napi_port: 2\nws_port: 1\nws_port: 3\nrpc_port: 2" },
        ["ws_port=1 (config.yaml:2)", "api_port=2 (config.yaml:3)", "rpc_port=2 (config.yaml:6)"],
        ["syntax (config.yaml:1)", "duplicate (config.yaml:4)", "duplicate (config.yaml:5)"],
      );
    },
  );
}
