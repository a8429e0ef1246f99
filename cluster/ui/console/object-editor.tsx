import { useEffect, useRef } from "react";
import { registerSaver } from "@/lib/browser/savers";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { commandOf, useIsMac } from "@/lib/ui/workspace/use-keyboard";
import type { EditorText } from "@/cluster/tools/kubectl/command";
import styles from "../common/console.module.css";
import { FileText } from "./file-text";
import { useKeptText } from "./use-kept-text";
import type { PanelProps } from "../store/store";
import { consoleWords } from "../common/words";

/** The editor of `kubectl edit`. It takes the focus while it is open. */
export function ObjectEditor({
  store,
  locale,
  draft,
}: Omit<PanelProps, "state"> & { readonly draft: EditorText }) {
  const words = consoleWords[locale].editor;
  // The editor is also unmounted while the student looks back, or at another branch.
  const unsaved = store.unsavedEdit?.name === draft.name ? store.unsavedEdit.text : undefined;
  const [text, setText] = useKeptText(store, "edit", draft.text, unsaved);
  const section = useRef<HTMLElement>(null);
  const mac = useIsMac();

  function change(next: string): void {
    store.noteEdit(draft, next);
    setText(next);
  }

  useEffect(() => {
    // An exam stores each keystroke.
    const holdsWork = () => !store.isExam && store.unsavedEdit !== undefined;
    return registerSaver({ holdsWork, send: async () => !holdsWork() });
  }, [store]);

  useEffect(() => {
    const previous = document.activeElement as HTMLElement | null;
    const area = section.current?.querySelector("textarea");
    area?.setSelectionRange(0, 0);
    area?.focus();
    return () => previous?.focus();
  }, []);

  useEffect(() => {
    const element = section.current;
    const onKeyDown = (event: KeyboardEvent) => {
      if (commandOf(event, true, mac) === "save") store.send({ type: "edit", text });
    };
    element?.addEventListener("keydown", onKeyDown);
    return () => element?.removeEventListener("keydown", onKeyDown);
  }, [store, mac, text]);

  return (
    <section ref={section} className={styles.objectEditor} aria-label={words.title(draft.name)}>
      <strong>{words.title(draft.name)}</strong>
      {draft.problem && (
        <Notice tone="fail" role="alert" title={words.refused}>
          {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The message can scroll. */}
          <p translate="no" className={styles.lines} tabIndex={0}>
            {draft.problem}
          </p>
        </Notice>
      )}
      <FileText name={draft.name} text={text} save={change} />
      <div className={styles.row}>
        <Button size="small" kind="primary" onClick={() => store.send({ type: "edit", text })}>
          {words.save}
        </Button>
        <Button
          size="small"
          onClick={() => {
            store.noteEdit(draft, text);
            setText(draft.text);
            store.send({ type: "edit" });
          }}
        >
          {words.cancel}
        </Button>
      </div>
    </section>
  );
}
