import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import type { AnyFrame } from "@/labs/world/http/frames";
import type { PictureProps, TraceLens } from "@/lib/ui/trace-viewer/lens";
import styles from "./lens.module.css";

/** Labels the control plane's messages, and compares the pods in etcd with those that each component knows of. */
const lens: TraceLens = { message: labelMessage, Picture: Beliefs };
export default lens;

const words: Readonly<
  Record<
    Locale,
    {
      readonly title: string;
      readonly etcd: string;
      readonly manager: string;
      readonly scheduler: string;
      readonly nodes: string;
      readonly pods: (count: number) => string;
      readonly down: string;
      readonly differs: string;
      readonly agrees: string;
    }
  >
> = {
  en: {
    title: "Pods, as each component sees them",
    etcd: "etcd holds",
    manager: "the controllers see",
    scheduler: "the scheduler has placed",
    nodes: "the nodes run",
    pods: (count) => (count === 1 ? "1 pod" : `${count} pods`),
    down: "down",
    differs: "differs from etcd",
    agrees: "as in etcd",
  },
  zh: {
    title: "各组件眼中的 Pod",
    etcd: "etcd 中存有",
    manager: "控制器认为有",
    scheduler: "调度器已安排",
    nodes: "节点在运行",
    pods: (count) => `${count} 个 Pod`,
    down: "已停机",
    differs: "与 etcd 不符",
    agrees: "与 etcd 一致",
  },
};

/** Returns an arrow's label: a request's method and path, a response's status, or a watch event's type. */
function labelMessage(message: Json): string {
  const { http = "", status, text, request } = message as unknown as Partial<AnyFrame>;
  // The label leaves out the API's prefix and the default namespace, which are the same in every request.
  if (request !== undefined) {
    return `${request.method} ${request.url.replace(/^\/apis?\/(apps\/)?v1\/|namespaces\/default\//g, "").replace(/^\/v3\//, "")}`.slice(
      0,
      48,
    );
  }
  if (status !== undefined) return String(status);
  return text === undefined ? http : (/"type":"([A-Z]+)"/.exec(text)?.[1] ?? "…");
}

function readNumber(state: Json | undefined, field: string): number | undefined {
  const value = (state as Readonly<Record<string, unknown>> | undefined)?.[field];
  return typeof value === "number" ? value : undefined;
}

function Beliefs({ moment, before, locale }: PictureProps) {
  const text = words[locale];
  const rowsAt = (at: typeof moment) => [
    { name: text.etcd, process: "etcd", count: readNumber(at.states.get("etcd"), "pods") },
    {
      name: text.manager,
      process: "controller-manager",
      count: readNumber(at.states.get("controller-manager"), "pods"),
    },
    {
      name: text.scheduler,
      process: "scheduler",
      count: readNumber(at.states.get("scheduler"), "placed"),
    },
    {
      name: text.nodes,
      process: "",
      count: [...at.states].reduce(
        (sum, [, state]) => sum + (readNumber(state, "running") ?? 0),
        0,
      ),
    },
  ];

  const earlierRows = before === undefined ? [] : rowsAt(before);
  const [etcdRow] = rowsAt(moment);

  return (
    <section className={styles.beliefs} aria-label={text.title}>
      <h4>{text.title}</h4>
      <dl>
        {rowsAt(moment).map(({ name, process, count = 0 }, i) => (
          <div
            key={name}
            className={styles.part}
            data-kind={process === "etcd" ? "store" : "process"}
            data-changed={before !== undefined && earlierRows[i]?.count !== count}
            data-differs={count !== etcdRow?.count}
          >
            <dt>{name}</dt>
            <dd>
              {moment.down.has(process) ? text.down : text.pods(count)}
              <span className={styles.pods} aria-hidden>
                {Array.from({ length: count }, (_, pod) => (
                  <span key={pod} />
                ))}
              </span>
              {i > 0 && !moment.down.has(process) && (
                <small>{count === etcdRow?.count ? text.agrees : text.differs}</small>
              )}
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
