import { getGlossary, getLanguages } from "@/lib/content";
import { languageTag } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import { Link } from "@/lib/ui/primitives/link";
import { Page } from "@/lib/ui/shell/page";
import { localizedMetadata, pageLocale, type LocaleProps } from "../page-locale";
import { type ListedTerm, TermList } from "./term-list.client";

export const generateMetadata = localizedMetadata((locale) => {
  const { title, lead } = messages[locale].site.glossary;
  return { title, description: lead };
});

export default async function GlossaryPage({ params }: LocaleProps) {
  const locale = await pageLocale(params);
  const text = messages[locale].site.glossary;
  const otherLocale = (await getLanguages()).find((each) => each !== locale) ?? locale;
  const [entries, otherEntries] = await Promise.all([
    getGlossary(locale),
    getGlossary(otherLocale),
  ]);
  const { compare } = new Intl.Collator(languageTag[locale]);
  const terms = entries
    .toSorted((a, b) => compare(a.term, b.term))
    .flatMap(({ id, term, definition, explainedIn }): ListedTerm[] => {
      // A course of one's own inherits built-in terms that it may never use.
      if (!explainedIn) return [];
      const counterpart = otherEntries.find((each) => each.id === id)?.term ?? term;
      const content = (
        <>
          <dt>
            {term}{" "}
            {counterpart.toLowerCase() !== term.toLowerCase() && (
              <small lang={languageTag[otherLocale]}>{counterpart}</small>
            )}
          </dt>
          <dd>
            {definition}{" "}
            <small>
              {text.explainedIn}
              <Link href={explainedIn.path}>{explainedIn.title}</Link>
            </small>
          </dd>
        </>
      );
      return [{ id, names: [term, counterpart], definition, content }];
    });

  return (
    <Page>
      <h1>{text.title}</h1>
      <p>{text.lead}</p>
      <TermList terms={terms} words={{ filter: text.filter, count: text.count }} />
    </Page>
  );
}
