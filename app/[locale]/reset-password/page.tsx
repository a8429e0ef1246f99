import * as account from "@/lib/i18n/messages/account";
import styles from "@/lib/ui/account/account.module.css";
import { Link } from "@/lib/ui/primitives/link";
import { Page } from "@/lib/ui/shell/page";
import { localizedMetadata, pageLocale, type LocaleProps } from "../page-locale";
import { ResetPassword } from "../_account/reset.client";
import { SharedComputerChoice } from "../_account/shared-computer-choice.client";

export const generateMetadata = localizedMetadata((locale) => ({
  title: account[locale].reset.title,
}));

export default async function ResetPasswordPage({ params }: LocaleProps) {
  const locale = await pageLocale(params);
  const text = account[locale].reset;
  return (
    <Page narrow className={styles.entry}>
      <h1>{text.title}</h1>
      <ResetPassword locale={locale}>
        <p className={styles.lead}>{text.effect}</p>
        <SharedComputerChoice locale={locale} />
      </ResetPassword>
      <p className={styles.other}>
        <Link href={`/${locale}/forgot-password`}>{text.another}</Link>
      </p>
    </Page>
  );
}
