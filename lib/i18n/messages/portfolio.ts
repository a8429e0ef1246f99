/** The README of a student's repository, in Markdown, and the names of their code's versions. The student is the README's speaker. */
export const en = {
  versions: {
    pass: "the passing submission",
    submission: "the latest submission",
    draft: "the draft",
    run: "the last passing run in the browser",
  },
  dated: (version: string, time: string) => `${version} of ${time}`,
  newer: (version: string, command: string) =>
    `There is newer code in ${version}. To get it, run \`${command}\``,
  different: (version: string, command: string) =>
    `There is different code in ${version}. To get it, run \`${command}\``,

  clusterTitle: "# My Kubernetes",
  labsTitle: "# My labs",
  cluster: `I wrote these Kubernetes components in TypeScript for Reconcile, a course on how Kubernetes works inside. They run together as one cluster, which real \`kubectl\` and Helm can use. Its machines, network and containers are simulated. The course supplies the other components, and the code that connects them.

## The components`,
  columns: "| Lab | Task | My code | Best result | Version in this folder |",
  verified: "Verified by the server",
  passed: "Passed in the browser",
  stages: (done: number, all: number) => `${done} of ${all} stages`,
  edited: "my own copy, which differs from the site's",
  otherLabs: "## Standalone labs",
  begunLabs: "## Labs that I have begun",
  authorship: `The files under "My code" began as the course's starter code. The other files in each lab's folder came with the course.`,
  testing: `## Run the tests

You need Node 26 or newer. If this folder has no \`{file}\`, [download it]({site}/{file}) first. It has the course's commands. The package named \`reconcile\` on the npm registry is unrelated.

\`\`\`sh
npm install ./{file}
npm test {folder}
\`\`\`

The tests run offline, in a deterministic simulation that controls time, crashes processes and loses messages. The exit code is 0 only if all of the lab's stages pass. A git clone lacks the tests: after \`npm run login {site}\`, \`npm run get {lab} {folder}\` adds them, and loses none of my code.`,
  run: `## Run the cluster

The first start downloads the cluster from the course's site, and later ones work offline.

\`\`\`sh
npm run login {site}
npm run cluster -- --parts {labs}
\`\`\`

That prints a \`KUBECONFIG\` line. Run it in a second terminal, and then:

\`\`\`sh
kubectl create deployment web --image=nginx:1.27 --replicas=3
kubectl get pods -o wide
\`\`\`

To break something, type \`fault cut etcd-leader\` or \`help\` in the first terminal.`,
};

export const zh: typeof en = {
  versions: {
    pass: "已通过的提交",
    submission: "最近一次提交",
    draft: "草稿",
    run: "浏览器里最近一次通过的运行",
  },
  dated: (version, time) => `${version}（${time}）`,
  newer: (version, command) => `${version}里有更新的代码。要获取它，请运行 \`${command}\``,
  different: (version, command) => `${version}里的代码与此不同。要获取它，请运行 \`${command}\``,

  clusterTitle: "# 我的 Kubernetes",
  labsTitle: "# 我的实验",
  cluster: `这是我在 Reconcile（调和）课程中用 TypeScript 实现的 Kubernetes 组件，这门课讲的是 Kubernetes 的内部原理。这些组件合起来是一个完整的集群，可以用真实的 \`kubectl\` 和 Helm 操作；机器、网络和容器是模拟的。其余组件以及把它们组装起来的代码由课程提供。

## 组件`,
  columns: "| 实验 | 任务 | 我的代码 | 最好成绩 | 本目录中的版本 |",
  verified: "服务器已验证",
  passed: "在浏览器中通过",
  stages: (done, all) => `完成 ${done}/${all} 个阶段`,
  edited: "本地副本，与站点上的不同",
  otherLabs: "## 独立实验",
  begunLabs: "## 刚开始做的实验",
  authorship: "“我的代码”一栏的文件是在课程的起始代码上完成的，实验目录中的其他文件由课程提供。",
  testing: `## 运行测试

需要 Node 26 或更新的版本。如果本目录里没有 \`{file}\`，请先[下载]({site}/{file})，它是课程的命令行工具。npm 上名为 \`reconcile\` 的包与本课程无关。

\`\`\`sh
npm install ./{file}
npm test {folder}
\`\`\`

测试不用联网，在确定性模拟中运行，可以控制时间、让进程崩溃、让消息丢失。实验的所有阶段都通过，退出码才是 0。用 git 克隆的副本不含测试：先运行 \`npm run login {site}\`，再运行 \`npm run get {lab} {folder}\` 即可补上，我的代码不会丢失。`,
  run: `## 运行集群

第一次启动时会从课程站点下载集群，之后离线也能用。

\`\`\`sh
npm run login {site}
npm run cluster -- --parts {labs}
\`\`\`

启动后会输出一行 \`KUBECONFIG\` 设置。在另一个终端里执行这一行，然后运行：

\`\`\`sh
kubectl create deployment web --image=nginx:1.27 --replicas=3
kubectl get pods -o wide
\`\`\`

想制造故障，可以在第一个终端里输入 \`fault cut etcd-leader\`，或者输入 \`help\` 查看更多命令。`,
};
