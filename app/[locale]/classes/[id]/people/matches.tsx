/** Prepares the forms in which an instructor says who the class's students are. */
import type { ReactNode } from "react";
import { loadHolders, maxDecisions, type StudentToMatch } from "@/lib/classes/actions/matches";
import { createNamer } from "@/lib/classes/basics/namesakes";
import { nameKey } from "@/lib/classes/basics/person";
import { type Proposal, proposeMatches } from "@/lib/classes/members/proposals";
import { isOccupied } from "@/lib/classes/model/access";
import { compareNames } from "@/lib/classes/reports/filter";
import * as messages from "@/lib/i18n/messages/class-matches";
import { ActionDialog } from "../../_parts/forms.client";
import type { ClassPage } from "../../_parts/open-page";
import type { Option } from "../../_parts/options";
import { UndoMatch } from "../../_parts/undo-match";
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
  { student, candidates, rivals, doubts, suggested, namesake }: Proposal<StudentToMatch>,
): MatchRow["verdict"] {
  const words = messages[locale];
  if (rivals.length > 0) return { status: "failed", text: words.contested };
  if (suggested === student) return { status: "open", text: words.isNew };
  if (candidates.length === 0) return { status: "warning", text: words.notListed };
  if (namesake) return { status: "warning", text: words.onlyName };
  if (doubts.length > 0)
    return { status: "warning", text: doubts.map((each) => words.doubts[each]).join(" · ") };
  if (!suggested) return { status: "warning", text: words.ambiguous };
  return { status: "passed", text: words.fits };
}

export async function Matches({ page, students }: Props): Promise<ReactNode> {
  const { t, locale } = page;
  const words = messages[locale];
  const proposals = proposeMatches(students);
  const shown = proposals.slice(0, maxDecisions);
  const named = new Set(shown.flatMap(({ student, rivals }) => [student, ...rivals]));
  const holders = await loadHolders(
    page.scope,
    [...named].map(({ id }) => id),
  );
  const accountOf = (entry: StudentToMatch) => holders.get(entry.id)?.account ?? entry;
  const describeAccount = (entry: StudentToMatch): string =>
    `${accountOf(entry).name} (${accountOf(entry).email})`;
  const toOption = createOptionMaker(students.filter(({ isUnconfirmed }) => !isUnconfirmed));
  const list = new Intl.ListFormat(locale);

  const rows = shown.map((proposal): MatchRow => {
    const { student, candidates, rivals, suggested, namesake } = proposal;
    const claimants = rivals.filter(({ isUnconfirmed }) => isUnconfirmed).map(describeAccount);
    const taken = rivals.filter(({ isUnconfirmed }) => !isUnconfirmed);
    const hasOwnName = nameKey(accountOf(student).name) === nameKey(student.name);
    return {
      id: student.id,
      name: student.name,
      details: [student.studentNumber, student.section].filter(Boolean).join(" · "),
      account: t.people.account(accountOf(student)),
      verdict: judge(page, proposal),
      notes: [
        ...(claimants.length > 0 ? [words.rivals(list.format(claimants))] : []),
        ...(student.isWaiting ? [words.waiting] : []),
        ...(holders.get(student.id)?.wasRemoved ? [words.wasRemoved] : []),
      ],
      taken: taken.map((entry) => (
        <div key={entry.id}>
          <small>{words.taken(describeAccount(entry))}</small>
          <UndoMatch page={page} member={entry} />
        </div>
      )),
      entries: candidates.map(toOption),
      suggested: suggested?.id,
      namesake: hasOwnName ? namesake?.id : undefined,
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
