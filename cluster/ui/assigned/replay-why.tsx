import { useState, type ReactNode } from "react";
import type { Locale } from "@/lib/i18n/locales";
import { Button } from "@/lib/ui/primitives/button";
import { Field, TextInput } from "@/lib/ui/primitives/field";
import type { Question, WhyResult } from "@/cluster/tools/why/explanation";
import { formatExplanation } from "@/cluster/tools/why/format";
import { questionIn } from "@/cluster/tools/why/question";
import type { Sandbox } from "../store/services";
import { LazyPicture, PictureButton } from "../why/openers";
import type { RunCode } from "../why/source-text";
import { WhyTrail, type Answered } from "../store/trail";
import styles from "./assigned.module.css";

const words = {
  en: {
    label: "Ask why, at the end of this attempt",
    hint: "For example: deployment/web, service/web .spec.selector, pod/web --history, or request",
    ask: "Ask",
    invalid: "Name an object as TYPE/NAME, or type request.",
    stopped: "The replay's cluster has stopped. Reload the page to run it again.",
  },
  zh: {
    label: "在这次尝试结束时的集群上运行 why",
    hint: "例如：deployment/web、service/web .spec.selector、pod/web --history 或 request",
    ask: "询问",
    invalid: "请按 类型/名称 的格式指定对象，或者输入 request。",
    stopped: "重放用的集群已经停止，请刷新页面重新运行。",
  },
};

interface Props {
  /** It has replayed the attempt. */
  readonly sandbox: Sandbox;
  readonly code: RunCode;
  readonly locale: Locale;
}

async function whyIn(sandbox: Sandbox, question: Question): Promise<WhyResult | undefined> {
  const answer = await sandbox.call({ type: "why", question });
  return typeof answer === "string" ? undefined : answer.why;
}

/** Lets an instructor ask `why` in a student's attempt. */
export function ReplayWhy({ sandbox, code, locale }: Props): ReactNode {
  const text = words[locale];
  const [result, setResult] = useState<{ output?: string; answered?: Answered; error?: string }>(
    {},
  );
  const [trail] = useState(() => new WhyTrail((question) => whyIn(sandbox, question)));

  async function ask(line: string): Promise<void> {
    const question = questionIn(
      line
        .trim()
        .replace(/^why\s+/, "")
        .split(/\s+/),
      "default",
    );
    if (!question) return setResult({ error: text.invalid });
    const why = await whyIn(sandbox, question);
    if (!why || why.refusal) return setResult({ error: why?.text[locale] ?? text.stopped });
    const isHistory = question.about === "object" && question.isHistory;
    const output = formatExplanation(why.explanation, { locale, isHistory });
    setResult({ output, answered: { question, result: why } });
  }

  return (
    <form
      className={styles.why}
      onSubmit={(event) => {
        event.preventDefault();
        void ask(String(new FormData(event.currentTarget).get("question")));
      }}
    >
      <Field name="question" label={text.label} hint={text.hint} error={result.error}>
        <TextInput autoComplete="off" spellCheck={false} maxLength={500} />
      </Field>
      <Button type="submit" size="small">
        {text.ask}
      </Button>
      {result.answered && (
        <PictureButton answered={result.answered} trail={trail} locale={locale} />
      )}
      <LazyPicture trail={trail} code={code} locale={locale} />
      <div role="status">{result.output && <pre translate="no">{result.output}</pre>}</div>
    </form>
  );
}
