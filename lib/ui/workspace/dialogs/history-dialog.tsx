"use client";
import { useLocale, useTranslations } from "next-intl";
import { useEffect, useState } from "react";
import { sameFiles } from "@/lib/contract/report";
import { filterFiles } from "@/lib/contract/starter-changes";
import type { DraftHistory } from "@/lib/contract/work";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog, DialogClose } from "@/lib/ui/primitives/dialog";
import { useFiles, useWorkspace } from "../context";
import { FormerFiles } from "../former-files";
import { useMoment } from "../use-moment";
import { differingLines, type Version, versionsOf } from "../versions";
import { Comparison } from "./comparison";
import styles from "./versions.module.css";

/** The lab's earlier versions: when, why and where each was written, how it differs from now, and the way back to it. */
export function HistoryDialog() {
  const t = useTranslations("workspace");
  const { dialog, showDialog } = useWorkspace();
  return (
    <Dialog
      wide
      title={t("history.title")}
      description={t("history.lead")}
      closeLabel={t("close")}
      open={dialog === "history"}
      onOpenChange={(open) => showDialog(open ? "history" : undefined)}
    >
      <Versions />
    </Dialog>
  );
}

/** Made anew each time the dialog opens. */
function Versions() {
  const t = useTranslations("workspace.history");
  const { services, files } = useWorkspace();
  const now = useFiles(files);
  const [history, setHistory] = useState<DraftHistory>();
  const [openedAt] = useState(() => Date.now());
  const [steps, showSteps] = useState(false);
  const [chosen, choose] = useState<Version>();
  useEffect(() => {
    let gone = false;
    void services.drafts.history().then((found) => gone || setHistory(found));
    return () => {
      gone = true;
    };
  }, [services]);

  if (!history)
    return (
      <p role="status" className={styles.note}>
        {t("loading")}
      </p>
    );
  const fitted = history.copies.map((copy) => ({ ...copy, files: { ...now, ...copy.files } }));
  const versions = versionsOf(fitted, (text) => sameFiles(text, now), openedAt);
  const shown = versions.filter((version) => steps || !version.step);
  const current =
    shown.find((version) => version.savedAt === chosen?.savedAt && version.why === chosen.why) ??
    shown[0];
  return (
    <>
      {!history.whole && (
        <p role="status" className={styles.note}>
          {t("here")}
        </p>
      )}
      {versions.length === 0 && <p className={styles.note}>{t("none")}</p>}
      {versions.length > 0 && (
        <div className={styles.history}>
          <div className={styles.column}>
            <fieldset className={styles.versions}>
              <legend>{t("list")}</legend>
              {shown.map((version) => (
                <Choice
                  key={`${version.savedAt} ${version.why}`}
                  version={version}
                  checked={version === current}
                  onChoose={() => choose(version)}
                />
              ))}
            </fieldset>
            {versions.some((version) => version.step) && (
              <label className={styles.steps}>
                <input
                  type="checkbox"
                  checked={steps}
                  onChange={(event) => showSteps(event.target.checked)}
                />{" "}
                {t("steps")}
              </label>
            )}
          </div>
          {current && <Difference key={`${current.savedAt} ${current.why}`} version={current} />}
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
  const t = useTranslations("workspace.history");
  const moment = useMoment();
  const now = useFiles(useWorkspace().files);
  const { savedAt, why, step, browser, files } = version;
  // What was handed in is the server's: it does not know from where.
  const where =
    browser === undefined ? t("thisBrowser") : browser || (why !== "submitted" && t("otherDevice"));
  return (
    <label className={styles.version}>
      <input type="radio" name="version" checked={checked} onChange={onChoose} />
      <span>
        <strong>{moment(savedAt, step)}</strong>{" "}
        {t(`why.${why === "edit" && !step ? "pause" : why}`)}
      </span>
      <span className={styles.detail}>
        {where && `${where} · `}
        {t("differs", { count: differingLines(files, now) })}
      </span>
    </label>
  );
}

function Difference({ version }: { version: Version }) {
  const t = useTranslations("workspace.history");
  const { files, isReadonly, activePath, replaceFiles, showDialog } = useWorkspace();
  const now = useFiles(files);
  const moment = useMoment();
  const own = Object.keys(now).filter((path) => !isReadonly(path));
  const [path, setPath] = useState(own.includes(activePath) ? activePath : (own[0] ?? ""));
  const locale = useLocale();
  const former = filterFiles(version.files, (each, text) => isReadonly(each) && text !== now[each]);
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
        left={now}
        right={version.files}
        leftName={t("now")}
        rightName={t("then", { when: moment(version.savedAt, version.step) })}
        same={t("same")}
        onPath={setPath}
      />
      {Object.keys(former).length > 0 && (
        <div>
          <p className={styles.note}>{t("former")}</p>
          <FormerFiles files={former} locale={locale} />
        </div>
      )}
      <div className={styles.actions}>
        <DialogClose render={<Button kind="quiet">{t("cancel")}</Button>} />
        {own.length > 1 && (
          <Button disabled={version.files[path] === now[path]} onClick={() => restore([path])}>
            {t("restoreFile", { file: path })}
          </Button>
        )}
        <Button kind="primary" onClick={() => restore(own)}>
          {t("restoreAll")}
        </Button>
      </div>
    </div>
  );
}
