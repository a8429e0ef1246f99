import type { Json } from "@/lib/sim";
import styles from "@/lib/ui/figure/tiles.module.css";
import type { PictureProps } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf, objectsOf } from "@/lib/ui/trace-viewer/read-json";
import { words } from "./words";

const textsOf = (list: Json | undefined) => (Array.isArray(list) ? list.map(String) : []);

/** The routes as the API server has them, the proxy's table, and the latest responses. */
export function Picture({ moment: { states }, locale }: PictureProps) {
  const text = words[locale];
  const routes = objectsOf(fieldsOf(states.get("apiserver")).routes);
  const proxy = fieldsOf(states.get("proxy"));
  const rows = textsOf(proxy.rows);
  const responses = Object.entries(fieldsOf(proxy.responses));
  if (states.size === 0) return null;
  return (
    <div className={styles.rows}>
      {routes.length > 0 && (
        <>
          <strong>{text.routes}</strong>
          <ul>
            {routes.map(({ name, generation, parents }) => (
              <li key={String(name)}>
                <span>
                  <code translate="no">{String(name)}</code> · {text.generation(String(generation))}
                </span>
                {textsOf(parents).join("; ") || text.noStatus}
              </li>
            ))}
          </ul>
        </>
      )}
      <strong>{text.table}</strong>
      <ol>
        {rows.length === 0 && <li>{text.empty}</li>}
        {rows.map((row, i) => (
          <li key={`${i} ${row}`} data-tone={row.endsWith("500") ? "warn" : undefined}>
            <code translate="no">{row}</code>
          </li>
        ))}
      </ol>
      {responses.length > 0 && (
        <>
          <strong>{text.responses}</strong>
          <ul>
            {responses.map(([url, response]) => (
              <li key={url} data-tone={/^\d+$/.test(String(response)) ? "warn" : undefined}>
                <code translate="no">{`${url} → ${String(response)}`}</code>
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}
