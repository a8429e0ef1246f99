import { toWeightFields } from "@/lib/classes/actions/forms/weights";
import { requireEditable } from "@/lib/classes/model/access";
import { listAssignments } from "@/lib/classes/model/assignments";
import { categoryKindOf, chosenCategories, readCategories } from "@/lib/classes/model/categories";
import * as marking from "@/lib/i18n/messages/class-marking";
import styles from "../../_parts/classes.module.css";
import { ActionForm } from "../../_parts/forms.client";
import { ClassFrame } from "../../_parts/frame";
import {
  hideIfForbidden,
  openClass,
  type PageProps,
  createTitleMetadata,
} from "../../_parts/open-page";
import { WeightFields } from "./weight-fields.client";

export const generateMetadata = createTitleMetadata((_t, locale) => marking[locale].weights.title);

export default async function WeightsPage(props: PageProps<"id">) {
  const page = await openClass(props, "/weights");
  const { t, locale, scope, has } = page;
  const { weights } = marking[locale];
  const classRow = await hideIfForbidden(requireEditable(scope));
  const assignments = await listAssignments(scope);
  const chosen = chosenCategories(assignments);
  const graded = assignments.filter(({ item, points }) => points > 0 || chosen.has(item));
  const titles = new Map(graded.map(({ item, title }) => [item, title[locale]]));
  const categories = readCategories(classRow.categories);
  const lacking = [...(has.labs ? [] : ["lab", "break-it"]), ...(has.missions ? [] : ["mission"])];
  const kinds = new Set([
    ...Object.keys(weights.kinds).filter((kind) => !lacking.includes(kind)),
    // A class keeps its choices for work that has left the course.
    ...categories.flatMap((category) => category.kinds),
    ...graded.map(categoryKindOf),
  ]);
  return (
    <ClassFrame page={page} tab="assignments">
      <h2>{weights.title}</h2>
      <ActionForm
        {...page.action("set-categories")}
        stored={toWeightFields(classRow, assignments)}
        submit={t.save}
        doneText={t.saved}
      >
        <p className={styles.lead}>{weights.text}</p>
        <WeightFields
          locale={locale}
          categories={categories}
          kinds={[...kinds]}
          items={[...titles].map(([item, title]) => ({ item, title, category: chosen.get(item) }))}
        />
      </ActionForm>
      <p className={styles.note}>{weights.note}</p>
    </ClassFrame>
  );
}
