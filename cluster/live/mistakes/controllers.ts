import { apply, deployed, setImage } from "./guestbook";
import type { Mistakes } from "./mistake";

export const controllers: Mistakes = {
  "reconcile-loop": {
    mutant: "never-deletes",
    text: {
      en: "The loop creates missing pods, but never deletes extra ones. A Deployment that is scaled down keeps all of its pods.",
      zh: "控制循环只补缺少的 Pod，从不删除多余的。Deployment 缩容之后，Pod 一个也没少。",
    },
    demo: [
      apply,
      "sleep 5",
      "kubectl scale deployment guestbook --replicas=1",
      "sleep 5",
      "kubectl get replicasets",
    ],
    symptom: / 1 +3 /,
  },
  ownership: {
    mutant: "orphans-keep-references",
    text: {
      en: "The `orphan` finalizer is removed, but the dependents still name their owner. `--cascade=orphan` deletes the pods that it was meant to keep.",
      zh: "`orphan` finalizer 移除了，依赖对象却还指向原来的属主。`--cascade=orphan` 本该保留的 Pod 全被删掉了。",
    },
    demo: [
      apply,
      "sleep 5",
      "kubectl delete deployment guestbook --cascade=orphan",
      "sleep 8",
      "kubectl get replicasets,pods",
    ],
    symptom: /No resources found/,
  },
  "rolling-update": {
    mutant: "trusts-size",
    text: {
      en: "Pods that are still starting count as available. A broken release replaces every working pod, and the site goes down.",
      zh: "还在启动的 Pod 也被算作可用。有问题的版本会替换掉所有正常的 Pod，服务随之中断。",
    },
    demo: [...deployed, setImage("2.0"), "sleep 10", "kubectl get pods", "curl guestbook"],
    symptom: /Connection refused/,
  },
  statefulsets: {
    mutant: "silence-means-dead",
    text: {
      en: "A terminating pod is force-deleted as soon as its node stops answering. The node is only cut off, so `crictl ps` shows ledger-0 running on two nodes.",
      zh: "节点一失联，上面正在终止的 Pod 就被强制删除。可节点只是断了网，于是 `crictl ps` 显示 ledger-0 同时运行在两个节点上。",
    },
    demo: [
      "kubectl apply -f ledger.yaml",
      "sleep 10",
      "fault cut $(kubectl get pod ledger-0 -o jsonpath={.spec.nodeName})",
      "sleep 90",
      "kubectl get pods",
      "crictl ps",
    ],
    symptom: /^n\d +ledger [^]*^n\d +ledger /m,
  },
  hpa: {
    mutant: "remembers-results",
    text: {
      en: "The stabilization window records its own results, so a peak never expires. The load is gone, but the Deployment doesn't shrink.",
      zh: "稳定窗口记下的是自己的结果，峰值永远不会过期。负载已经没了，Deployment 却不缩容。",
    },
    demo: [
      apply,
      "kubectl annotate deployment guestbook load.reconcile/cpu=0",
      "sleep 20",
      "kubectl apply -f hpa.yaml",
      "sleep 35",
      "kubectl get deployments",
    ],
    symptom: / 3\/3/,
  },
  jobs: {
    mutant: "forgets-deleted-pods",
    text: {
      en: "A pod that is being deleted is never counted, so its finalizer is never removed. The pod can't go away, and the Job reports no failure.",
      zh: "正在删除的 Pod 永远不会被计数，它的 finalizer 也就没人移除。Pod 删不掉，Job 也不报告这次失败。",
    },
    demo: [
      "kubectl create job report --image=busybox -- sleep 10",
      "sleep 3",
      "kubectl delete pods -l job-name=report --wait=false",
      "sleep 40",
      "kubectl get job report -o jsonpath='succeeded={.status.succeeded} failed={.status.failed}'",
    ],
    symptom: /failed=(?![\d{])/,
  },
  workqueue: {
    mutant: "never-processed",
    text: {
      en: "`done` doesn't release the key, just as if a worker forgot to call it. Each object is reconciled once and never again, so scaling has no effect.",
      zh: "`done` 没有释放 key，效果和 worker 忘记调用它一样。每个对象只会被调和一次，之后扩容毫无反应。",
    },
    demo: [
      apply,
      "sleep 2",
      "kubectl scale deployment guestbook --replicas=5",
      "sleep 8",
      "kubectl get pods,deployments",
    ],
    symptom: / 0\/5/,
  },
};
