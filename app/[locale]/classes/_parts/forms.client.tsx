"use client";

import { group } from "d3-array";
import { useRouter } from "next/navigation";
import {
  type ComponentProps,
  type FormEvent,
  type ReactNode,
  useEffect,
  useRef,
  useState,
  useTransition,
} from "react";
import type { Conflict, Edit, Fields } from "@/lib/classes/model/edits";
import type { WithSkipped } from "@/lib/classes/model/skipped";
import type { AffectedScore, ScoreTrend } from "@/lib/classes/scoring/side-effects";
import type { Text } from "@/lib/contract/text";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-forms";
import { call } from "@/lib/progress/client/http";
import account from "@/lib/ui/account/account.module.css";
import { Button } from "@/lib/ui/primitives/button";
import type { ButtonLook } from "@/lib/ui/primitives/button-class";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Notice } from "@/lib/ui/primitives/notice";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import { openPage } from "@/lib/ui/shell/open-page";
import { ConflictNotice } from "./conflict-notice";
import type { FormDraft } from "./draft-storage";
import { Input } from "./fields.client";
import { SkippedNotice } from "./skipped-notice";
import { DraftContext, IsEditContext, useDraftState, useFormDraft } from "./use-draft";

interface Refusal {
  readonly error: string;
  /** The first of the scores that the request would change, and the number of all of them. */
  readonly changes?: readonly AffectedScore[] | undefined;
  readonly count?: number | undefined;
  readonly conflict?: Conflict | undefined;
  /** The server has not refused the request, and may have carried it out. */
  readonly isUnanswered?: boolean;
}

interface ProblemBody extends Omit<Refusal, "error"> {
  readonly message?: Text;
  readonly reason?: string;
  readonly trend?: ScoreTrend;
  readonly warning?: Text;
}

export async function send<T>(
  locale: Locale,
  url: string,
  body: object,
  method: "POST" | "DELETE" = "POST",
): Promise<{ value: T; error?: undefined } | ({ value?: undefined } & Refusal)> {
  const answer = await call<T>(fetch, method, url, body, { patienceMs: 300_000 });
  if (answer.kind === "ok") return { value: answer.value };
  const { message, reason, changes, count, conflict, trend, warning }: ProblemBody =
    answer.kind === "problem" ? answer.body : {};
  // A list of changed scores is a preview that waits for a confirmation, and not a failure.
  if (trend && count) {
    const others = count - trend.rises - trend.falls;
    const summary = messages[locale].scoreTrend(trend.rises, trend.falls, others);
    return { error: warning ? `${warning[locale]} ${summary}` : summary, changes, count };
  }
  return {
    error: `${message?.[locale] ?? messages[locale].offline}${reason ? ` (${reason})` : ""}`,
    changes,
    count,
    conflict,
    isUnanswered: message === undefined,
  };
}

export interface ActionFormProps {
  locale: Locale;
  url: string;
  method?: "POST" | "DELETE";
  /** Sent along with the fields. */
  values?: object;
  /** The stored values that the form edits. With them, a save changes only the edited fields. */
  stored?: Fields | undefined;
  /** The key under which the browser keeps the unsaved fields. Without it, they end with the page. */
  draftKey?: string;
  /** Replaces `draftKey` where the component around the form holds the fields. */
  draft?: FormDraft;
  submit: string;
  /** The button's text after the server has listed the affected scores. */
  anyway?: string | undefined;
  /** Adds a field for the reason in the class's history. */
  asksReason?: boolean;
  /** Students can read the reason only once they have opened an exam's solutions. */
  isReasonSecret?: boolean | undefined;
  kind?: ButtonLook["kind"];
  size?: ButtonLook["size"];
  doneText?: string;
  /** The page to open afterwards; `{id}` is the id in the answer. By default, this page is refreshed. */
  next?: string;
  /** Set if the server's page does not show what the form changes, and so needs no refresh. */
  keepsPage?: boolean;
  onDone?: () => void;
  /** Adds a button that cancels, for a form that is not in a dialog. */
  onCancel?: () => void;
  children?: ReactNode;
}

