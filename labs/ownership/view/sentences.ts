import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import { type Fields, fieldsOf, objectsOf } from "@/lib/ui/trace-viewer/read-json";

const en = {
  created: (object: string) => `${object} is created`,
  gone: (object: string) => `${object} is gone`,
  terminating: (object: string) => `${object} is now terminating`,
  owners: (object: string, names: readonly string[]) =>
    names.length === 0
      ? `${object} now has no owners`
      : `${object} is now owned by ${names.join(", ")}`,
  finalizers: (object: string, names: readonly string[]) =>
    `${object} now has ${names.length === 0 ? "no finalizers" : `the finalizers ${names.join(", ")}`}`,
  stop: ". ",
};

const zh: typeof en = {
  created: (object) => `${object} 被创建`,
  gone: (object) => `${object} 已不存在`,
  terminating: (object) => `${object} 进入终止状态`,
  owners: (object, names) =>
    names.length === 0 ? `${object} 不再有属主` : `${object} 现在的属主是 ${names.join("、")}`,
  finalizers: (object, names) =>
    `${object} ${names.length === 0 ? "不再有 finalizer" : `现在的 finalizer 是 ${names.join("、")}`}`,
  stop: "。",
};

const words = { en, zh };

/** What has changed among the objects on the API server. */
export function tellObjects(
  process: string,
  state: Json,
  before: Json | undefined,
  locale: Locale,
): string | undefined {
  if (process !== "apiserver" || before === undefined) return undefined;
  const now = objectsOf(fieldsOf(state).objects);
  const then = objectsOf(fieldsOf(before).objects);
  const uids = new Set([...then, ...now].map(({ uid }) => uid));

  const changes = [...uids].flatMap((uid) => {
    const object = now.find((each) => each.uid === uid);
    const earlier = then.find((each) => each.uid === uid);
    return tellChange(object, earlier, locale) ?? [];
  });
  return changes.join(words[locale].stop) || undefined;
}

function tellChange(
  object: Fields | undefined,
  earlier: Fields | undefined,
  locale: Locale,
): string | undefined {
  const say = words[locale];
  const address = String((object ?? earlier)?.address);
  if (!object) return say.gone(address);
  if (!earlier) return say.created(address);
  if (object.terminating !== earlier.terminating) return say.terminating(address);

  if (String(object.owners) !== String(earlier.owners))
    return say.owners(address, namesIn(object.owners));
  if (String(object.finalizers) !== String(earlier.finalizers))
    return say.finalizers(address, namesIn(object.finalizers));
  return undefined;
}

/** An owner is recorded with its uid, as in `shop (uid-1)`. */
function namesIn(list: Json | undefined): string[] {
  return Array.isArray(list) ? list.map((name) => String(name).replace(/ \(.*\)$/, "")) : [];
}
