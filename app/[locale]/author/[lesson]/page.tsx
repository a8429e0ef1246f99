import { notFound } from "next/navigation";
import { getProof } from "@/lib/content";
import type { Passage } from "@/lib/content/assemble/proofread";
import { fill } from "@/lib/i18n/fill";
import { isLocale, languageTag, type Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { Page } from "@/lib/ui/shell/page";
import { ContentProblems } from "../../_content/content-problems";
import { MdxText } from "../../_content/mdx-text";
import styles from "./proof.module.css";

/** Under `npm run dev` only: the course's languages side by side, with the check's findings at their paragraphs. */
export default async function ProofPage({
  params,
}: {
  params: Promise<{ locale: string; lesson: string }>;
}) {
  const { locale, lesson } = await params;
  const proof = await getProof(lesson);
  if (!isLocale(locale) || !proof) notFound();
  const text = messages[locale].lesson.proof;
  return (
    <Page>
      <h1>{proof.languages.length > 1 ? text.title : text.oneLanguage}</h1>
      <p className={styles.links}>
        <LinkButton href={`/${locale}/learn/${lesson}`}>{text.lesson}</LinkButton>
        {proof.labs.map((lab) => (
          <LinkButton key={lab} href={`/${locale}/labs/${lab}`}>
            {fill(text.lab, { lab })}
          </LinkButton>
        ))}
      </p>
      <ContentProblems locale={locale} issues={proof.issues} />
      {proof.texts.map(({ folder, sections }) => (
        <section key={folder}>
          <h2 className={styles.folder} translate="no">
            {folder}
          </h2>
          {Array.from({ length: Math.max(sections.en.length, sections.zh.length) }, (_, index) => (
            <div key={index} className={styles.pair}>
              {proof.languages.map((language) => (
                <div key={language} lang={languageTag[language]}>
                  {sections[language][index]?.map((passage) => (
                    <PassageView key={passage.line} passage={passage} locale={language} />
                  ))}
                </div>
              ))}
            </div>
          ))}
        </section>
      ))}
    </Page>
  );
}

function PassageView({ passage: { text, issues }, locale }: { passage: Passage; locale: Locale }) {
  return (
    <div className={issues.length > 0 ? styles.flagged : undefined}>
      {typeof text === "string" ? (
        text && (
          <pre translate="no" className={styles.source}>
            {text}
          </pre>
        )
      ) : (
        <MdxText text={text} locale={locale} />
      )}
      <ContentProblems locale={locale} issues={issues} />
    </div>
  );
}