/** Fields whose name ends in `[]` are collected into a list. One whose name ends in `{}` holds JSON. */
export function fieldsOf(form: HTMLFormElement): object {
  const data = new FormData(form);
  return Object.fromEntries(
    [...new Set(data.keys())].map((name): [string, unknown] => {
      const values = data.getAll(name);
      if (name.endsWith("[]")) return [name.slice(0, -2), values];
      if (name.endsWith("{}")) return [name.slice(0, -2), JSON.parse(String(values.at(-1)))];
      return [name, values.at(-1)];
    }),
  );
}

/** Adds a value that is not a string to an `ActionForm`. */
export function JsonField({ name, value }: { name: string; value: unknown }) {
  return <input type="hidden" name={`${name}{}`} value={JSON.stringify(value)} />;
}

export function ReasonField({
  locale,
  isSecret = false,
  ...input
}: { locale: Locale; isSecret?: boolean | undefined } & Pick<
  ComponentProps<typeof Input>,
  "onChange"
>): ReactNode {
  const { reason, optional, reasonHint, secretReasonHint } = messages[locale];
  return (
    <Input
      {...input}
      name="reason"
      label={reason}
      note={optional}
      hint={isSecret ? secretReasonHint : reasonHint}
      maxLength={500}
    />
  );
}

const mostNames = 5;

function joinNames(changes: readonly AffectedScore[], locale: Locale): string {
  const names = changes.slice(0, mostNames).map(({ student }) => student);
  return messages[locale].names(names, changes.length - names.length);
}

/** In a long list, the students who have the same change share a line. */
function joinEqualChanges(
  changes: readonly AffectedScore[],
  locale: Locale,
): readonly AffectedScore[] {
  if (changes.length <= 20) return changes;
  const equal = group(changes, ({ title, before, after }) => `${title.en} ${before} ${after}`);
  return [...equal.values()].map((same) => ({
    ...same[0]!,
    student: joinNames(same, locale),
  }));
}

function ScoreChanges({ locale, changes = [], count = 0 }: { locale: Locale } & Partial<Refusal>) {
  const words = messages[locale];
  return (
    <ul>
      {joinEqualChanges(changes, locale).map(({ student, title, before, after }, index) => (
        <li
          key={index}
        >{`${student} · ${title[locale]} · ${before ? `${before} → ` : ""}${after ?? words.notCounted}`}</li>
      ))}
      {count > changes.length && <li>{words.more(count - changes.length)}</li>}
    </ul>
  );
}

/** A dialog's button is pinned, so the place of its error may be scrolled out of view. */
function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

interface FormState extends Partial<Refusal>, Partial<WithSkipped> {
  readonly busy?: true;
  readonly done?: true;
  /** The body of the refused request, and the decision that was sent with it. */
  readonly sent?: string;
  readonly decision?: Edit["decision"];
}

/**
 * Sends its fields as JSON. After an error they keep what was entered. If the request would change
 * scores as a side effect, the form lists them, and the same request must be sent a second time.
 * If somebody else has changed an edited field, the form asks whose value to keep.
 */
