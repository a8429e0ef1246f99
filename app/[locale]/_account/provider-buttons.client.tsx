"use client";

import { useEffect, useState } from "react";
import { onPageRestored } from "@/lib/browser/page-restored";
import type { Locale } from "@/lib/i18n/locales";
import styles from "@/lib/ui/account/account.module.css";
import type { FormState, FormResult } from "@/lib/ui/account/use-form";
import { describeRefusal } from "@/lib/ui/account/messages";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { signInWith } from "./sign-in.client";

interface Props {
  locale: Locale;
  providers: readonly { id: string; label: string }[];
  /** The page to return to after signing in. */
  next: string;
  /** Runs before the sign-in, for example to link the provider to the current account. */
  before?: () => Promise<FormResult>;
}

export function ProviderButtons({ locale, providers, next, before }: Props) {
  const [state, setState] = useState<FormState & { id?: string }>({ kind: "idle" });
  useEffect(() => onPageRestored(() => setState({ kind: "idle" })), []);
  const startSignIn = async (id: string) => {
    setState({ kind: "busy", id });
    const prepared = (await before?.()) ?? { ok: true };
    const outcome = prepared.ok ? await signInWith(id, next) : prepared;
    // Otherwise the button stays busy until the provider's page is there.
    if (!outcome.ok) setState({ kind: "refused", problem: outcome.problem });
  };
  const problem = describeRefusal(state, locale);
  return (
    <div className={styles.providers}>
      {problem && (
        <Notice tone="fail" role="alert">
          {problem.words}
        </Notice>
      )}
      {providers.map(({ id, label }) => (
        <Button
          key={id}
          busy={state.kind === "busy" && state.id === id}
          onClick={() => {
            startSignIn(id).catch(() => setState({ kind: "refused", problem: "offline" }));
          }}
        >
          {label}
        </Button>
      ))}
    </div>
  );
}
