/** The content picker: a plain form, which a script gives a search and a count. */
import type { Offer } from "@/lib/classes/lti/deep-link";
import {
  breakItItem,
  type ItemKind,
  labItem,
  lessonItem,
  missionItem,
  parseItem,
  parseLabPart,
} from "@/lib/classes/model/item";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/lti";
import { escapeHtml, framePage, hiddenField } from "./frame-page";

interface Picker {
  readonly locale: Locale;
  readonly ticket: string;
  readonly multiple: boolean;
  readonly offers: readonly Offer[];
  readonly modules: readonly {
    title: string;
    lessons: readonly {
      id: string;
      labs: readonly { id: string }[];
      missions?: readonly { id: string }[];
    }[];
  }[];
}

export function pickerPage({ locale, ticket, multiple, offers, modules }: Picker): Response {
  const t = messages[locale].picker;
  const kindLabels: Record<ItemKind, string | undefined> = {
    lesson: t.lesson,
    lab: t.lab,
    "break-it": t.lab,
    mission: t.mission,
    // Stages and problem sets are listed in folds that name them.
    stage: undefined,
    "problem-set": undefined,
    // The picker does not offer these.
    exam: undefined,
    manual: undefined,
  };

  function describeState({ linked, assigned, covered }: Offer): string | undefined {
    if (linked) return t.linked;
    if (assigned) return t.assigned;
    return covered ? t.covered : undefined;
  }

  function row(offer: Offer, title = offer.label): string {
    const label = kindLabels[parseItem(offer.id).kind];
    const kind = label === undefined ? "" : `<span class="kind">${label}</span> `;
    const state = describeState(offer);
    const notes = [state && `<b>${state}</b>`, offer.points > 0 && t.points(offer.points)];
    const searchText =
      `${offer.label} ${offer.title.en} ${offer.title.zh} ${offer.id}`.toLowerCase();
    return `<label data-text="${escapeHtml(searchText)}">
      <input type="${multiple ? "checkbox" : "radio"}" name="item" value="${escapeHtml(offer.id)}">
      ${kind}<span class="title">${escapeHtml(title)}</span>
      <small>${notes.filter(Boolean).join(" ")}</small></label>`;
  }

  const rowFor = (id: string): string =>
    offers
      .filter((offer) => offer.id === id)
      .map((offer) => row(offer))
      .join("");

  function stageRows(lab: string): string {
    const prefix = `${offers.find(({ id }) => id === labItem(lab))?.title[locale]} · `;
    const stages = offers
      .filter(({ id }) => isStageOf(lab, id))
      .map((offer) => row(offer, offer.label.replace(prefix, "")));
    return stages.length > 1 ? fold("stages", t.stages(stages.length), stages.join("")) : "";
  }

  function labRows(lab: string): string[] {
    const combined = offers.filter(({ id }) => parseLabPart(id)?.lab === lab);
    return [
      rowFor(labItem(lab)),
      stageRows(lab),
      ...combined.map((offer) => row(offer)),
      rowFor(breakItItem(lab)),
    ];
  }

  const sections = modules.map(({ title, lessons }) => {
    const rows = lessons.flatMap((lesson) => [
      rowFor(lessonItem(lesson.id)),
      ...lesson.labs.flatMap(({ id }) => labRows(id)),
      ...(lesson.missions ?? []).map(({ id }) => rowFor(missionItem(id))),
    ]);
    return fold("module", title, rows.join(""));
  });

  const problemSets = offers.filter(({ id }) => parseItem(id).kind === "problem-set");
  sections.push(fold("module", t.problemSets, problemSets.map((offer) => row(offer)).join("")));

  return framePage(
    locale,
    t.title,
    `<p>${multiple ? t.many : t.one}</p>
    <input id="search" class="field" type="search" aria-label="${t.search}" placeholder="${t.search}" hidden>
    <p id="no-match" role="status" data-message="${t.noMatch}"></p>
    <form method="post" action="/api/lti/deep-link">${hiddenField("ticket", ticket)}
      ${sections.join("")}
      <footer><span id="total" role="status" data-message="${t.selected}"></span><button>${t.submit}</button></footer>
    </form>`,
    { script, style },
  );
}

