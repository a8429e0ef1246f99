import { Bug, Timer, Trophy } from "lucide";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { LockedMark } from "../_progress/locked-mark";
import type { Challenge } from "./challenges";
import styles from "./challenges.module.css";

const icons = { "break-it": Bug, "practice-exam": Timer, "open-problem": Trophy } as const;

export function ChallengeCards({ challenges }: { readonly challenges: readonly Challenge[] }) {
  return (
    <div className={styles.cards}>
      {challenges.map(({ kind, name, text, links }) => (
        <div key={kind} className={styles.card}>
          <h3>
            <Icon of={icons[kind]} size={18} /> {name}
          </h3>
          <p>{text}</p>
          <ul>
            {links.map(({ label, href, lock }) => (
              <li key={href}>
                <Link href={href}>{label}</Link> {lock && <LockedMark {...lock} />}
              </li>
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}

/** A lesson's challenges, at its end. */
export function LessonChallenges({
  title,
  challenges,
}: {
  readonly title: string;
  readonly challenges: readonly Challenge[];
}) {
  if (challenges.length === 0) return null;
  return (
    <section className={styles.ofLesson} aria-labelledby="lesson-challenges">
      <h2 id="lesson-challenges">{title}</h2>
      <ChallengeCards challenges={challenges} />
    </section>
  );
}
