"use client";
import { Combobox } from "@base-ui/react/combobox";
import { FolderOpen } from "lucide";
import { type ReactNode, useMemo, useRef, useState } from "react";
import { buttonClass } from "@/lib/ui/primitives/button-class";
import { Icon } from "@/lib/ui/primitives/icon";
import { useWorkspace } from "../context";
import { useKeys } from "../use-keyboard";
import { useWords } from "../words";
import { FileLabel } from "./file-label";
import { apiPath, type FileGroup, fileGroups, findFiles } from "./file-list";
import styles from "./file-picker.module.css";

/** All files of the lab, grouped by stage. Typing filters them, so it is also the quick open. */
export function FilePicker(): ReactNode {
  const t = useWords().files;
  const { lab, say, monaco, activePath, openFile, editorRef, dialog, showDialog } = useWorkspace();
  const keys = useKeys();
  const [query, setQuery] = useState("");
  // Its declarations arrive with the type checker.
  const hasApi = monaco.phase === "ready" && monaco.hasCheckedTypes;
  const groups = useMemo(() => fileGroups(lab, hasApi ? [apiPath] : []), [lab, hasApi]);
  const filter = useMemo(() => {
    const found = findFiles(
      groups.flatMap(({ items }) => items),
      query,
    );
    return (path: string) => found.includes(path);
  }, [groups, query]);
  const byTouch = useRef(false);

  return (
    <Combobox.Root
      items={groups}
      filter={filter}
      autoHighlight
      value={activePath}
      onValueChange={(path) => path !== null && openFile(path)}
      inputValue={query}
      onInputValueChange={setQuery}
      open={dialog === "files"}
      onOpenChange={(open) => showDialog(open ? "files" : undefined)}
    >
      <Combobox.Trigger
        className={buttonClass({ size: "small", kind: "quiet" })}
        aria-label={t.label}
        title={`${t.goTo} (${keys("Mod", "P")})`}
        onPointerDown={(event) => (byTouch.current = event.pointerType === "touch")}
      >
        <Icon of={FolderOpen} /> {t.label}
      </Combobox.Trigger>
      <Combobox.Portal>
        <Combobox.Positioner align="start" sideOffset={4} className={styles.layer}>
          <Combobox.Popup
            aria-label={t.goTo}
            className={styles.popup}
            finalFocus={() => {
              // On a phone, the focus in the editor would bring up the keyboard.
              if (!byTouch.current) editorRef.current?.focus();
              return byTouch.current;
            }}
          >
            <Combobox.Input
              aria-label={t.search}
              placeholder={t.search}
              className={styles.search}
            />
            <Combobox.Empty>
              <p className={styles.empty}>{t.noMatch}</p>
            </Combobox.Empty>
            <Combobox.List aria-label={t.label} className={styles.list}>
              {({ stage, items }: FileGroup) => (
                <Combobox.Group key={stage?.en ?? ""} items={items} className={styles.group}>
                  <Combobox.GroupLabel className={styles.stage}>
                    {stage ? say(stage) : t.given}
                  </Combobox.GroupLabel>
                  <Combobox.Collection>
                    {(path: string) => (
                      <Combobox.Item key={path} value={path} translate="no" className={styles.item}>
                        <FileLabel path={path} />
                      </Combobox.Item>
                    )}
                  </Combobox.Collection>
                </Combobox.Group>
              )}
            </Combobox.List>
          </Combobox.Popup>
        </Combobox.Positioner>
      </Combobox.Portal>
    </Combobox.Root>
  );
}
