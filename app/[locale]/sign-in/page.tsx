import { redirect } from "next/navigation";
import { externalProviders, getViewer } from "@/lib/auth";
import { fill } from "@/lib/i18n/fill";
import { messages } from "@/lib/i18n/messages";
import * as errors from "@/lib/i18n/messages/errors";
import styles from "@/lib/ui/account/account.module.css";
import { Link } from "@/lib/ui/primitives/link";
import { Notice } from "@/lib/ui/primitives/notice";
import { Page } from "@/lib/ui/shell/page";
import { localizedMetadata, pageLocale, type LocaleProps } from "../page-locale";
import { LmsNotice } from "../_account/lms-notice";
import { nextPage } from "../_account/next-page";
import { NoSession } from "../_account/no-session.client";
import { ProviderButtons } from "../_account/provider-buttons.client";
import { SharedComputerChoice } from "../_account/shared-computer-choice.client";
import { SignIn } from "./sign-in.client";

interface Props extends LocaleProps {
  searchParams: Promise<Record<string, string | string[] | undefined>>;
}

/**
 * next-auth's `callbackUrl` is an absolute URL. Only its path and query are used, so the redirect
 * stays on this site.
 */
function pathOf(address: string | string[] | undefined): string | undefined {
  if (typeof address !== "string" || !URL.canParse(address)) return undefined;
  const { pathname, search } = new URL(address);
  return pathname + search;
}

export const generateMetadata = localizedMetadata((locale) => ({
  title: messages[locale].account.signIn.title,
}));

export default async function SignInPage({ params, searchParams }: Props) {
  const locale = await pageLocale(params);
  const query = await searchParams;
  const next = nextPage(query.next ?? pathOf(query.callbackUrl), locale);
  if (await getViewer()) redirect(next);
  const text = messages[locale].account.signIn;
  const providers = externalProviders();
  const { error } = query;
  const words: Readonly<Record<string, string>> = errors[locale];
  return (
    <Page narrow className={styles.entry}>
      <NoSession />
      <h1>{text.title}</h1>
      <p className={styles.lead}>{text.lead}</p>
      {query.deleted && (
        <Notice tone="ok" role="status" className={styles.problem}>
          {text.deleted}
        </Notice>
      )}
      {typeof error === "string" && (
        <Notice tone="fail" className={styles.problem}>
          {words[error] ?? words["provider-failed"]}
        </Notice>
      )}
      {/* A link in the LMS has just asked this visitor to sign in here. */}
      {query.from !== "lms" && <LmsNotice locale={locale} />}
      <SharedComputerChoice locale={locale} />
      {providers.length > 0 && (
        <>
          <ProviderButtons
            locale={locale}
            providers={providers.map(({ id, name }) => ({
              id,
              label: fill(text.with, { provider: name }),
            }))}
            next={next}
          />
          <p className={styles.or}>{text.or}</p>
        </>
      )}
      <SignIn locale={locale} next={next} />
      <p className={styles.other}>
        <Link href={`/${locale}/forgot-password`}>{messages[locale].account.reset.forgot}</Link>
      </p>
      <p className={styles.other}>
        {text.noAccount}{" "}
        <Link href={`/${locale}/sign-up?next=${encodeURIComponent(next)}`}>{text.toSignUp}</Link>
      </p>
    </Page>
  );
}
