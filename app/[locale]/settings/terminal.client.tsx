"use client";

import { type ReactNode, useState } from "react";
import { copyText } from "@/lib/browser/copy-text";
import type { Locale } from "@/lib/i18n/locales";
import type * as terminal from "@/lib/i18n/messages/terminal";
import { AccountForm } from "@/lib/ui/account/account-form";
import styles from "@/lib/ui/account/account.module.css";
import { Button } from "@/lib/ui/primitives/button";
import { Field, TextInput } from "@/lib/ui/primitives/field";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import { send } from "../_account/api.client";

/** Only the browser knows the URL under which it has reached the site. */
export function LoginCommand(): ReactNode {
  const site = useHydrated() ? location.origin : "";

  return <pre translate="no">node node_modules/reconcile login {site}</pre>;
}

export function TerminalToken({
  locale,
  text,
}: {
  locale: Locale;
  text: typeof terminal.en.settings;
}) {
  const [token, setToken] = useState("");
  const [copied, setCopied] = useState("");
  return (
    <div className={styles.form}>
      <AccountForm
        locale={locale}
        kind="secondary"
        submitLabel={text.create}
        submit={() =>
          send("POST", "/api/account/token", {}, (body) =>
            setToken((body as { token: string }).token),
          )
        }
      >
        {() => null}
      </AccountForm>
      {token && (
        <>
          <div role="status">
            {text.run}
            <LoginCommand />
          </div>
          <Field name="terminal-token" label={text.token} hint={text.hint}>
            <TextInput readOnly value={token} onFocus={(event) => event.currentTarget.select()} />
          </Field>
          <div>
            <Button onClick={async () => setCopied((await copyText(token)) ? token : "")}>
              {copied === token ? text.copied : text.copy}
            </Button>
          </div>
        </>
      )}
    </div>
  );
}