export function ActionForm(props: ActionFormProps) {
  const router = useRouter();
  const hydrated = useHydrated();
  const [state, setState] = useState<FormState>({});
  const [isRefreshing, startRefresh] = useTransition();
  const submitButton = useRef<HTMLButtonElement>(null);
  /** The latest requests since the last save that got no answer. */
  const [unanswered, setUnanswered] = useState<object[]>([]);
  const ownDraft = useFormDraft(props.draft ? undefined : props.draftKey);
  const draft = props.draft ?? ownDraft;
  const { isRestored } = useDraftState(draft);
  const { stored } = props;
  useEffect(() => stored && draft.show(stored), [draft, stored]);
  // Until the page has the saved values, it could not tell which fields a second save has edited.
  const isBusy = state.busy || (stored !== undefined && isRefreshing);

  async function save(form: HTMLFormElement, newDecision?: Edit["decision"]): Promise<void> {
    if (isBusy) return;
    const body = { ...fieldsOf(form), ...props.values };
    const sent = JSON.stringify(body);
    const askFirst = !state.changes || state.sent !== sent;
    const decision = askFirst ? newDecision : state.decision;
    const edit = draft.describeEdit();
    const { fields } = draft.state();
    setState({ busy: true });
    const reply = await send<{ id?: string } & Partial<WithSkipped>>(
      props.locale,
      props.url,
      { ...body, askFirst, edit: edit && { ...edit, decision, unanswered } },
      props.method,
    );
    const { value } = reply;
    if (!value) {
      if (reply.isUnanswered) setUnanswered([...unanswered.slice(-4), body]);
      return setState({ ...reply, sent, decision });
    }
    setUnanswered([]);
    // Only a form that goes on editing the same values has a use for what was typed meanwhile.
    const staysOpen = stored && !props.next && !props.onDone;
    draft.markSaved(staysOpen ? fields : undefined);
    if (props.next) return openPage(fill(props.next, { id: value.id ?? "" }));
    const { skipped = [] } = value;
    setState(skipped.length > 0 ? { skipped } : { done: true });
    if (skipped.length === 0) props.onDone?.();
    if (!props.keepsPage) startRefresh(() => router.refresh());
  }

  function onSubmit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    void save(event.currentTarget);
  }

  function decide(decision: Edit["decision"]): void {
    const button = submitButton.current;
    if (!button?.form?.reportValidity()) return;
    // The pressed button is about to disappear, and would take the focus with it.
    button.focus();
    void save(button.form, decision);
  }

  function explainConflict(error: string): string {
    const { conflict } = messages[props.locale];
    if (unanswered.length > 0) return conflict.unanswered;
    return draft.hasBase() ? error : conflict.possible;
  }

  return (
    <form method="post" onSubmit={onSubmit} className={account.form}>
      {isRestored && (
        <Notice tone="warn" role="status">
          {messages[props.locale].restored}{" "}
          <Button
            size="small"
            onClick={({ currentTarget }) => {
              // This button is about to disappear, and would take the focus with it.
              currentTarget.form?.querySelector<HTMLElement>("input, select")?.focus();
              draft.discard();
            }}
          >
            {messages[props.locale].discard}
          </Button>
        </Notice>
      )}
      <DraftContext value={draft}>
        <IsEditContext value={stored !== undefined}>{props.children}</IsEditContext>
        {props.asksReason && <ReasonField locale={props.locale} isSecret={props.isReasonSecret} />}
      </DraftContext>
      {state.error && (
        <div ref={reveal} role="alert">
          {state.conflict ? (
            <ConflictNotice
              locale={props.locale}
              text={explainConflict(state.error)}
              conflict={state.conflict}
              onDecide={decide}
            />
          ) : (
            <Notice tone={state.changes ? "warn" : "fail"}>
              {state.error}
              {state.changes && <ScoreChanges locale={props.locale} {...state} />}
            </Notice>
          )}
        </div>
      )}
      {state.skipped && (
        <div ref={reveal} role="alert">
          <SkippedNotice locale={props.locale} skipped={state.skipped} />
        </div>
      )}
      <div className={account.actions}>
        <Button
          ref={submitButton}
          type="submit"
          kind={props.kind ?? "primary"}
          size={props.size}
          busy={isBusy}
          disabled={!hydrated}
        >
          {state.changes ? (props.anyway ?? messages[props.locale].anyway) : props.submit}
        </Button>
        {props.onCancel && (
          <Button onClick={props.onCancel}>{messages[props.locale].cancel}</Button>
        )}
        <span role="status" className={account.done}>
          {state.done && !isBusy && props.doneText}
        </span>
      </div>
    </form>
  );
}

interface ActionDialogProps extends Omit<ActionFormProps, "submit"> {
  label: string;
  /** What a button in a table row is about. */
  subject?: string;
  description?: string;
  submit?: string;
  look?: ButtonLook;
}

/** A button that opens a form, or asks for confirmation. */
export function ActionDialog({
  label,
  subject,
  description,
  look,
  submit = label,
  ...form
}: ActionDialogProps) {
  const [open, setOpen] = useState(false);
  const hydrated = useHydrated();
  const title = subject ? `${label} · ${subject}` : label;
  const inRow: ButtonLook = subject ? { kind: "quiet", size: "small" } : {};
  return (
    <Dialog
      title={title}
      description={description}
      closeLabel={messages[form.locale].close}
      open={open}
      onOpenChange={setOpen}
      trigger={
        <Button {...inRow} {...look} aria-label={title} disabled={!hydrated}>
          {label}
        </Button>
      }
    >
      <ActionForm {...form} submit={submit} onDone={() => setOpen(false)} />
    </Dialog>
  );
}
