const en = {
  usage: `Usage: npm run cluster -- [options]

Serves the simulated cluster on 127.0.0.1, for kubectl and other real clients.

  --parts DIR    run your own code: DIR/<lab>/*.ts. Saving a file restarts its part.
                 The code is not sandboxed, so only use files that you trust
  --port N       8001 by default; 0 picks a free port
  --nodes N      3 by default
  --missions     play all missions on your parts, print the results, and exit
  --seed N       1 by default
  --lang en|zh`,
  badNumber: (flag: string, least: number, most: number) =>
    `--${flag} must be a whole number from ${least} to ${most}.`,
  noParts: (folder: string, labs: string) =>
    `Found no lab folders in ${folder}. Name each folder after its lab: ${labs}.`,
  portTaken: (port: number) => `Can't listen on port ${port}. Pick another one with --port.`,
  parts: (labs: string) =>
    labs
      ? `Your parts: ${labs}. The rest are references.`
      : "All parts are references. Add your own with --parts.",
  ready: (url: string) => `The cluster is at ${url}. In another terminal, run:`,
  prompt: 'Type "help" here for commands that break things or skip time. Ctrl+C stops the cluster.',
  restarted: (labs: string, processes: string) =>
    `${labs} changed. Restarted: ${processes || "nothing"}.`,
  kept: "The previous version keeps running.",
  crashed: (process: string, error: string) => `${process} crashed: ${error}`,
};

const zh: typeof en = {
  usage: `用法：npm run cluster -- [选项]

在 127.0.0.1 上启动模拟集群，供 kubectl 等真实客户端访问。

  --parts DIR    运行你自己的代码：DIR/<实验>/*.ts。保存文件后对应组件会重启。
                 代码不在沙箱中运行，请只使用可信的文件
  --port N       默认 8001；填 0 则自动选择空闲端口
  --nodes N      默认 3
  --missions     用你的组件跑完所有任务，输出结果后退出
  --seed N       默认 1
  --lang en|zh`,
  badNumber: (flag, least, most) => `--${flag} 必须是 ${least} 到 ${most} 之间的整数。`,
  noParts: (folder, labs) => `在 ${folder} 中没有找到实验目录。目录名应与实验同名：${labs}。`,
  portTaken: (port) => `无法监听 ${port} 端口。请用 --port 换一个。`,
  parts: (labs) =>
    labs
      ? `你的组件：${labs}。其余使用参考实现。`
      : "所有组件都是参考实现。可以用 --parts 换上你自己的。",
  ready: (url) => `集群地址是 ${url}。请在另一个终端中运行：`,
  prompt: "在这里输入 help，可以查看注入故障和快进时间的命令。按 Ctrl+C 停止集群。",
  restarted: (labs, processes) => `${labs} 有改动。已重启：${processes || "无"}。`,
  kept: "上一个版本继续运行。",
  crashed: (process, error) => `${process} 崩溃：${error}`,
};

export const clusterMessages = { en, zh };
