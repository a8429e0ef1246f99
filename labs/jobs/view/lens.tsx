import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import type { PictureProps, TraceLens } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf, objectsOf } from "@/lib/ui/trace-viewer/read-json";
import styles from "./jobs.module.css";
import { jobWords } from "./words";

const textOf = (value: Json | undefined): string =>
  (Array.isArray(value) ? value.join(", ") : String(value ?? "")) || "–";

/** A sentence for an event such as `removeFinalizer a`. */
function sentenceOf(state: Json | undefined, locale: Locale): string | undefined {
  const [verb = "", name = ""] = String(fieldsOf(state).event).split(" ");
  return jobWords[locale].events[verb]?.(name);
}

/** The stored status of the Job or CronJob, and the Job's pods. */
function Picture({ moment, before, locale }: PictureProps) {
  const stored = moment.states.get("apiserver");
  if (!stored) return null;
  const state = fieldsOf(stored);
  const earlier = fieldsOf(before?.states.get("apiserver") ?? stored);
  const words = jobWords[locale];
  const fields =
    "jobs" in state ? ["jobs", "active", "lastScheduleTime"] : ["succeeded", "failed", "uncounted"];
  return (
    <div className={styles.picture}>
      <p>{sentenceOf(stored, locale)}</p>
      <dl className={styles.status}>
        {fields.map((field) => (
          <div key={field} data-changed={textOf(state[field]) !== textOf(earlier[field])}>
            <dt>{field}</dt>
            <dd>{textOf(state[field])}</dd>
          </div>
        ))}
      </dl>
      <ul className={styles.pods}>
        {objectsOf(state.pods).map((pod) => (
          <li key={textOf(pod.name)} data-held={pod.finalizer === true}>
            <code translate="no">{textOf(pod.name)}</code>{" "}
            {[
              textOf(pod.phase),
              pod.deleted && words.deleted,
              pod.finalizer ? words.held : words.released,
              pod.listed && words.listed,
            ]
              .filter(Boolean)
              .join(" · ")}
          </li>
        ))}
      </ul>
    </div>
  );
}

const lens: TraceLens = {
  state: (_process, state, _before, locale) => sentenceOf(state, locale),
  translations: { zh: { controller: "控制器", event: "事件", uncounted: "待计数" } },
  Picture,
  inlinePicture: true,
  pictureAtEnd: true,
};
export default lens;
