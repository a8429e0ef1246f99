import { type ReactNode, useRef, useState } from "react";
import { examLimits, type TaskKind, taskKinds } from "@/lib/contract/exam";
import { isFixedQuestion } from "@/lib/contract/exam-pools";
import type { Locale } from "@/lib/i18n/locales";
import * as problemSets from "@/lib/i18n/messages/class-problem-sets";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import shared from "../../../_parts/classes.module.css";
import { NumberField } from "../../../_parts/fields.client";
import {
  countAsked,
  type DraftTask,
  entriesOf,
  type ExamModule,
  expandTasks,
  isInPool,
  newTask,
} from "./draft";
import { EntryPicker } from "./entry-picker";
import { useFormWords, useIsProblemSet } from "./form-kind";
import { suitableEntries } from "./proposal";
import { askAll } from "./set-proposal";
import styles from "./setup.module.css";
import type { QuestionBank } from "./use-question-bank";

interface Props {
  locale: Locale;
  bank: QuestionBank;
  words: Record<"remove", string>;
  modules: readonly ExamModule[];
  /** The modules with only the selected lessons. */
  covered: readonly ExamModule[];
  tasks: readonly DraftTask[];
  isEdited: boolean;
  /** Gets undefined when the tasks should follow the selected modules again. */
  onChange: (tasks: readonly DraftTask[] | undefined) => void;
}

export function TaskList(props: Props): ReactNode {
  const { locale, bank, words, modules, covered, tasks, isEdited, onChange } = props;
  const { setup, kinds, taskRange } = useFormWords(locale);
  const isProblemSet = useIsProblemSet();
  const hydrated = useHydrated();
  const root = useRef<HTMLDivElement>(null);
  const isCovered = ({ id }: ExamModule) => covered.some((each) => each.id === id);
  const coveredFirst = modules.toSorted((a, b) => Number(isCovered(b)) - Number(isCovered(a)));
  const edit = (index: number, part: Partial<DraftTask>) =>
    onChange(tasks.map((task, at) => (at === index ? { ...task, ...part } : task)));

  function nameTasks(index: number): string {
    const before = expandTasks(tasks.slice(0, index)).length;
    return taskRange(before + 1, before + countAsked(tasks[index]!));
  }

  /** A new pool of questions starts with those that no other pool has. */
  function addPool(kind: TaskKind): void {
    if (isProblemSet) return onChange([...tasks, askAll([])]);
    const entries = suitableEntries(covered, kind).filter(
      (entry) => kind === "mission" || !tasks.some((task) => isInPool(task, entry)),
    );
    onChange([...tasks, newTask(kind, entries)]);
  }

  /** A problem set goes on asking all of a pool, unless the instructor has typed another number. */
  function changePool(index: number, pool: readonly string[]): void {
    const task = tasks[index]!;
    const asksAll = isProblemSet && countAsked(task) === (task.pool.length || 1);
    edit(index, asksAll ? { pool, count: String(pool.length || 1) } : { pool });
  }

  /** For a button that removes itself, and would take the focus with it. */
  function replaceTasks(next: readonly DraftTask[] | undefined): void {
    onChange(next);
    root.current?.focus();
  }

  return (
    <div ref={root} tabIndex={-1} className={styles.tasks}>
      {tasks.map((task, index) => (
        <fieldset key={index} className={shared.group} disabled={!hydrated}>
          <legend>
            {nameTasks(index)} {!isProblemSet && <small>{kinds[task.kind]}</small>}
          </legend>
          <div className={styles.head}>
            <NumberField
              name={`count-${index}`}
              min={1}
              max={examLimits.tasks}
              label={setup.count}
              value={task.count ?? "1"}
              onValueChange={(count) => edit(index, { count })}
              required
            />
            <NumberField
              name={`points-${index}`}
              min={1}
              max={examLimits.taskPoints}
              label={setup.pointsEach}
              value={task.points}
              onValueChange={(points) => edit(index, { points })}
              required
            />
            <Button
              kind="quiet"
              size="small"
              aria-label={`${words.remove} · ${nameTasks(index)}`}
              onClick={() => replaceTasks(tasks.filter((_, at) => at !== index))}
            >
              {words.remove}
            </Button>
          </div>
          <Pool
            key={task.kind}
            locale={locale}
            bank={bank}
            modules={coveredFirst}
            task={task}
            onChange={(pool) => changePool(index, pool)}
          />
        </fieldset>
      ))}
      <div className={styles.buttons}>
        {taskKinds
          .filter((kind) => entriesOf(modules).some((it) => it.kind === kind))
          .map((kind) => (
            <Button
              key={kind}
              disabled={!hydrated || expandTasks(tasks).length >= examLimits.tasks}
              onClick={() => addPool(kind)}
            >
              {setup.add[kind]}
            </Button>
          ))}
        {tasks.length > 1 && (
          <Button kind="quiet" disabled={!hydrated} onClick={() => replaceTasks([])}>
            {setup.removeAll}
          </Button>
        )}
        {isEdited && covered.length > 0 && (
          <Button kind="quiet" disabled={!hydrated} onClick={() => replaceTasks(undefined)}>
            {setup.propose}
          </Button>
        )}
      </div>
    </div>
  );
}

