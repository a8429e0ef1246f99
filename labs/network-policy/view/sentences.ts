import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import { type Fields, fieldsOf } from "@/lib/ui/trace-viewer/read-json";
import { words as pictureWords } from "./words";

const en = {
  adds: (node: string, entry: string) => `${node} adds “${entry}” to its firewall`,
  removes: (node: string, entry: string) => `${node} removes “${entry}” from its firewall`,
  stop: ". ",
};

const zh: typeof en = {
  adds: (node, entry) => `${node} 向防火墙添加“${entry}”`,
  removes: (node, entry) => `${node} 从防火墙删除“${entry}”`,
  stop: "。",
};

const words = { en, zh };

/** A change of a node's firewall, and the wrong verdict that it may lead to. */
export function tellFirewall(
  node: string,
  state: Json,
  before: Json | undefined,
  locale: Locale,
): string | undefined {
  const say = words[locale];
  const now = fieldsOf(state);
  const entries = entriesOf(now);
  const earlier = entriesOf(fieldsOf(before));
  const changes = [
    ...earlier.filter((entry) => !entries.includes(entry)).map((entry) => say.removes(node, entry)),
    ...entries.filter((entry) => !earlier.includes(entry)).map((entry) => say.adds(node, entry)),
  ];

  const { from, to, wasAllowed } = fieldsOf(now.mistake);
  if (typeof wasAllowed === "boolean") {
    const mistake = pictureWords[locale].mistake(String(from), String(to), wasAllowed);
    changes.push(mistake.slice(0, -1));
  }
  return changes.join(say.stop) || undefined;
}

function entriesOf({ isolated, rules }: Fields): string[] {
  return [isolated, rules].flatMap((list) => (Array.isArray(list) ? list.map(String) : []));
}
