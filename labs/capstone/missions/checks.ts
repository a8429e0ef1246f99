import type { Pod } from "@reconcile/api";
import { isActive, isReady } from "@/labs/world/controllers/pod-state";
import type { Check, Evidence } from "./mission";

export const check = (en: string, zh: string, holds: Check["holds"]): Check => ({
  text: { en, zh },
  holds,
});

export const pods = ({ live }: Evidence) =>
  live.stored
    .list<Pod>("pods/default")
    .filter((pod) => pod.metadata?.labels?.app === "guestbook" && isActive(pod));

/** A pod on a dead node is still listed as ready for a while, so the node is checked too. */
export const readyPods = (evidence: Evidence) =>
  pods(evidence).filter(
    (pod) => isReady(pod) && !evidence.live.faults.has("power-off", pod.spec?.nodeName ?? ""),
  );

export const imageOf = ({ spec }: Pod) => spec?.containers[0]?.image;

/** Exactly `count` pods exist, and all are ready. */
export const runs = (evidence: Evidence, count: number, image?: string) =>
  pods(evidence).length === count &&
  readyPods(evidence).filter((pod) => !image || imageOf(pod) === image).length === count;

export const isServing = check(
  "Visitors get ten answers in a row",
  "访客的请求连续十次得到响应",
  ({ served }) => served >= 10,
);
export const staysUp = check(
  "The guestbook is never down for five seconds",
  "留言板不能连续五秒无法访问",
  ({ failed }) => failed < 5,
);
export const losesNothing = check(
  "No acknowledged write is lost",
  "已确认的写入不能丢失",
  ({ lostWrites }) => lostWrites === 0,
);

export const apply = "kubectl apply -f guestbook.yaml";
export const expose = "kubectl expose deployment guestbook --port=80 --target-port=8080";
export const deployed = [apply, expose, "sleep 10"];
export const rolledOut = "kubectl rollout status deployment/guestbook --timeout=2m";
export const setImage = (tag: string) =>
  `kubectl set image deployment/guestbook guestbook=guestbook:${tag}`;
export const scaleTo = (replicas: number) =>
  `kubectl scale deployment guestbook --replicas=${replicas}`;
export const setCpu = (cpu: string) =>
  `kubectl set resources deployment guestbook --requests=cpu=${cpu}`;
export const setProbePort = (port: number) =>
  `kubectl patch deployment guestbook --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/port","value":${port}}]'`;
