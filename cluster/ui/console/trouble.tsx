import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { swappableParts } from "../../live/swappable-parts";
import type { PanelProps } from "../store/store";
import { consoleWords } from "../common/words";

/** How long a crash stays on the page, in virtual ms. */
const crashShownFor = 60_000;

/** Says that the cluster has stopped, or that one of its processes has crashed. */
export function Trouble({
  store,
  state: { failure, status, sources, isBranch },
  locale,
}: PanelProps) {
  const words = consoleWords[locale];
  const { lastError, now = 0 } = status?.snapshot ?? {};
  const hasOtherParts = Object.values(sources).some((source) => source !== "reference");
  if (failure) {
    return (
      <Notice tone="fail" role="alert" title={words.failure[failure.kind]}>
        {failure.message && <p translate="no">{failure.message}</p>}
        {failure.kind !== "broken" && hasOtherParts && !isBranch && (
          <Button
            size="small"
            onClick={() =>
              store.choose(Object.fromEntries(swappableParts.map(({ lab }) => [lab, "reference"])))
            }
          >
            {words.failure.references}
          </Button>
        )}
      </Notice>
    );
  }
  if (!lastError || now - lastError.time > crashShownFor) return null;
  return (
    <Notice tone="warn" role="status" title={words.crashed(lastError.process)}>
      <span translate="no">{lastError.text}</span>
    </Notice>
  );
}
