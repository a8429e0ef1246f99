import { Download, History } from "lucide";
import { useState } from "react";
import { storageExpires } from "@/lib/browser/storage-expiry";
import { attemptsPerMission } from "@/lib/contract/saved-attempt";
import { languageTag, type Locale } from "@/lib/i18n/locales";
import * as expiry from "@/lib/i18n/messages/storage-expiry";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Icon } from "@/lib/ui/primitives/icon";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { Time } from "@/lib/ui/primitives/time";
import { download } from "@/lib/ui/workspace/download";
import { consoleWords } from "../common/words";
import styles from "./attempts.module.css";
import type { AttemptRepository, ListedAttempt, Work } from "../store/attempt-repository";
import { commandsOf } from "../store/recordings";
import type { AttemptControl } from "./use-attempt";
import { attemptWords } from "./words";

interface Props extends Pick<AttemptControl, "open"> {
  readonly repository: Pick<AttemptRepository, "list">;
  readonly locale: Locale;
  readonly isAssigned?: boolean;
  /** Only a guest's attempts are at risk, because an account keeps a copy. */
  readonly isGuest?: () => boolean;
}

/** A button that lists the student's attempts at a mission, and opens one of them. */
export function AttemptList({ repository, open, locale, isAssigned, isGuest }: Props) {
  const words = attemptWords[locale].list;
  const [isOpen, setOpen] = useState(false);
  const [attempts, setAttempts] = useState<readonly ListedAttempt[] | "failed">();

  function toggle(opens: boolean): void {
    setOpen(opens);
    if (!opens) return;
    setAttempts(undefined);
    repository.list().then(setAttempts, () => setAttempts("failed"));
  }

  return (
    <Dialog
      title={words.title}
      description={isAssigned ? words.assignedNote : words.note(attemptsPerMission)}
      closeLabel={words.close}
      open={isOpen}
      onOpenChange={toggle}
      trigger={
        <Button size="small" kind="quiet">
          <Icon of={History} size={14} /> {words.open}
        </Button>
      }
    >
      {isOpen && isGuest?.() && storageExpires(navigator) && (
        <Notice tone="warn">{expiry[locale].attempts}</Notice>
      )}
      {attempts === "failed" ? (
        <Notice tone="fail" role="alert" title={words.unavailable} />
      ) : !attempts?.length ? (
        <p role="status">{attempts ? words.none : words.loading}</p>
      ) : (
        <ol className={styles.list}>
          {attempts.map(({ key, playedAt, isFinished, isCurrent, work }) => (
            <li key={key}>
              <div className={styles.row}>
                <Time at={playedAt} language={languageTag[locale]} />
                <StatusMark status={isFinished ? "passed" : "open"}>
                  {isFinished ? words.finished : words.unfinished}
                </StatusMark>
                {isCurrent ? (
                  <strong>{words.current}</strong>
                ) : (
                  <Button
                    size="small"
                    onClick={() => {
                      setOpen(false);
                      open({ key });
                    }}
                  >
                    {isFinished ? words.openFinished : words.resume}
                  </Button>
                )}
              </div>
              {work && (
                <AttemptContents
                  work={work}
                  label={consoleWords[locale].missions.seed(work.recording.seed)}
                  locale={locale}
                />
              )}
            </li>
          ))}
        </ol>
      )}
    </Dialog>
  );
}

/** The student's texts, each in its last version. */
function textsOf({ recording, sources, notes }: Work): [name: string, text: string][] {
  const saves = recording.inputs.flatMap((input) =>
    input.type === "save" ? Object.entries(input.files) : [],
  );
  const edits = recording.inputs
    .flatMap((input) => (input.type === "edit" ? (input.text ?? []) : []))
    .map((text, i) => [`kubectl-edit-${i + 1}.yaml`, text] as const);
  const drafts = Object.entries(notes?.drafts ?? {}).flatMap(([lab, files]) =>
    Object.entries(files).map(([path, text]) => [`${lab}/${path}`, text] as const),
  );
  // The student's solutions of labs are in the labs' own history.
  // Only deployed revisions, whose paths look like `<lab>--<number>/<file>`, are listed here.
  const revisions = Object.entries(sources).filter(([path]) => /^[^/]+--\d+\//.test(path));
  return [...new Map([...saves, ...edits, ...revisions, ...drafts])];
}

interface ContentsProps extends Pick<Props, "locale"> {
  readonly work: Work;
  readonly label: string;
}

/** The commands and files of an attempt. They can be read without a replay, which a later version may not manage. */
export function AttemptContents({ work, label, locale }: ContentsProps) {
  const { files } = consoleWords[locale];
  const commands = commandsOf(work.recording);
  return (
    <details>
      <summary>
        {label} · {attemptWords[locale].commands(commands.length)}
      </summary>
      {commands.length > 0 && <pre translate="no">{commands.join("\n")}</pre>}
      <div className={styles.row}>
        {textsOf(work).map(([name, text]) => (
          <Button
            key={name}
            size="small"
            kind="quiet"
            aria-label={files.download(name)}
            onClick={() => download(name, text)}
          >
            <Icon of={Download} /> <span translate="no">{name}</span>
          </Button>
        ))}
      </div>
    </details>
  );
}
