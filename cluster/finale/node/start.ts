/** The first chapter: the pod gets a disk, an address, a container and a rule. */
import { say } from "@/cluster/tools/why/words";
import type { LoggedDecision } from "../decision-log";
import { applyCommand, clientNode, page, podNode } from "./manifest";
import { listRuleDecisions, pageIsGone, requestPage, showResponse, waitForRule } from "./request";
import { patience, type NodeRun } from "./run";

export async function startPod(run: NodeRun): Promise<void> {
  run.boot();
  await run.session.play([]);
  run.beginChapter();
  await run.type(applyCommand);
  await showClaim(run);
  await showSync(run);
  await showMount(run);
  await showAddress(run);
  await showContainer(run);
  await showRule(run);
  await run.type(`kubectl exec web -- sh -c 'echo ${page} > index.html'`);
  run.check(await requestPage(run), pageIsGone);
  showResponse(run, {
    title: say("Your pod served its first page", "你的 Pod 返回了第一个页面"),
    say: say(
      `You wrote a page to the disk, and a request from \`${clientNode}\` got it back. That took all five parts. The request relied on each of these decisions.`,
      `你往磁盘上写了一个页面，从 \`${clientNode}\` 发出的请求把它取了回来。五个组件缺一不可：下面的每一个决定，这个请求都用到了。`,
    ),
    decisions: listPathDecisions(run),
  });
}

/** One file of each part, in the order in which a request meets their work. */
const pathFiles = {
  "kube-proxy": "policies.ts",
  cni: "host_local.ts",
  kubelet: "sync_pod.ts",
  cri: "bundle.ts",
  csi: "publishing.ts",
};

function listPathDecisions(run: NodeRun): LoggedDecision[] {
  return Object.entries(pathFiles).flatMap(
    ([part, file]) => run.decisionsOf(part, 0).findLast((one) => one.file === file) ?? [],
  );
}

async function showClaim(run: NodeRun): Promise<void> {
  const { node } = run;
  await run.expect(patience, () => node.disk, say("The claim got no disk", "PVC 没有得到磁盘"));
  run.addStop({
    part: "csi",
    place: "csi",
    title: say(`created the disk \`${node.disk!.id}\``, `创建了磁盘 \`${node.disk!.id}\``),
    say: say(
      "The manifest has a Service, a claim for 10 GiB, and a pod that uses the claim. The pod gets no node until the claim has a volume, so the driver is called first.",
      "清单里有一个 Service、一个申请 10 GiB 的 PVC，还有一个使用这个 PVC 的 Pod。PVC 得到卷之前，Pod 不会被调度，所以最先被调用的是驱动。",
    ),
    send: [{ from: "csi", to: "disk", label: "create" }],
    decisions: run.decisionsOf("csi"),
  });
}

async function showSync(run: NodeRun): Promise<void> {
  const asksForSandbox = (): boolean =>
    run.decisionsOf("kubelet").some(({ tag }) => tag === "sandbox");
  await run.expect(patience, asksForSandbox, say("The pod was not started", "Pod 没有被启动"));
  run.addStop({
    part: "kubelet",
    place: "kubelet",
    title: say("asked for a sandbox for the pod", "为 Pod 申请了沙箱"),
    say: say(
      `The scheduler has bound the pod to \`${podNode}\`. The kubelet there compares the spec with what the runtime has, which is nothing yet.`,
      `调度器把 Pod 绑定到了 \`${podNode}\`。那里的 kubelet 拿 spec 和运行时里实际的容器做对比，现在一个容器都还没有。`,
    ),
    send: [{ from: "api", to: "kubelet", label: "Pod" }],
    decisions: run.listKubeletDecisions(),
  });
}

export async function showMount(run: NodeRun): Promise<void> {
  const { node } = run;
  await run.expect(
    patience,
    () => node.isMounted,
    say("The disk was not mounted", "磁盘没有挂载上"),
  );
  run.addStop({
    part: "csi",
    place: "csi",
    title: say("mounted the disk for the pod", "把磁盘挂载给了 Pod"),
    say: say(
      "The sandbox waits for the volume. The disk is attached to the node, mounted there once, and bound into the pod's folder. Here `reconcileVolume` also repeats the calls of the cluster's controllers, which must do no harm.",
      "卷准备好之后才会创建沙箱。磁盘先挂接到节点，在节点上挂载一次，再绑定到 Pod 的目录。在这里，`reconcileVolume` 还会把集群控制器发过的调用再发一遍，重复执行也不能出问题。",
    ),
    send: [
      { from: "kubelet", to: "csi", label: "publish" },
      { from: "csi", to: "disk", label: "mount" },
    ],
    decisions: run.decisionsOf("csi"),
  });
}

export async function waitForAddress(run: NodeRun): Promise<string> {
  const { node } = run;
  await run.expect(
    patience,
    () => node.address,
    say("The pod got no IP address", "Pod 没有得到 IP 地址"),
  );
  return node.address!;
}

async function showAddress(run: NodeRun): Promise<void> {
  const address = await waitForAddress(run);
  const routes = run.decisionsOf("cni", 0).filter(({ file }) => file === "node_routes.ts");
  run.addStop({
    part: "cni",
    place: "cni",
    title: say(`gave the pod \`${address}\``, `给 Pod 分配了 \`${address}\``),
    say: say(
      "The runtime has made an empty network namespace for the sandbox. The plugin reserves an address from the node's range, and connects the namespace to the node's bridge. The router got its routes when the cluster started.",
      "运行时为沙箱建了一个空的网络命名空间。插件从节点的网段里预留一个地址，再把命名空间接到节点的网桥上。云路由器上的路由，在集群启动时就加好了。",
    ),
    send: [
      { from: "kubelet", to: "cri", label: "sandbox" },
      { from: "cri", to: "cni", label: "ADD" },
    ],
    decisions: [...routes, ...run.decisionsOf("cni")],
  });
}

async function showContainer(run: NodeRun): Promise<void> {
  const { node } = run;
  await run.expect(
    patience,
    () => node.isRunning,
    say("The container did not start", "容器没有启动"),
  );
  run.check(
    node.container!.netns === node.netns,
    say("The container is outside the pod's network", "容器不在 Pod 的网络里"),
  );
  run.addStop({
    part: "cri",
    place: "cri",
    title: say("started the container", "启动了容器"),
    say: say(
      "The kubelet asks for the image, and then for the container. The runtime stacks the layers into a file system, and hands runc a bundle that joins the sandbox's network namespace.",
      "kubelet 先要求拉取镜像，再要求创建容器。运行时把镜像的各层叠成文件系统，再交给 runc 一个 bundle，让容器加入沙箱的网络命名空间。",
    ),
    send: [{ from: "kubelet", to: "cri", label: "start" }],
    decisions: run.decisionsOf("cri"),
  });
}

async function showRule(run: NodeRun): Promise<void> {
  await waitForRule(run);
  run.addStop({
    part: "kube-proxy",
    place: "proxy",
    title: say("pointed the Service at the pod", "把 Service 指向了 Pod"),
    say: say(
      "No machine has the Service's IP address. Once the pod has passed its readiness probe, each node gets a rule that replaces this address with the pod's.",
      "没有任何一台机器拥有 Service 的 IP 地址。Pod 通过就绪探针后，每个节点都会得到一条规则，把这个地址改写成 Pod 的地址。",
    ),
    decisions: listRuleDecisions(run),
  });
}