function isStageOf(lab: string, item: string): boolean {
  const target = parseItem(item);
  return target.kind === "stage" && target.lab === lab;
}

const fold = (className: string, title: string, html: string): string =>
  html &&
  `<details class="${className}"><summary>${escapeHtml(title)} <b class="count"></b></summary>${html}</details>`;

const script = `
const form = document.forms[0];
const [search, noMatch, total] = ["search", "no-match", "total"].map((id) => document.getElementById(id));
const folds = [...form.querySelectorAll("details")];
const selectedIn = (element) => element.querySelectorAll(":checked").length;

function count() {
  for (const fold of folds) fold.querySelector(".count").textContent = selectedIn(fold) || "";
  total.textContent = total.dataset.message + " " + selectedIn(form);
  form.querySelector("button").disabled = selectedIn(form) === 0;
}

function filter() {
  const words = search.value.toLowerCase().split(/\\s+/).filter(Boolean);
  for (const row of form.querySelectorAll("label"))
    row.hidden = !words.every((word) => row.dataset.text.includes(word));
  for (const fold of folds) {
    fold.hidden = !fold.querySelector("label:not([hidden])");
    // If the lab itself matches, its stages stay folded.
    const labMatches = fold.matches("label:not([hidden]) + .stages");
    fold.open = words.length > 0 ? !labMatches : selectedIn(fold) > 0;
  }
  noMatch.textContent = folds.every((fold) => fold.hidden) ? noMatch.dataset.message : "";
}

search.hidden = false;
search.addEventListener("input", filter);
form.addEventListener("change", count);
addEventListener("pageshow", count);
`;

const style = `
html { scroll-padding-bottom: 5rem; }
main { display: flex; flex-direction: column; max-width: 48rem; min-height: 100vh; margin-block: 0; padding-top: 1rem; }
main > p { margin-bottom: .5rem; font-size: .875rem; }
#no-match:empty { margin: 0; }
form { display: flex; flex: 1; flex-direction: column; gap: .5rem; }
summary { padding: .5rem .75rem; border-radius: 8px; cursor: pointer; }
summary:hover, label:hover { background: var(--surface-2); }
summary:focus-visible { outline-offset: -2px; }
.module { overflow: clip; border: 1px solid var(--line); border-radius: 8px; background: var(--surface-1); }
.module > summary { font-weight: 600; }
.module > label { border-top: 1px solid var(--line); }
.stages > * { padding-left: 2.5rem; font-size: .875rem; }
.stages > summary { padding-block: .25rem; border-radius: 0; color: var(--ink-2); }
label { display: flex; gap: .75rem; align-items: center; padding: .5rem .75rem; cursor: pointer; }
label:has(:checked) { background: var(--accent-soft); }
label input { flex: none; width: 1rem; height: 1rem; margin: 0; accent-color: var(--accent); }
.kind { flex: none; min-width: 3rem; color: var(--ink-2); font-size: .8125rem; }
.title { flex: 1; }
small { display: flex; flex-wrap: wrap; gap: 0 .75rem; justify-content: end; max-width: 35%; color: var(--ink-2); font-size: .8125rem; text-align: end; }
small b { color: var(--accent); font-weight: 600; }
.count:not(:empty) { padding: 0 .5rem; border-radius: 1rem; background: var(--accent); color: var(--ink-inverse); font-size: .8125rem; }
footer { position: sticky; bottom: 0; display: flex; gap: 1rem; align-items: center; justify-content: space-between;
  margin-top: auto; padding: .75rem 0; border-top: 1px solid var(--line); background: var(--surface-0); }
`;
