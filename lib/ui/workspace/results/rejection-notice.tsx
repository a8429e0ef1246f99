"use client";
import { type ReactNode, useEffect, useEffectEvent } from "react";
import { rejectionFragment } from "@/lib/contract/partial-solution";
import { stageName } from "@/lib/contract/stages";
import { fill } from "@/lib/i18n/fill";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { useWorkspace } from "../context";
import { useLocale, useWords } from "../words";

/** Names the later test that the student's finished files fail, and opens its failure. */
export function RejectionNotice({ isShown }: { readonly isShown: boolean }): ReactNode {
  const t = useWords().passed.cluster;
  const locale = useLocale();
  const { lab, say, demonstration, partial } = useWorkspace();
  const rejection = demonstration.value?.rejection;

  function open(): void {
    if (!rejection) return;
    const { test, tools } = rejection;
    partial.start({ title: test.title, tests: [test.id], kind: "mixed", tools });
  }

  // The cluster's page links here.
  const followLink = useEffectEvent(() => {
    if (location.hash !== rejectionFragment) return;
    history.replaceState(history.state, "", location.pathname + location.search);
    open();
  });
  useEffect(() => rejection && followLink(), [rejection]);

  if (!rejection || !isShown) return null;
  const { files, test } = rejection;
  const stage = lab.groups.find(({ id }) => id === test.group)?.title;
  const values = {
    files: new Intl.ListFormat(locale).format(files.map((file) => `\`${file}\``)),
    test: say(test.title),
    stage: stage ? stageName(say(stage)) : test.group,
  };
  return (
    <Notice tone="warn" title={t.rejectedTitle}>
      <p>{inlineMarkup(fill(t.rejected, values))}</p>
      <Button size="small" onClick={open}>
        {t.openFailure}
      </Button>
    </Notice>
  );
}