interface PoolProps extends Pick<Props, "locale" | "bank" | "modules"> {
  task: DraftTask;
  onChange: (pool: readonly string[]) => void;
}

/** The contents of a task's pool. It opens into a list of everything that the course offers. */
function Pool({ locale, bank, modules, task, onChange }: PoolProps): ReactNode {
  const { setup } = useFormWords(locale);
  const isProblemSet = useIsProblemSet();
  const [isOpen, setOpen] = useState(false);
  // It is also the element's ref, because the reader can open the pool before the script has loaded.
  const followOpen = (details: HTMLDetailsElement | null) => {
    if (details) setOpen(details.open);
  };

  const selected = entriesOf(modules).filter((it) => isInPool(task, it));
  // Entries that the course no longer has cannot be unchecked, so any change removes them.
  const ids = new Set(selected.map(({ id }) => id));
  const titles = selected.map((it) => (it.kind === "mission" ? it.title : it.lessonTitle));

  const missions = selected.filter(({ kind }) => kind === "mission");
  const causes = missions.reduce((sum, entry) => sum + (entry.causes ?? 0), 0);
  const released = selected.filter(({ isReleased }) => isReleased).length;
  const inLessons = selected.filter(({ isInLesson }) => isInLesson).length;
  const hidden = isProblemSet ? selected.filter(({ examOnly }) => examOnly).length : 0;
  const repeats = countAsked(task) > selected.length && !task.pool.every(isFixedQuestion);
  const isPublic = missions.length > 0 && !missions.some(({ examOnly }) => examOnly);

  return (
    <>
      <details
        ref={followOpen}
        className={styles.pool}
        onToggle={(event) => followOpen(event.currentTarget)}
      >
        <summary>
          {missions.length > 0
            ? setup.missionPool(missions.length, causes)
            : setup.pool(countAsked(task), selected.length)}
          <small>{inlineMarkup([...new Set(titles)].join(" · "))}</small>
        </summary>
        {isOpen && (
          <EntryPicker
            locale={locale}
            bank={bank}
            modules={modules}
            kind={task.kind}
            selected={ids}
            onChange={onChange}
          />
        )}
      </details>
      {repeats && <p className={shared.note}>{setup.repeats}</p>}
      {hidden > 0 && <p className={shared.note}>{problemSets[locale].terms.hiddenPool(hidden)}</p>}
      {inLessons > 0 && (
        <StatusMark status="warning" wrap>
          {setup.quizPool(inLessons)}
        </StatusMark>
      )}
      {released > 0 && (
        <StatusMark status="warning" wrap>
          {setup.releasedPool(released)}
        </StatusMark>
      )}
      {selected.length > examLimits.pool && (
        <StatusMark status="warning" wrap>
          {setup.largePool(examLimits.pool)}
        </StatusMark>
      )}
      {(isPublic || selected.length === 0) && (
        <StatusMark status="warning" wrap>
          {isPublic ? setup.publicPool : setup.emptyPool}
        </StatusMark>
      )}
    </>
  );
}
