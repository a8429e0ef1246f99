/** The form of one entry of the roster. */
import * as messages from "@/lib/i18n/messages/classes";
import { isStaff, type Member } from "../../model/access";
import { type Fields, fillShown } from "../../model/edits";
import { type PersonInput, requireEntry } from "../members";
import type { EditForm } from "./edit-form";

function listDetails({ name, email, studentNumber, section }: PersonInput): Fields {
  return { name, email, studentNumber, section };
}

export function toMemberFields(member: Member): Fields {
  const { name, email } = member;
  return isStaff(member) ? { name, email } : listDetails(member);
}

export const memberForm: EditForm<PersonInput & { memberId: string }> = {
  load: async (scope, { memberId }) => listDetails(await requireEntry(scope, memberId)),
  read: (input, shown) => fillShown(shown, input),
  write: (input, fields) => ({ ...input, ...fields }),
  describe(name, stored, locale) {
    const labels: Fields = messages[locale].person;
    return [labels[name] ?? name, stored[name]];
  },
};
