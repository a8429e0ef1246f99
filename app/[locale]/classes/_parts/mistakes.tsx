import type { Locale } from "@/lib/i18n/locales";
import * as insights from "@/lib/i18n/messages/class-insights";

/** Lists the likely mistakes behind a failure, in the words of the lab's author. */
export function Mistakes({ locale, mistakes }: { locale: Locale; mistakes: readonly string[] }) {
  if (mistakes.length === 1) return <p>{mistakes[0]}</p>;
  return (
    <>
      <p>{insights[locale].help.oneOf}</p>
      <ul>
        {mistakes.map((mistake) => (
          <li key={mistake}>{mistake}</li>
        ))}
      </ul>
    </>
  );
}
