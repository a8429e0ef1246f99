import { Editor } from "@monaco-editor/react";
import type { editor as monacoEditor } from "monaco-editor";
import { type ReactNode, useEffect, useLayoutEffect, useMemo, useState } from "react";
import { causeOf, type LanguageHint } from "@/lib/contract/language-hint";
import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import type { WorkItems } from "@/lib/contract/work-items";
import * as languageHintWords from "@/lib/i18n/messages/language-hints";
import { LanguageHintList } from "@/lib/ui/language-hints/language-hint-list";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { useFiles } from "@/lib/ui/workspace/context";
import { releaseWorkers } from "@/lib/ui/workspace/editor/load";
import { editorOptions } from "@/lib/ui/workspace/editor/monaco-editor";
import { PlainFile } from "@/lib/ui/workspace/editor/plain-file";
import { themeName } from "@/lib/ui/workspace/editor/themes";
import { useCommentKey } from "@/lib/ui/workspace/editor/use-comment-key";
import { useMonaco } from "@/lib/ui/workspace/editor/use-monaco";
import type { FileStore } from "@/lib/ui/workspace/file-store";
import { CodeNotices } from "@/lib/ui/workspace/item-notices";
import { editorPreferences, useMinPlainFontSize } from "@/lib/ui/workspace/preferences";
import { useStored } from "@/lib/ui/workspace/stored";
import { useItems } from "@/lib/ui/workspace/use-items";
import type { PanelProps } from "../store/store";
import { editKey, keepEdits } from "./kept-edits";
import type { CompileProblem, SourceServices } from "./services";
import styles from "./source.module.css";
import { sourceWords } from "./words";

export interface OpenPart {
  readonly lab: string;
  /** The editable files as the mission began with them. */
  readonly original: SourceFiles;
  readonly files: FileStore;
  readonly readonly: ReadonlySet<string>;
}

interface Props extends PanelProps {
  readonly part: OpenPart;
  readonly source: SourceServices;
}

/** Type errors are underlined in the text. They don't keep a part from being deployed. */
const ignoreProblems = () => {};

export function PartEditor({ part, source, store, state, locale }: Props) {
  const { lab, original, files, readonly } = part;
  const words = sourceWords[locale];
  const all = useFiles(files);
  const edited = Object.fromEntries(Object.keys(original).map((one) => [one, all[one] ?? ""]));
  const [path, setPath] = useState(Object.keys(original)[0] ?? "");
  const [isCompiling, setCompiling] = useState(false);
  const [problem, setProblem] = useState<CompileProblem>();
  const [habits, setHints] = useState<readonly LanguageHint[]>([]);
  const advice = { habits, locale, primer: source.editor.primer };
  const deployed = store.deployedFiles(lab);
  const isCurrent = sameFiles(edited, deployed ?? original);

  async function deploy(): Promise<void> {
    if (isCompiling) return;
    setCompiling(true);
    // The tests' result would point to the faulty part, so only the review tells it.
    const [result, failedTest] = await Promise.all([
      source.compile(lab, edited),
      state.variant?.review && source.test(lab, edited),
    ]).catch((): [CompileProblem] => [{ message: words.failed }]);
    setCompiling(false);
    setProblem("modules" in result ? undefined : result);
    setHints(result.habits ?? []);
    if ("modules" in result) store.deploy(lab, edited, result.modules, failedTest);
    else if (result.at && result.at.file in all) setPath(result.at.file);
  }

  const { items } = store;
  const { scope } = source;
  const editor = (
    <div className={styles.frame}>
      <FileEditor part={part} source={source} locale={locale} path={path} />
    </div>
  );

  return (
    <>
      <div className={styles.row}>
        <select
          className={styles.select}
          aria-label={words.file}
          translate="no"
          value={path}
          onChange={({ target }) => setPath(target.value)}
        >
          {Object.keys(all).map((one) => (
            <option key={one} value={one}>
              {readonly.has(one) ? words.given(one) : one}
            </option>
          ))}
        </select>
        <Button
          size="small"
          kind="primary"
          disabled={!state.status || state.status.isBooting || state.failure !== undefined}
          onClick={() => void deploy()}
        >
          {words.deploy}
        </Button>
        <Button size="small" kind="quiet" onClick={() => files.replace(original, "reset")}>
          {words.undo}
        </Button>
        <span role="status" className={styles.note}>
          {isCompiling
            ? words.compiling
            : !isCurrent
              ? words.undeployed
              : deployed && words.deployed}
        </span>
      </div>
      {problem && (
        <Notice tone="fail" role="alert">
          {!causeOf(problem) && (
            <p>
              {problem.at && (
                <span translate="no">{`${problem.at.file}:${problem.at.line}: `}</span>
              )}
              {problem.message}
            </p>
          )}
          <LanguageHintList {...advice} />
        </Notice>
      )}
      {!problem && habits.length > 0 && (
        <Notice tone="warn" role="alert">
          <LanguageHintList {...advice} lead={languageHintWords[locale].deployed} />
        </Notice>
      )}
      {items && scope ? (
        <KeptEdits items={items} scope={scope} part={part} path={path} locale={locale}>
          {editor}
        </KeptEdits>
      ) : (
        editor
      )}
    </>
  );
}

interface KeptProps extends Pick<Props, "part" | "locale"> {
  readonly items: WorkItems;
  readonly scope: string;
  readonly path: string;
  readonly children: ReactNode;
}

/** Shows the editor once the stored edits are in it, and stores further ones. */
function KeptEdits({ items, scope, part: { lab, files }, path, locale, children }: KeptProps) {
  const { isLoaded } = useItems(items);
  useLayoutEffect(
    () => (isLoaded ? keepEdits(items, scope, lab, files) : undefined),
    [isLoaded, items, scope, lab, files],
  );
  return (
    <>
      <CodeNotices items={items} itemKey={editKey(scope, lab, path)} locale={locale} />
      {isLoaded && children}
    </>
  );
}

/** The labs' editor. It is a text area while Monaco loads, if it can't load, or if the student prefers that. */
function FileEditor({
  part: { files, readonly },
  source,
  locale,
  path,
}: Pick<Props, "part" | "source" | "locale"> & { readonly path: string }) {
  const [{ editor, fontSize, wrap }] = useStored(editorPreferences);
  const minFontSize = useMinPlainFontSize();
  const needs = { wanted: editor === "monaco", ready: true, readonly };
  const monaco = useMonaco(source.editor, files, locale, needs, ignoreProblems);
  useEffect(releaseWorkers, []);
  const [mounted, setMounted] = useState<monacoEditor.IStandaloneCodeEditor | null>(null);
  useCommentKey(mounted);
  const label = sourceWords[locale].editor(path);
  const isGiven = readonly.has(path);
  const options = useMemo(
    () => ({
      ...editorOptions({ label, readonly: isGiven, fontSize, wrap }),
      glyphMargin: false,
      tabFocusMode: true,
    }),
    [label, isGiven, fontSize, wrap],
  );
  return monaco.phase === "ready" ? (
    <Editor
      path={`file:///${path}`}
      theme={themeName}
      className="monaco-component"
      keepCurrentModel
      loading={null}
      onMount={setMounted}
      options={options}
    />
  ) : (
    <PlainFile
      key={path}
      files={files}
      path={path}
      label={label}
      readonly={isGiven}
      tabLeaves
      className={styles.plain}
      style={{ fontSize: Math.max(fontSize, minFontSize), whiteSpace: wrap ? "pre-wrap" : "pre" }}
    />
  );
}
