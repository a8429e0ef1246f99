import { curlError, requestFor } from "@/cluster/shell/network-commands";
import { integer } from "../kubectl/command";
import { ExplainedError } from "@/cluster/basics/explained-error";
import { parseFlags } from "../kubectl/flags";
import type { Tool } from "../tool";

const flags = "silent|s insecure|k header|H=";

export const curl: Tool = {
  help: {
    "SERVICE[:PORT] [TIMES]": { en: "Send requests to a Service", zh: "向 Service 发送请求" },
    "[-H 'Host: NAME'] URL": {
      en: "Call a node port, a load balancer, an Ingress or a Gateway",
      zh: "访问 NodePort、负载均衡器、Ingress 或 Gateway",
    },
  },
  complete: (_before, { stored }) =>
    stored.list("services/default").map(({ metadata }) => metadata?.name ?? ""),
  defers: (argv) => parseFlags(argv, flags).unknown.length > 0,
  async run(argv, { live, call, print, warn, skip }) {
    const { args, values } = parseFlags(argv, flags);
    const [url = "", times = "1"] = args;
    const target = requestFor(url, values.get("header"));
    if (!target) {
      throw new ExplainedError({
        en: "usage: curl [-H 'Host: NAME'] HOST[:PORT][/PATH] [TIMES]",
        zh: "用法：curl [-H 'Host: 名称'] 主机[:端口][/路径] [次数]",
      });
    }
    let status = 0;
    for (let left = integer(times); left > 0; left--) {
      const reply = await call.network.request(target);
      if (reply.failure) {
        const [code, message] = curlError(reply.failure, target);
        status = code;
        // The results of several requests are all output, so that they can be counted.
        (args.length > 1 ? print : warn)(`curl: (${code}) ${message}`);
        const notice = live.network.noticeFor(target.host);
        if (notice) warn(notice);
      } else print(reply.body);
      await skip(10);
    }
    return status;
  },
};
