import type { ReactNode } from "react";
import { type Rejection, rejectionFragment } from "@/lib/contract/partial-solution";
import type { Locale } from "@/lib/i18n/locales";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Link } from "@/lib/ui/primitives/link";
import { consoleWords } from "./words";

interface Props {
  readonly lab: string;
  readonly rejection: Rejection;
  readonly locale: Locale;
}

/** Names the test that keeps a student's finished files out of the cluster, and links to its failure. */
export function RejectionNote({ lab, rejection: { files, test }, locale }: Props): ReactNode {
  const words = consoleWords[locale].part;
  const names = new Intl.ListFormat(locale).format(files.map((file) => `\`${file}\``));
  return (
    <>
      {inlineMarkup(words.rejected(names, test.title[locale]))}{" "}
      <Link href={`/${locale}/labs/${lab}${rejectionFragment}`}>{words.openFailure}</Link>
    </>
  );
}
