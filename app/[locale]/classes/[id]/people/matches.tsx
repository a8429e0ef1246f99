/** Prepares the forms in which an instructor says who the class's students are. */
import type { ReactNode } from "react";
import { maxDecisions, type StudentToMatch } from "@/lib/classes/actions/matches";
import { createNamer } from "@/lib/classes/basics/namesakes";
import { type Proposal, proposeMatches } from "@/lib/classes/members/proposals";
import { isOccupied } from "@/lib/classes/model/access";
import { compareNames } from "@/lib/classes/reports/filter";
import * as messages from "@/lib/i18n/messages/class-matches";
import { ActionDialog } from "../../_parts/forms.client";
import type { ClassPage } from "../../_parts/open-page";
import type { Option } from "../../_parts/options";
import { ConfirmStudents, type MatchRow, PairFields } from "./matches.client";

interface Props {
  page: ClassPage;
  students: readonly StudentToMatch[];
}

const listDetails = ({ studentNumber, section, email }: StudentToMatch): string[] =>
  [studentNumber, section, email].filter(Boolean);

/** Returns a function that describes one of these entries in full, for a list to choose from. */
function createOptionMaker(entries: readonly StudentToMatch[]): (entry: StudentToMatch) => Option {
  // Entries that have nothing but a name are told apart by a number.
  const nameOf = createNamer(
    entries.filter(({ studentNumber, email }) => !studentNumber && !email),
  );
  return (entry) => ({
    value: entry.id,
    label: [nameOf(entry), ...listDetails(entry)].join(" · "),
  });
}

function judge(
  { locale }: ClassPage,
  { student, candidates, rivals, doubts, suggested }: Proposal<StudentToMatch>,
): MatchRow["verdict"] {
  const words = messages[locale];
  if (rivals.length > 0) return { status: "failed", text: words.contested };
  if (suggested === student) return { status: "open", text: words.isNew };
  if (candidates.length === 0) return { status: "warning", text: words.notListed };
  if (doubts.length > 0)
    return { status: "warning", text: doubts.map((each) => words.doubts[each]).join(" · ") };
  if (!suggested) return { status: "warning", text: words.ambiguous };
  return { status: "passed", text: words.fits };
}

export function Matches({ page, students }: Props): ReactNode {
  const { locale } = page;
  const words = messages[locale];
  const proposals = proposeMatches(students);
  const toOption = createOptionMaker(students.filter(({ isUnconfirmed }) => !isUnconfirmed));
  const list = new Intl.ListFormat(locale);

  const rows = proposals.slice(0, maxDecisions).map((proposal): MatchRow => {
    const { student, candidates, rivals, suggested } = proposal;
    const rivalNames = rivals.map(({ name, email }) => `${name} (${email})`);
    return {
      id: student.id,
      name: student.name,
      details: listDetails(student).join(" · "),
      verdict: judge(page, proposal),
      notes: [
        ...(rivals.length > 0 ? [words.rivals(list.format(rivalNames))] : []),
        ...(student.isWaiting ? [words.waiting] : []),
      ],
      entries: candidates.map(toOption),
      suggested: suggested?.id,
    };
  });
  const { url } = page.action("confirm-students");
  return <ConfirmStudents locale={locale} url={url} rows={rows} total={proposals.length} />;
}

/** For a student whom no proposal finds, such as one who joined under another name. */
export function MatchByHand({ page, students }: Props): ReactNode {
  const words = messages[page.locale];
  const toOptions = (entries: readonly StudentToMatch[]): Option[] =>
    entries.map(createOptionMaker(entries)).sort((a, b) => compareNames(a.label, b.label));
  const joined = students.filter(isOccupied);
  const free = students.filter(({ userId }) => userId === null);
  if (joined.length === 0 || free.length === 0) return null;

  return (
    <ActionDialog
      {...page.action("confirm-students")}
      label={words.byHand}
      description={words.byHandText}
      submit={words.byHandSubmit}
      look={{ size: "small" }}
    >
      <PairFields locale={page.locale} joined={toOptions(joined)} free={toOptions(free)} />
    </ActionDialog>
  );
}
