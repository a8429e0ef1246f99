"use client";
import { useEffect, useState } from "react";
import { sameFiles } from "@/lib/contract/report";
import { filterFiles } from "@/lib/contract/starter-changes";
import type { DraftHistory } from "@/lib/contract/work";
import { fill } from "@/lib/i18n/fill";
import { fillCount } from "@/lib/i18n/fill-count";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog, DialogClose } from "@/lib/ui/primitives/dialog";
import { useFiles, useWorkspace } from "../context";
import { FormerFiles } from "../former-files";
import { useMoment } from "../use-moment";
import { differingLines, type Version, versionsOf } from "../versions";
import { useLocale, useWords } from "../words";
import { Comparison } from "./comparison";
import styles from "./versions.module.css";

/** Lists the earlier versions of the code, compares one with the editor's, and can restore it. */
export function HistoryDialog() {
  const t = useWords();
  const { dialog, showDialog } = useWorkspace();
  return (
    <Dialog
      wide
      title={t.history.title}
      description={t.history.lead}
      closeLabel={t.close}
      open={dialog === "history"}
      onOpenChange={(open) => showDialog(open ? "history" : undefined)}
    >
      <Versions />
    </Dialog>
  );
}

/** This is mounted each time the dialog opens, so it loads the history again. */
function Versions() {
  const t = useWords().history;
  const { services, files } = useWorkspace();
  const currentFiles = useFiles(files);
  const [history, setHistory] = useState<DraftHistory>();
  const [openedAt] = useState(() => Date.now());
  const [showsSteps, showSteps] = useState(false);
  const [chosen, choose] = useState<Version>();

  useEffect(() => {
    let isUnmounted = false;
    void services.drafts.history().then((found) => isUnmounted || setHistory(found));
    return () => {
      isUnmounted = true;
    };
  }, [services]);

  if (!history) {
    return (
      <p role="status" className={styles.note}>
        {t.loading}
      </p>
    );
  }
  const completedCopies = history.copies.map((copy) => ({
    ...copy,
    files: { ...currentFiles, ...copy.files },
  }));
  const versions = versionsOf(completedCopies, (text) => sameFiles(text, currentFiles), openedAt);
  const shown = versions.filter((version) => showsSteps || !version.step);
  const selected =
    shown.find((version) => version.savedAt === chosen?.savedAt && version.why === chosen.why) ??
    shown[0];

  return (
    <>
      {!history.whole && (
        <p role="status" className={styles.note}>
          {t.here}
        </p>
      )}
      {versions.length === 0 && <p className={styles.note}>{t.none}</p>}
      {versions.length > 0 && (
        <div className={styles.history}>
          <div className={styles.column}>
            <fieldset className={styles.versions}>
              <legend>{t.list}</legend>
              {shown.map((version) => (
                <Choice
                  key={`${version.savedAt} ${version.why}`}
                  version={version}
                  checked={version === selected}
                  onChoose={() => choose(version)}
                />
              ))}
            </fieldset>
            {versions.some((version) => version.step) && (
              <label className={styles.steps}>
                <input
                  type="checkbox"
                  checked={showsSteps}
                  onChange={(event) => showSteps(event.target.checked)}
                />{" "}
                {t.steps}
              </label>
            )}
          </div>
          {selected && (
            <Difference key={`${selected.savedAt} ${selected.why}`} version={selected} />
          )}
        </div>
      )}
    </>
  );
}

function Choice({
  version,
  checked,
  onChoose,
}: {
  version: Version;
  checked: boolean;
  onChoose: () => void;
}) {
  const t = useWords().history;
  const formatMoment = useMoment();
  const currentFiles = useFiles(useWorkspace().files);
  const { savedAt, why, step, browser, files } = version;
  // A submitted version comes from the server, which does not know its browser.
  const where =
    browser === undefined ? t.thisBrowser : browser || (why !== "submitted" && t.otherDevice);
  return (
    <label className={styles.version}>
      <input type="radio" name="version" checked={checked} onChange={onChoose} />
      <span>
        <strong>{formatMoment(savedAt, step)}</strong>{" "}
        {t.why[why === "edit" && !step ? "pause" : why]}
      </span>
      <span className={styles.detail}>
        {where && `${where} · `}
        {fillCount(t.differs, differingLines(files, currentFiles))}
      </span>
    </label>
  );
}

function Difference({ version }: { version: Version }) {
  const t = useWords().history;
  const { files, isReadonly, activePath, replaceFiles, showDialog } = useWorkspace();
  const currentFiles = useFiles(files);
  const formatMoment = useMoment();
  const editablePaths = Object.keys(currentFiles).filter((path) => !isReadonly(path));
  const [path, setPath] = useState(
    editablePaths.includes(activePath) ? activePath : (editablePaths[0] ?? ""),
  );
  const locale = useLocale();
  const formerFiles = filterFiles(
    version.files,
    (each, text) => isReadonly(each) && text !== currentFiles[each],
  );

  const restore = (paths: readonly string[]) => {
    replaceFiles(
      Object.fromEntries(paths.map((each) => [each, version.files[each] ?? ""])),
      "restore",
    );
    showDialog(undefined);
  };

  return (
    <div className={styles.difference}>
      <Comparison
        left={currentFiles}
        right={version.files}
        leftName={t.now}
        rightName={fill(t.then, { when: formatMoment(version.savedAt, version.step) })}
        same={t.same}
        onPath={setPath}
      />
      {Object.keys(formerFiles).length > 0 && (
        <div>
          <p className={styles.note}>{t.former}</p>
          <FormerFiles files={formerFiles} locale={locale} />
        </div>
      )}
      <div className={styles.actions}>
        <DialogClose render={<Button kind="quiet">{t.cancel}</Button>} />
        {editablePaths.length > 1 && (
          <Button
            disabled={version.files[path] === currentFiles[path]}
            onClick={() => restore([path])}
          >
            {fill(t.restoreFile, { file: path })}
          </Button>
        )}
        <Button kind="primary" onClick={() => restore(editablePaths)}>
          {t.restoreAll}
        </Button>
      </div>
    </div>
  );
}
