import { BookOpen, UserRound } from "lucide";
import type { ReactNode } from "react";
import { labsOf, type Part } from "@/cluster/finale/outline";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { useIsEdited } from "../demonstration/use-is-edited";
import { findGap, ownSources, runsDraft, type Author } from "./authorship";
import { useFinale } from "./context";
import styles from "./part-status.module.css";

export function AuthorBadge({ author }: { readonly author: Author }): ReactNode {
  const { words } = useFinale();
  return (
    <span className={styles.badge} data-author={author}>
      <Icon of={author === "reference" ? BookOpen : UserRound} size={13} />
      {words.authors[author]}
    </span>
  );
}

export function PartSize({ part }: { readonly part: Part }): ReactNode {
  const { words, running } = useFinale();
  if (!running) return null;
  const labs = labsOf(part);
  const count = Object.keys(ownSources(labs, running.files)).length;
  const hasDraft = labs.some((lab) => runsDraft(lab, running));
  return (
    count > 0 && (
      <span className={styles.notes}>
        {words.size(count)}
        {hasDraft && words.withDraft}
      </span>
    )
  );
}

/** Says why a part doesn't run the student's latest code, and where they can continue. */
export function PartNotes({ part }: { readonly part: Part }): ReactNode {
  const { labs } = useFinale();
  const all = labsOf(part);
  // Of a part's two labs, the first unfinished one is the place to continue.
  const unfinished = all.findIndex((lab) => labs[lab]?.next);
  const shown = unfinished < 0 ? all : all.slice(0, unfinished + 1);
  return (
    <span className={styles.notes}>
      {shown.map((lab) => (
        <LabNote key={lab} part={part} id={lab} />
      ))}
    </span>
  );
}

function LabNote({ part, id }: { readonly part: Part; readonly id: string }): ReactNode {
  const { words, labs, running, setAside, services } = useFinale();
  const isEdited = useIsEdited(id, running?.files[id], services.loadDraft);
  const lab = labs[id];
  if (!running) return null;
  if (!lab) return <span>{words.notInCourse}</span>;
  if (setAside.includes(id)) return <span>{words.setAside}</span>;
  if (lab.next && lab.isOptional)
    return <Link href={lab.href}>{words.optionalLab(lab.title)}</Link>;
  if (lab.next) return <Link href={lab.next.href}>{words.continueLab(lab.next.label)}</Link>;
  const gap = findGap(part, id, running, isEdited);
  return (
    gap && (
      <span>
        {words.gaps[gap]} <Link href={lab.href}>{words.openLab}</Link>
      </span>
    )
  );
}
