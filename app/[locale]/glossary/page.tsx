import { getGlossary, getLanguages } from "@/lib/content";
import { languageTag } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import { Link } from "@/lib/ui/primitives/link";
import { Page } from "@/lib/ui/shell/page";
import { localizedMetadata, pageLocale, type LocaleProps } from "../page-locale";
import styles from "./glossary.module.css";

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
  return (
    <Page>
      <h1>{text.title}</h1>
      <p>{text.lead}</p>
      <dl className={styles.terms}>
        {entries
          .toSorted((a, b) => compare(a.term, b.term))
          .map(({ id, term, definition, explainedIn }) => {
            // A course of one's own inherits built-in terms that it may never use.
            if (!explainedIn) return null;
            const counterpart = otherEntries.find((each) => each.id === id)?.term ?? term;
            return (
              <div key={id} id={id}>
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
              </div>
            );
          })}
      </dl>
    </Page>
  );
}
