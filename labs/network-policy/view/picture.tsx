import type { Json } from "@/lib/sim";
import styles from "@/lib/ui/figure/tiles.module.css";
import type { PictureProps } from "@/lib/ui/trace-viewer/lens";
import { fieldsOf, objectOf, objectsOf } from "@/lib/ui/trace-viewer/read-json";
import { words } from "./words";

const linesOf = (value: Json | undefined): string[] =>
  Array.isArray(value) ? [...new Set(value.map(String))] : [];

interface FirewallProps extends Pick<PictureProps, "locale"> {
  readonly node: string;
  readonly state: Json | undefined;
}

function Firewall({ node, state, locale }: FirewallProps) {
  const text = words[locale];
  const fields = fieldsOf(state);
  const rules = linesOf(fields.rules);
  const isolated = linesOf(fields.isolated);
  const mistake = objectOf(fields.mistake);
  return (
    <>
      <strong>{text.firewall(node)}</strong>
      {rules.length + isolated.length === 0 && <small>{text.empty}</small>}
      <ul>
        {rules.map((rule) => (
          <li key={rule} data-tone="ok">
            {text.allow} <code translate="no">{rule}</code>
          </li>
        ))}
        {isolated.map((entry) => (
          <li key={entry}>
            {text.drop} <code translate="no">{entry}</code>
          </li>
        ))}
      </ul>
      {mistake && (
        <p>{text.mistake(String(mistake.from), String(mistake.to), mistake.wasAllowed === true)}</p>
      )}
    </>
  );
}

/** The pods with their labels, and each node's entries, which have only addresses. */
export function Picture({ moment: { states }, locale }: PictureProps) {
  const text = words[locale];
  const pods = objectsOf(fieldsOf(states.get("apiserver")).pods);
  const isShared = (address: Json | undefined) =>
    pods.filter((pod) => pod.address === address).length > 1;
  if (pods.length === 0) return null;
  return (
    <div className={styles.long}>
      <strong>{text.pods}</strong>
      <ul>
        {pods.map(({ name, labels, address, status }) => (
          <li key={String(name)} data-tone={isShared(address) ? "warn" : undefined}>
            <code translate="no">{String(name)}</code>
            <span>{String(labels)}</span>
            <span>{String(address)}</span>
            {status !== "Running" && <span>{String(status)}</span>}
          </li>
        ))}
      </ul>
      {pods.some(({ address }) => isShared(address)) && <small>{text.shared}</small>}
      {["n1", "n2"].map((node) => (
        <Firewall key={node} node={node} state={states.get(node)} locale={locale} />
      ))}
    </div>
  );
}
