import type { Text } from "@/lib/contract/text";
import type { Cause } from "./starter/diagnosis";

/** What each cause means and what to do about it, for the figure and the `doctor` command. */
export const advice: Readonly<Record<Cause, Text>> = {
  "image.notFound": {
    en: "The image doesn't exist. Check the tag, and that it was pushed.",
    zh: "镜像不存在。请检查标签是否写对、镜像是否已推送。",
  },
  "image.noAccess": {
    en: "The registry denied access. Check imagePullSecrets and the repository name.",
    zh: "镜像仓库拒绝访问。请检查 imagePullSecrets 和仓库名。",
  },
  "image.badName": {
    en: "The image name is invalid. Look for uppercase letters, spaces or an unexpanded variable.",
    zh: "镜像名不合法。请检查有没有大写字母、空格或未替换的变量。",
  },
  "image.neverPull": {
    en: "The image isn't on the node. Load it there, or change imagePullPolicy.",
    zh: "节点上没有这个镜像。请导入镜像，或修改 imagePullPolicy。",
  },
  "image.platform": {
    en: "The node can't run this program. Check the image's architecture, or a script's #! line.",
    zh: "节点无法执行这个程序。请检查镜像的 CPU 架构；如果是脚本，检查 #! 行。",
  },
  "image.registryUnreachable": {
    en: "The node can't reach the registry. Check DNS, proxies and certificates.",
    zh: "节点连不上镜像仓库。请检查 DNS、代理和证书。",
  },
  "image.rateLimited": {
    en: "Image pulls are rate limited. Wait, sign in to the registry, or use a mirror.",
    zh: "镜像拉取被限流。可以稍等、登录仓库或改用镜像加速。",
  },
  "config.secretMissing": {
    en: "A Secret is missing. Create it in the pod's namespace.",
    zh: "缺少 Secret。请在 Pod 所在的命名空间中创建。",
  },
  "config.configMapMissing": {
    en: "A ConfigMap is missing. Create it in the pod's namespace.",
    zh: "缺少 ConfigMap。请在 Pod 所在的命名空间中创建。",
  },
  "config.keyMissing": {
    en: "A Secret or ConfigMap lacks a key. Add it, or fix the reference.",
    zh: "Secret 或 ConfigMap 缺少某个键。请补上，或修正引用。",
  },
  "config.runAsRoot": {
    en: "The container fails the runAsNonRoot check. Set a nonzero runAsUser.",
    zh: "容器未通过 runAsNonRoot 检查。请设置非 0 的 runAsUser。",
  },
  "command.notFound": {
    en: "The command isn't in the image. Check its path and its interpreter.",
    zh: "镜像里找不到命令。请检查路径和解释器。",
  },
  "command.notExecutable": {
    en: "The command isn't executable. Check its file mode.",
    zh: "命令不可执行。请检查文件权限。",
  },
  "app.error": {
    en: "The program failed. Read its log, with --previous if it has restarted.",
    zh: "程序出错退出。请查看日志，重启过的容器要加 --previous。",
  },
  "app.finished": {
    en: "The program exits but should keep running. Run it in the foreground, or use a Job.",
    zh: "本该常驻的程序退出了。请让它在前台运行，或改用 Job。",
  },
  "app.outOfMemory": {
    en: "The container ran out of memory. Compare its usage with its limit.",
    zh: "容器内存耗尽。请对比实际用量和内存上限。",
  },
  "app.killed": {
    en: "A signal ended the container, but it is not known who sent it. Check probes and the node's logs.",
    zh: "容器被信号终止，来源不明。请检查探针和节点日志。",
  },
  "app.liveness": {
    en: "A liveness or startup probe failed. Check its port, path and timing.",
    zh: "存活或启动探针失败。请检查端口、路径和时间设置。",
  },
  "app.readiness": {
    en: "The readiness probe is failing, so the pod gets no traffic. Check what the probe tests.",
    zh: "就绪探针失败，Pod 接不到流量。请检查探针探测的内容。",
  },
  "app.hook": {
    en: "The postStart hook failed. Try running it by hand.",
    zh: "postStart 钩子失败。可以手动执行一遍来排查。",
  },
  "schedule.cpu": {
    en: "No suitable node has enough unreserved CPU. Lower the request or add nodes.",
    zh: "候选节点可分配的 CPU 不足。请调低请求量或增加节点。",
  },
  "schedule.memory": {
    en: "No suitable node has enough unreserved memory. Lower the request or add nodes.",
    zh: "候选节点可分配的内存不足。请调低请求量或增加节点。",
  },
  "schedule.resource": {
    en: "No suitable node has enough of this resource. Check what the nodes offer.",
    zh: "候选节点的这种资源不足。请检查节点的可分配量。",
  },
  "schedule.podLimit": {
    en: "The nodes have reached their pod limit. Add nodes or raise maxPods.",
    zh: "节点的 Pod 数已达上限。请增加节点或调高 maxPods。",
  },
  "schedule.hostPort": {
    en: "The host port is taken. Use a Service or another port.",
    zh: "主机端口已被占用。请改用 Service 或换个端口。",
  },
  "schedule.gated": {
    en: "A scheduling gate holds the pod back. Check the controller that owns the gate.",
    zh: "Pod 被调度门控拦住。请检查负责该门控的控制器。",
  },
  "schedule.taint": {
    en: "The pod doesn't tolerate a taint. Find out why it's there before you add a toleration.",
    zh: "Pod 不能容忍节点的污点。请先弄清污点的用途，再考虑添加容忍。",
  },
  "schedule.selector": {
    en: "No available node matches. Compare nodeSelector and affinity with the node labels.",
    zh: "没有匹配的可用节点。请对照节点标签检查 nodeSelector 和亲和性。",
  },
  "schedule.podAffinity": {
    en: "Pod affinity or anti-affinity can't be met. Relax it or add nodes.",
    zh: "Pod 亲和性或反亲和性无法满足。请放宽规则或增加节点。",
  },
  "schedule.spread": {
    en: "A topology spread constraint can't be met. Check maxSkew and each zone's capacity.",
    zh: "拓扑分布约束无法满足。请检查 maxSkew 和各可用区的容量。",
  },
  "schedule.cordoned": {
    en: "The nodes are cordoned. Uncordon them when maintenance is over.",
    zh: "节点已停止调度。维护结束后请执行 uncordon。",
  },
  "volume.claimMissing": {
    en: "The volume claim is missing. Create it, or fix claimName.",
    zh: "PVC 不存在。请创建它，或修正 claimName。",
  },
  "volume.claimUnbound": {
    en: "The claim has no volume. Check its StorageClass and provisioner.",
    zh: "PVC 没有绑定到卷。请检查 StorageClass 和制备器。",
  },
  "volume.zone": {
    en: "The pod can't run where its volume is. Make room in the volume's zone.",
    zh: "Pod 无法调度到卷所在的位置。请在该可用区准备可用节点。",
  },
  "volume.attachedElsewhere": {
    en: "Another node holds the volume. Find the pod that still uses it.",
    zh: "卷仍被另一个节点占用。请找出还在使用它的 Pod。",
  },
  "volume.mountFailed": {
    en: "The volume can't be attached or mounted. Check the storage and its driver.",
    zh: "卷挂接或挂载失败。请检查存储及其驱动。",
  },
  "node.memory": {
    en: "Evicted because the node was low on memory. Set requests that match real usage.",
    zh: "节点内存不足，Pod 被驱逐。请按实际用量设置请求量。",
  },
  "node.disk": {
    en: "Evicted because the node was low on disk. Check logs, images and emptyDir volumes.",
    zh: "节点磁盘不足，Pod 被驱逐。请检查日志、镜像和 emptyDir 卷。",
  },
  "node.pids": {
    en: "Evicted because the node was low on process IDs. Look for a process leak.",
    zh: "节点 PID 不足，Pod 被驱逐。请排查进程泄漏。",
  },
  "node.lost": {
    en: "The node isn't ready. Check the machine, its network and its kubelet.",
    zh: "节点未就绪。请检查机器、网络和 kubelet。",
  },
  "node.shutdown": {
    en: "The node shut down. Check that the pod was replaced, then delete it.",
    zh: "节点已关机。确认已有新 Pod 接替后，即可删除它。",
  },
  "node.full": {
    en: "The kubelet had no room for the pod. Check whether nodeName bypassed the scheduler.",
    zh: "节点资源不足，kubelet 拒绝了 Pod。请检查是否用 nodeName 绕过了调度器。",
  },
  "pod.deadline": {
    en: "The pod ran past activeDeadlineSeconds. Speed it up or allow more time.",
    zh: "运行时间超过了 activeDeadlineSeconds。请加快任务或放宽时限。",
  },
  "pod.diskLimit": {
    en: "The pod exceeded its own storage limit. Write less or raise the limit.",
    zh: "Pod 超出了自身的临时存储上限。请减少写入或调高上限。",
  },
  "pod.disrupted": {
    en: "The cluster is removing the pod, as in a drain or preemption. Check that it was replaced.",
    zh: "集群正因排空、抢占等原因移除 Pod。请确认已有新 Pod 接替。",
  },
  "pod.starting": {
    en: "The pod hasn't started yet, but there is no sign of trouble. If this persists, check events and init container logs.",
    zh: "尚未启动，暂无异常迹象。如果一直如此，请查看事件和 Init 容器日志。",
  },
  "pod.terminating": {
    en: "The pod is being deleted. If this persists, check its finalizers and its node.",
    zh: "Pod 正在删除。如果一直如此，请检查 finalizer 和所在节点。",
  },
  "network.setup": {
    en: "The pod's network can't be set up. Check the CNI plugin and its address pool.",
    zh: "Pod 网络配置失败。请检查 CNI 插件和地址池。",
  },
  "quota.exceeded": {
    en: "A quota blocks new pods. Free up resources or raise the quota.",
    zh: "配额不足，无法创建 Pod。请释放资源或提高配额。",
  },
  unknown: {
    en: "Something is wrong, but no rule explains it. Start from the evidence.",
    zh: "确有异常，但现有规则解释不了。请从证据入手排查。",
  },
  none: { en: "Nothing is wrong.", zh: "一切正常。" },
};
