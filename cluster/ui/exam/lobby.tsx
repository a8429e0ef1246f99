import { useState } from "react";
import type { ExamStanding } from "@/lib/contract/exam";
import { Button } from "@/lib/ui/primitives/button";
import { Field, TextInput } from "@/lib/ui/primitives/field";
import { Notice } from "@/lib/ui/primitives/notice";
import { OpensIn } from "../assigned/countdowns";
import styles from "./exam.module.css";
import { listProblemSetRules } from "./problem-set";
import { useExamWords } from "./problem-set-words";
import type { SittingProps } from "./save-status";

interface Props extends SittingProps {
  readonly standing: ExamStanding;
}

/** The page before the start: the exam's size and rules, and the room code. */
export function Lobby(props: Props) {
  const { state, standing, locale, isPractice } = props;
  const words = useExamWords(locale);
  const { taskCount, points, minutes, opensAt, closesAt, hasOwnClock, kind } = standing;
  const isOpen = state.phase === "ready";
  const minutesLeft = Math.max(0, Math.round((closesAt - state.now) / 60_000));
  const { problemSet } = standing;
  const examRules = [
    hasOwnClock ? words.ownClock : words.sharedClock,
    words.anyOrder,
    ...(standing.hasMissions ? words.missionRules : []),
    words.autosave,
  ];
  const rules = problemSet ? listProblemSetRules({ ...props, problemSet }) : examRules;
  return (
    <>
      <p className={styles.lead}>{words.facts(taskCount, points, minutes)}</p>
      {isPractice && <p>{words.practice.lead}</p>}
      {kind === "make-up" && <Notice tone="info">{words.makeUp}</Notice>}
      <ul className={styles.rules}>
        {rules.map((rule) => (
          <li key={rule}>{rule}</li>
        ))}
      </ul>
      <p role="status" className={styles.live}>
        {!isOpen ? words.notOpen : minutesLeft < minutes && words.shortened(minutesLeft)}
      </p>
      {isOpen ? <StartForm {...props} /> : <OpensIn left={opensAt - state.now} locale={locale} />}
    </>
  );
}

function StartForm({ store, standing: { needsRoomCode }, locale }: Props) {
  const words = useExamWords(locale);
  const [code, setCode] = useState("");
  const [isStarting, setStarting] = useState(false);
  const [problem, setProblem] = useState<{ readonly code?: string; readonly message: string }>();
  const isCodeWrong = needsRoomCode && problem?.code === "room-code-wrong";

  async function start(): Promise<void> {
    setStarting(true);
    setProblem(undefined);
    const failure = await store.start(code);
    setProblem(failure === "offline" ? { message: words.notStarted } : failure);
    setStarting(false);
  }

  return (
    <form
      className={styles.stack}
      onSubmit={(event) => {
        event.preventDefault();
        if (!isStarting) void start();
      }}
    >
      {needsRoomCode && (
        <Field
          name="roomCode"
          label={words.roomCode}
          hint={words.roomCodeHint}
          error={isCodeWrong && <span role="alert">{problem?.message}</span>}
        >
          <TextInput
            required
            maxLength={40}
            autoComplete="off"
            autoCapitalize="characters"
            spellCheck={false}
            translate="no"
            value={code}
            onChange={({ target }) => setCode(target.value)}
          />
        </Field>
      )}
      {problem && !isCodeWrong && (
        <Notice tone="fail" role="alert">
          {problem.message}
        </Notice>
      )}
      <Button kind="primary" type="submit" busy={isStarting}>
        {words.start}
      </Button>
    </form>
  );
}
