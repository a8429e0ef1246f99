import type { ReactNode } from "react";
import { studentPackageName } from "@/lib/config/student-package";
import { getCourse, labIdsOf } from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";
import * as terminal from "@/lib/i18n/messages/terminal";
import { SettingsSection } from "@/lib/ui/account/settings-section";
import { buttonClass } from "@/lib/ui/primitives/button-class";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import styles from "./own-editor.module.css";
import { LoginCommand, TerminalToken } from "./terminal.client";

interface Props {
  readonly locale: Locale;
  readonly isSignedIn: boolean;
  /** The lab that the student came from, as the URL names it. */
  readonly from: unknown;
}

/** The steps from the site to a lab in the student's own editor. */
export async function OwnEditor({ locale, isSignedIn, from }: Props): Promise<ReactNode> {
  const text = terminal[locale].settings;
  const labs = [...labIdsOf(await getCourse(locale))];
  const lab = labs.find((id) => id === from) ?? labs[0];
  if (!lab) return null;
  const back = encodeURIComponent(`/${locale}/settings?lab=${lab}#terminal`);
  const start = [`npm run get ${lab}`, `cd ${lab}`, "npm test -- --watch"];
  return (
    <SettingsSection id="terminal" title={text.title}>
      <p>{text.lead}</p>
      <ol className={styles.steps}>
        <li>
          <p>{text.install}</p>
          <a href={`/${studentPackageName}`} download className={buttonClass()}>
            {text.download}
          </a>
          <pre translate="no">npm install ./{studentPackageName}</pre>
          <p>{text.unpacked}</p>
        </li>
        {isSignedIn ? (
          <li>
            <p>{text.connect}</p>
            <TerminalToken locale={locale} text={text} />
          </li>
        ) : (
          <li>
            <p>{text.connectAsGuest}</p>
            <LoginCommand />
          </li>
        )}
        <li>
          <p>{isSignedIn ? text.get : text.getAsGuest}</p>
          <pre translate="no">{start.join("\n")}</pre>
        </li>
        {isSignedIn ? (
          <li>
            <p>{text.submit}</p>
            <pre translate="no">npm run submit</pre>
          </li>
        ) : (
          <li>
            <p>{text.needsAccount}</p>
            <LinkButton href={`/${locale}/sign-in?next=${back}`}>{text.signIn}</LinkButton>
          </li>
        )}
      </ol>
    </SettingsSection>
  );
}
