import type { Showcase } from "../showcase";

/** The ReplicaSet controller fails until a quota is deleted, and gets no event about that. */
const failingReconcile = [
  "kubectl create quota none --hard=pods=0",
  "sleep 2",
  "kubectl apply -f guestbook.yaml",
  "sleep 4",
  "kubectl get deployments",
  "kubectl delete quota none",
  "sleep 15",
  "kubectl get deployments",
];

export const workqueue: Showcase = {
  role: {
    en: "The cluster's controllers, such as those for Deployments and ReplicaSets, get their work from your queue. It merges repeated events, gives a key to one worker at a time, and delays the retries.",
    zh: "Deployment、ReplicaSet 等控制器都从你的队列里领取任务。它合并重复的事件，保证一个 key 同时只交给一个 worker，并让失败的任务延迟重试。",
  },
  demonstrations: [
    {
      file: "queue.ts",
      commands: [
        "kubectl apply -f guestbook.yaml",
        "sleep 2",
        "kubectl scale deployment guestbook --replicas=5",
        "sleep 8",
        "kubectl get deployments",
      ],
      outcome: {
        en: "The Deployment reaches 5/5. Many events on the way are about the same object, and your queue merges them into one item for a worker.",
        zh: "Deployment 达到了 5/5。这期间很多事件针对的是同一个对象，你的队列把它们合并成一个任务，再交给 worker。",
      },
    },
    {
      file: "delaying.ts",
      commands: [
        "kubectl apply -f guestbook.yaml",
        'kubectl patch deployment guestbook -p \'{"spec":{"minReadySeconds":20}}\'',
        "sleep 10",
        "kubectl get deployments",
        "sleep 20",
        "kubectl get deployments",
      ],
      outcome: {
        en: "The pods count as available only after 20 seconds of being ready, and no event marks that moment. Your delayed add wakes the controller, and AVAILABLE goes from 0 to 3.",
        zh: "Pod 要就绪满 20 秒才算可用，而那一刻不会有任何事件。是你的延迟入队唤醒了控制器，AVAILABLE 才从 0 变成 3。",
      },
    },
    {
      file: "rate_limiting.ts",
      commands: failingReconcile,
      outcome: {
        en: "A quota refuses every pod, so the ReplicaSet's reconcile fails. No event tells the controller that the quota is deleted. Your queue's retry creates the pods, and READY goes from 0/3 to 3/3.",
        zh: "配额拒绝了所有 Pod，ReplicaSet 的调和因此失败。配额被删除时，控制器收不到任何事件。是你的队列安排的重试创建了这些 Pod，READY 才从 0/3 变成 3/3。",
      },
    },
    {
      file: "rate_limiters.ts",
      commands: failingReconcile,
      outcome: {
        en: "A quota refuses every pod, so the ReplicaSet's reconcile keeps failing. Your limiter doubles the wait each time, from 5 ms to several seconds. After the quota is deleted, the next retry reaches 3/3.",
        zh: "配额拒绝了所有 Pod，ReplicaSet 的调和一再失败。你的限速器每次都把等待时间加倍，从 5 毫秒涨到好几秒。配额删除之后，下一次重试就达到了 3/3。",
      },
    },
  ],
};
