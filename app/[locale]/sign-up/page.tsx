import { redirect } from "next/navigation";
import { externalProviders, getViewer } from "@/lib/auth";
import { environment } from "@/lib/config";
import { courseHas, getCourse } from "@/lib/content";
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
import { SignUp } from "./sign-up.client";

interface Props extends LocaleProps {
  searchParams: Promise<{ next?: string | string[] }>;
}

export const generateMetadata = localizedMetadata((locale) => ({
  title: messages[locale].account.signUp.title,
}));

export default async function SignUpPage({ params, searchParams }: Props) {
  const locale = await pageLocale(params);
  const next = nextPage((await searchParams).next, locale);
  if (await getViewer()) redirect(next);
  const { signUp: text, signIn } = messages[locale].account;
  const has = courseHas(await getCourse(locale));
  const providers = externalProviders();
  const { REQUIRE_SIGN_IN, REGISTRATION, REGISTRATION_DOMAINS: domains } = environment();
  const restriction =
    REGISTRATION === "closed"
      ? errors[locale]["registration-closed"]
      : domains && fill(messages[locale].account.domains, { domains: domains.join(", ") });
  return (
    <Page narrow className={styles.entry}>
      <NoSession />
      <h1>{text.title}</h1>
      {REQUIRE_SIGN_IN === "0" && (
        <p className={styles.lead}>{has.labs ? text.lead : text.leadWithoutLabs}</p>
      )}
      {restriction && (
        <Notice tone="info" className={styles.problem}>
          {restriction}
        </Notice>
      )}
      <LmsNotice locale={locale} />
      <SharedComputerChoice locale={locale} />
      {providers.length > 0 && (
        <>
          <ProviderButtons
            locale={locale}
            providers={providers.map(({ id, name }) => ({
              id,
              label: fill(signIn.with, { provider: name }),
            }))}
            next={next}
          />
          <p className={styles.or}>{signIn.or}</p>
        </>
      )}
      <SignUp locale={locale} next={next} />
      <p className={styles.other}>
        {text.haveAccount}{" "}
        <Link href={`/${locale}/sign-in?next=${encodeURIComponent(next)}`}>{text.toSignIn}</Link>
      </p>
    </Page>
  );
}
