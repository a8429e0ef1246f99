import { Download } from "lucide";
import { useState, type ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Notice } from "@/lib/ui/primitives/notice";
import { download } from "@/lib/ui/workspace/download";
import { finaleWords } from "./words";

interface Props {
  readonly locale: Locale;
  readonly zip: () => Promise<Blob>;
}

/** Downloads the student's code of a finale's labs. */
export function DownloadButton({ locale, zip }: Props): ReactNode {
  const words = finaleWords[locale].closing;
  const [state, setState] = useState<"busy" | "failed">();

  async function downloadCode(): Promise<void> {
    setState("busy");
    try {
      download("my-kubernetes.zip", await zip());
      setState(undefined);
    } catch {
      setState("failed");
    }
  }

  return (
    <>
      <Button busy={state === "busy"} onClick={() => void downloadCode()}>
        {state !== "busy" && <Icon of={Download} />} {words.download}
      </Button>
      {state === "failed" && <Notice tone="fail" role="alert" title={words.notDownloaded} />}
    </>
  );
}
