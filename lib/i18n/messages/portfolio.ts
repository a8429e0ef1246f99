/** The READMEs of `reconcile get --all` and of the finale's download, in Markdown. The student is its speaker. */
export const en = {
  clusterTitle: "# My Kubernetes",
  labsTitle: "# My labs",
  cluster: `I wrote these Kubernetes components in TypeScript for Reconcile, a course on how Kubernetes works inside. They run together as one cluster, which real \`kubectl\` and Helm can use. Its machines, network and containers are simulated.

## The components

I wrote {own} of the cluster's {all} replaceable components. The course supplies the others, and the code that connects them.`,
  columns: "| Lab | Task | My code | Tests passed |",
  run: `## Run the cluster

You need Node 24 or 26, and the file of the course's package. It is not the package named \`reconcile\` on the npm registry.

\`\`\`sh
npm install --no-save --ignore-scripts ./reconcile-1.5.0.tgz
npm start
\`\`\`

That prints a \`KUBECONFIG\` line. Run it in a second terminal, and then:

\`\`\`sh
kubectl create deployment web --image=nginx:1.27 --replicas=3
kubectl get pods -o wide
\`\`\`

To break something, type \`fault cut etcd-leader\` or \`help\` in the first terminal.`,
  otherLabs: "## Standalone labs",
  testing: `## How the code was tested

The tests run in a deterministic simulation, where they control time and can crash processes and lose messages. The course's server ran them, along with any hidden tests, and the numbers above come from its reports. To run a lab's visible tests:

\`\`\`sh
npx --no-install reconcile get {lab} {labs}/{lab}   # adds the tests, and keeps my code
npx --no-install reconcile test {labs}/{lab}
\`\`\`

The files under "My code" began as the course's starter code. The other files in each lab's folder came with the course.`,
  download: `I wrote these Kubernetes components in TypeScript for Reconcile, a course on how Kubernetes works inside. Each lab's instructions say which of its files came with the course.

{list}

To run the visible tests, you need a current version of Node, and no network:

\`\`\`sh
npm install
npx --no-install reconcile test labs/{lab}   # one lab; add --only 1 for its first stage
\`\`\`

The result says whether the track's stages pass. Some labs have further stages, and the exit code is 0 only if those pass too.`,
};

export const zh: typeof en = {
  clusterTitle: "# 我的 Kubernetes",
  labsTitle: "# 我的实验",
  cluster: `这是我在 Reconcile（调和）课程中用 TypeScript 实现的 Kubernetes 组件，这门课讲的是 Kubernetes 的内部原理。这些组件合起来是一个完整的集群，可以用真实的 \`kubectl\` 和 Helm 操作；机器、网络和容器是模拟的。

## 组件

集群有 {all} 个可替换的组件，其中 {own} 个由我实现。其余组件以及把它们组装起来的代码由课程提供。`,
  columns: "| 实验 | 任务 | 我的代码 | 通过的测试 |",
  run: `## 运行集群

需要 Node 24 或 26，以及课程的软件包文件。npm 上名为 \`reconcile\` 的包与本课程无关。

\`\`\`sh
npm install --no-save --ignore-scripts ./reconcile-1.5.0.tgz
npm start
\`\`\`

启动后会输出一行 \`KUBECONFIG\` 设置。在另一个终端里执行这一行，然后运行：

\`\`\`sh
kubectl create deployment web --image=nginx:1.27 --replicas=3
kubectl get pods -o wide
\`\`\`

想制造故障，可以在第一个终端里输入 \`fault cut etcd-leader\`，或者输入 \`help\` 查看更多命令。`,
  otherLabs: "## 独立实验",
  testing: `## 测试方式

测试在确定性模拟中运行，可以控制时间、让进程崩溃、让消息丢失。上表的数字来自课程服务器的评测报告，包含隐藏测试。在本机运行某个实验的可见测试：

\`\`\`sh
npx --no-install reconcile get {lab} {labs}/{lab}   # 下载测试，不会改动我的代码
npx --no-install reconcile test {labs}/{lab}
\`\`\`

“我的代码”一栏的文件是在课程的起始代码上完成的，实验目录中的其他文件由课程提供。`,
  download: `这是我在 Reconcile（调和）课程中用 TypeScript 实现的 Kubernetes 组件，这门课讲的是 Kubernetes 的内部原理。哪些文件由课程提供，见各实验的说明。

{list}

运行可见的测试只需要较新的 Node，不用联网：

\`\`\`sh
npm install
npx --no-install reconcile test labs/{lab}   # 测试一个实验；加上 --only 1 只测第一个阶段
\`\`\`

测试结果会告诉你，学习路线要求的阶段是否通过。有些实验后面还有更多阶段，那些也通过了，退出码才是 0。`,
};
