import { notFound, redirect } from "next/navigation";
import { classScope } from "@/lib/site/classes";
import { withHiddenTitles } from "@/lib/site/hidden-titles";
import { getViewer } from "@/lib/auth";
import { type ActionName, actions } from "@/lib/classes/actions";
import { isStaff, requireMember } from "@/lib/classes/model/access";
import { loadNamer } from "@/lib/classes/model/member-names";
import { courseHas, getCourse } from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/classes";
import { Problem } from "@/lib/i18n/problem";
import { localizedMetadata, pageLocale, type LocaleProps } from "../../page-locale";
import { clockOf } from "./messages";

export interface PageProps<Name extends string = never> extends LocaleProps<Name> {
  searchParams: Promise<Record<string, string | string[] | undefined>>;
}

export type Query = Readonly<Record<string, string>>;

export function createTitleMetadata(title: (t: typeof messages.en, locale: Locale) => string) {
  return localizedMetadata((locale) => ({
    title: title(messages[locale], locale),
    robots: "noindex",
  }));
}

export async function openPage({ params, searchParams }: PageProps) {
  const locale = await pageLocale(params);
  const query: Query = Object.fromEntries(
    Object.entries(await searchParams).map(([name, value]) => [
      name,
      String(value).replaceAll("\0", ""),
    ]),
  );
  const has = courseHas(await getCourse(locale));
  return { locale, query, has, t: messages[locale], viewer: await getViewer() };
}

/** @param path where a guest comes back to after signing in, below /classes */
export async function openSignedIn(props: PageProps, path = "") {
  const { viewer, ...page } = await openPage(props);
  if (!viewer) {
    redirect(
      `/${page.locale}/sign-in?next=${encodeURIComponent(`/${page.locale}/classes${path}`)}`,
    );
  }
  return { ...page, viewer };
}

/** The forms of these actions keep what was typed until it is saved, however the page ends. */
const actionsWithDrafts: ReadonlySet<ActionName> = new Set<ActionName>([
  "override",
  "task-score",
  "excuse",
  "add-column",
  "update-column",
  "set-categories",
  "assign",
  "assign-many",
  "update-assignment",
  "save-exam",
  "answer-together",
]);

/** The history hides the details of these actions from students who have not seen the solutions. */
const actionsOnSolutions: ReadonlySet<ActionName> = new Set<ActionName>([
  "save-exam",
  "exam-solutions",
  "drop-task",
  "correct-entry",
  "accept-line",
  "task-score",
]);

/** What every page of a class starts with. */
export async function openClass(props: PageProps<"id">, path = "") {
  const { id } = await props.params;
  const page = await openSignedIn(props, `/${id}${path}`);
  const scope = await classScope(page.viewer, id);
  const me = await hideIfForbidden(requireMember(scope));
  const catalog = isStaff(me) ? await withHiddenTitles(scope.catalog) : scope.catalog;
  return {
    ...page,
    scope: { ...scope, catalog },
    me,
    staff: isStaff(me),
    editable: me.role === "instructor" && !me.class.archivedAt,
    base: `/${page.locale}/classes/${id}`,
    time: clockOf(page.locale, me.class.timeZone),
    /** Use it wherever a page names a member, so that staff can tell namesakes apart. */
    nameOf: await loadNamer(scope, me),
    /** The props that point a form at one of the class's actions. */
    action: (name: ActionName, values?: object) => ({
      locale: page.locale,
      url: `/api/classes/${id}/${name}`,
      values,
      asksReason: actions[name].asksReason(values ?? {}),
      isReasonSecret: actionsOnSolutions.has(name),
      draftKey: actionsWithDrafts.has(name)
        ? [me.id, name, JSON.stringify(values ?? {})].join(" ")
        : undefined,
    }),
  };
}

export type ClassPage = Awaited<ReturnType<typeof openClass>>;

/** A page that the viewer may not see looks like one that does not exist. */
export async function hideIfForbidden<T>(answer: Promise<T>): Promise<T> {
  const result = await orProblem(answer);
  if (!(result instanceof Problem)) return result;
  if (["not-found", "forbidden", "class-archived"].includes(result.code)) notFound();
  throw result;
}

export function orProblem<T>(answer: Promise<T>): Promise<T | Problem> {
  return answer.catch((error: unknown) => {
    if (error instanceof Problem) return error;
    throw error;
  });
}

export function withQuery(path: string, query: Query): string {
  const search = String(new URLSearchParams(Object.entries(query).filter(([, value]) => value)));
  return search ? `${path}?${search}` : path;
}
