"use client";

import { useId, useState } from "react";
import type { Locale } from "@/lib/i18n/locales";
import account from "@/lib/ui/account/account.module.css";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import { Input } from "../_parts/fields.client";
import { send } from "../_parts/forms.client";

interface CopyFieldProps {
  label: string;
  hint?: string;
  value: string;
  rows?: number;
}

/** A value to paste elsewhere. Focusing the field selects all of it. */
export function CopyField({ rows, ...field }: CopyFieldProps) {
  return (
    <Input
      {...field}
      name={useId()}
      render={rows ? <textarea rows={rows} /> : undefined}
      readOnly
      translate="no"
      onFocus={(event) => event.currentTarget.select()}
    />
  );
}

interface RegistrationLinkProps {
  locale: Locale;
  submit: string;
  label: string;
  hint: string;
}

export function RegistrationLink({ locale, submit, label, hint }: RegistrationLinkProps) {
  const hydrated = useHydrated();
  const [state, setState] = useState<{ busy?: true; url?: string; error?: string }>({});

  async function create() {
    setState({ busy: true });
    const { value, error } = await send<{ url: string }>(locale, "/api/lti/registration-link", {});
    setState({ url: value?.url, error });
  }

  return (
    <div className={account.form}>
      <div className={account.actions}>
        <Button kind="primary" busy={state.busy} disabled={!hydrated} onClick={() => void create()}>
          {submit}
        </Button>
      </div>
      {state.error && (
        <Notice tone="fail" role="alert">
          {state.error}
        </Notice>
      )}
      <div role="status">
        {state.url && <CopyField label={label} hint={hint} value={state.url} />}
      </div>
    </div>
  );
}
