"use client";

import { type KeyboardEvent, type ReactNode, type RefObject, useRef, useState } from "react";
import { Button } from "@/lib/ui/primitives/button";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import styles from "./code.module.css";
import { CommentInput } from "./fields.client";
import { ActionForm, type ActionFormProps } from "./forms.client";
import { useUnsentText } from "./use-unsent-text";

export interface CommentFormProps extends Pick<
  ActionFormProps,
  "locale" | "url" | "values" | "submit" | "keepsPage" | "onDone"
> {
  label: string;
  hint: string;
  /** Names the thread or the line, so that its unsent text is kept. */
  textKey: string;
}

interface CommentFormState {
  /** The props of the button that opens and closes the form. */
  readonly opener: {
    readonly ref: RefObject<HTMLButtonElement | null>;
    readonly disabled: boolean;
    readonly "aria-expanded": boolean;
    readonly onClick: () => void;
  };
  /** The form, while it is open. */
  readonly form: ReactNode;
}

/** On a phone, the keyboard takes half of the window. The code above the form must stay in view. */
function revealForm(element: HTMLElement | null): void {
  element?.querySelector("textarea")?.focus({ preventScroll: true });
  element?.scrollIntoView({ block: "nearest" });
}

/** A comment's form that opens between the lines of code. Closing it keeps the unsent text. */
export function useCommentForm({
  label,
  hint,
  textKey,
  ...action
}: CommentFormProps): CommentFormState {
  const [isOpen, setOpen] = useState(false);
  const [text, setText] = useUnsentText(textKey);
  const ref = useRef<HTMLButtonElement>(null);
  const hydrated = useHydrated();

  function close(): void {
    setOpen(false);
    ref.current?.focus();
  }
  function finish(): void {
    setText("");
    close();
    action.onDone?.();
  }
  function closeOnEscape({ key, nativeEvent }: KeyboardEvent): void {
    // In an input method, Escape cancels the word that is being typed.
    if (key === "Escape" && !nativeEvent.isComposing) close();
  }

  return {
    opener: { ref, disabled: !hydrated, "aria-expanded": isOpen, onClick: () => setOpen(!isOpen) },
    form: isOpen && (
      <div ref={revealForm} className={styles.form}>
        <ActionForm {...action} onDone={finish} onCancel={close}>
          <CommentInput
            label={label}
            hint={hint}
            value={text}
            onValueChange={setText}
            onKeyDown={closeOnEscape}
          />
        </ActionForm>
      </div>
    ),
  };
}

/** The button and the form that continue a thread. */
export function ReplyForm({ title, ...props }: CommentFormProps & { title: string }): ReactNode {
  const { opener, form } = useCommentForm({ ...props, label: title });
  return (
    <>
      <Button {...opener} kind="quiet" size="small" aria-label={title} className={styles.reply}>
        {props.label}
      </Button>
      {form}
    </>
  );
}

/** A form that is always open, for a thread or a question that has a place of its own. */
export function MessageForm({
  label,
  hint,
  textKey,
  ...action
}: CommentFormProps & Pick<ActionFormProps, "doneText">): ReactNode {
  const [text, setText] = useUnsentText(textKey);
  function finish(): void {
    setText("");
    action.onDone?.();
  }
  return (
    <ActionForm {...action} size="small" onDone={finish}>
      <CommentInput label={label} hint={hint} value={text} onValueChange={setText} />
    </ActionForm>
  );
}
