import type { Json } from "@/lib/sim";
import type { PictureProps } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf, objectsOf, type Fields } from "@/lib/ui/trace-viewer/read-json";
import styles from "./picture.module.css";
import { ownershipWords } from "./words";

const listed = (value: Json | undefined): string => (Array.isArray(value) ? value.join(", ") : "");

/** The server's objects beside the controller's cache, with each difference marked. */
export function Picture({ moment, locale }: PictureProps) {
  const words = ownershipWords[locale];
  const objectsIn = (process: string) => objectsOf(fieldsOf(moment.states.get(process)).objects);
  if (!moment.states.has("apiserver")) return null;

  const stored = objectsIn("apiserver");
  const cached = objectsIn("controller");
  const twin = (objects: Fields[], { uid }: Fields) => objects.find((one) => one.uid === uid);

  const sides = [
    {
      title: words.server,
      objects: stored,
      lagOf: (object: Fields) => (twin(cached, object) ? "" : words.unseen),
    },
    {
      title: words.cache,
      objects: cached,
      lagOf(object: Fields) {
        const live = twin(stored, object);
        if (!live) return words.gone;
        return live.version === object.version ? "" : words.outdated;
      },
    },
  ];

  return (
    <div className={styles.sides}>
      {sides.map(({ title, objects, lagOf }) => (
        <div key={title} className={styles.side}>
          <strong>{title}</strong>
          {objects.length === 0 && <span>{words.empty}</span>}
          {objects.map((object) => (
            <div key={String(object.uid)} className={styles.object} data-lags={!!lagOf(object)}>
              <span className={styles.name}>
                {String(object.address)} ({String(object.uid)})
              </span>
              {listed(object.owners) && (
                <span>
                  {words.ownedBy} {listed(object.owners)}
                </span>
              )}
              {object.terminating === true && (
                <span>
                  {words.terminating} [{listed(object.finalizers)}]
                </span>
              )}
              {lagOf(object) && <strong>{lagOf(object)}</strong>}
            </div>
          ))}
        </div>
      ))}
    </div>
  );
}
