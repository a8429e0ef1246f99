/** Applies a tool's model to the repository: which notes are pages, in which language, and in what outline. */
import path from "node:path";
import { isLocale } from "@/lib/i18n/locales";
import type { Skipped } from "../findings";
import { hidingField } from "../source/front-matter";
import { languageNamed, originalAmong, unmarkAll, withoutMark } from "../source/language-marks";
import { stemOf } from "../source/names";
import { readNoteFile, type Page } from "../source/page";
import { isWithin } from "../source/paths";
import type { Repository } from "../source/repository";
import { textAt, textOfFile } from "../source/settings";
import type { Detected } from "./detect";
import { createDoubtFinder } from "./doubts";
import { Edition } from "./edition";
import { folderOutline } from "./folder-outline";
import { pagesIn, type Outline, type Site } from "./tool";

export interface SitePage extends Page {
  readonly site: Site;
  /** The setting that may keep it private, so that its lesson becomes a draft. */
  readonly doubt?: string | undefined;
}

export interface EditionOutline extends Outline {
  readonly edition: Edition;
}

export interface SitePages {
  /** The pages that no rule excludes. An outline need not list them all. */
  readonly pages: readonly SitePage[];
  /** One for each language. The first is that of the site's main language. */
  readonly outlines: readonly EditionOutline[];
  readonly skipped: readonly Skipped[];
}

/** Tools don't show partials and tables of contents as pages. */
const supportName = /^(?:_(?!index(?:\.|$)).*|LANGS|404|.*\.excalidraw)$/;

export function readPages(repository: Repository, detected: Detected): SitePages {
  const skipped: Skipped[] = [];
  const located = locate(repository, detected);
  const findDoubt = createDoubtFinder(detected);
  const pages = repository.notes.flatMap((file): SitePage[] => {
    const skip = (reason: Skipped["reason"], detail?: string) => (
      skipped.push({ file, reason, detail }),
      []
    );
    const place = located.get(file);
    if (!place) return skip("outside");
    if (place.mark && !isLocale(place.mark)) return skip("language", place.mark);

    const isIncluded = repository.included.has(file);
    // Without a link, it is not a table of contents, which the outline would stand for.
    if (stemOf(file) === "SUMMARY" && !isIncluded)
      return textOfFile(file).includes("](") ? [] : skip("support");
    const isDisabled = place.site.disabledLanguages?.some(
      (code) => languageNamed(code) === place.mark,
    );
    if (isDisabled && !isIncluded) return skip("excluded", `language: ${place.mark}`);
    if (supportName.test(stemOf(file)) && !isIncluded) return skip("support");
    const read = readNoteFile(file, isIncluded);
    if ("reason" in read) return skip(read.reason, read.detail);
    if (isIncluded) return [{ ...read, ...place }];

    const rule = place.site.excludedBy?.(file, read.fields);
    if (rule) return skip("excluded", rule);
    if (file === repository.named) return [{ ...read, ...place }];

    const hiding = hidingField(read.fields) ?? place.site.hiddenBy?.(file, read.fields);
    if (hiding) return skip("hidden-page", hiding);
    return [{ ...read, ...place, doubt: findDoubt(place.site, read) }];
  });
  const paired = withSharedKeys(pages);
  return { pages: paired, outlines: outlinesOf(paired, repository, detected), skipped };
}

type Place = Pick<SitePage, "site" | "path" | "key" | "mark">;

function locate({ notes, root }: Repository, { sites, folder }: Detected): Map<string, Place> {
  const outer = isWithin(root, folder) ? root : folder;
  const unmarked = (file: string) => withoutMark(outer, file, () => true);
  const pageFolders = sites
    .flatMap((site) =>
      site.pageFolders.map((each) => ({ ...each, site, top: each.mountedAt ?? each.folder })),
    )
    .sort((a, b) => b.folder.length - a.folder.length);

  const mounted = notes.flatMap((file) => {
    const home = pageFolders.find((each) => isWithin(each.folder, file));
    if (home) {
      const mark = home.language ? languageNamed(home.language) : unmarked(home.folder).mark;
      const inner = path.sep + path.relative(home.folder, file);
      return { file, home, mark, place: path.join(home.top, home.site.placeOf?.(inner) ?? inner) };
    }
    // A translation may be beside the site's folder, as `docs-zh/` is beside `docs/`.
    const { path: plain, mark } = unmarked(file);
    const original =
      mark && pageFolders.find((each) => isWithin(unmarked(each.folder).path, plain));
    if (!original) return [];
    const place = path.join(original.top, path.relative(unmarked(original.folder).path, plain));
    return { file, home: original, mark, place };
  });

  const places = new Map<string, Place>();
  for (const [top, files] of Map.groupBy(mounted, ({ home }) => home.top)) {
    const { site } = files[0]!.home;
    const declared = [site.languages ?? [], site.disabledLanguages ?? []].flat().map(languageNamed);
    const marks = unmarkAll(
      top,
      files.map(({ place }) => place),
      declared,
    );
    for (const { file, place, mark } of files) {
      const unmarkedPlace = marks.get(place)!;
      const key = path
        .join(unmarked(top).path, path.relative(top, unmarkedPlace.path))
        .replace(/\.\w+$/, "");
      places.set(file, { site, path: unmarkedPlace.path, key, mark: unmarkedPlace.mark ?? mark });
    }
  }
  return places;
}

/** Also pairs the translations whose names differ from their originals'. */
function withSharedKeys(all: readonly SitePage[]): SitePage[] {
  const pages = all.map((page) => ({
    ...page,
    key: textAt(page.fields, "translationKey") ?? page.key.replace(/[/\\](?:readme|_?index)$/i, ""),
  }));
  const versions = Map.groupBy(pages, ({ key }) => key);
  const single = pages.filter(({ key }) => versions.get(key)!.length === 1);
  const [first = [], ...others] = Map.groupBy(single, ({ mark }) => mark).values();
  const originalOf = originalAmong(first.map(({ key }) => key));
  for (const page of others.flat()) page.key = originalOf(page.key) ?? page.key;
  return pages;
}

function outlinesOf(
  pages: readonly SitePage[],
  { named, root, included }: Repository,
  { sites }: Detected,
): EditionOutline[] {
  const tops = [
    root,
    ...sites.flatMap(({ pageFolders }) => pageFolders.map((each) => each.mountedAt ?? each.folder)),
  ];
  const byFolders = (editionPages: readonly Page[]) => {
    const fitting = tops.filter((top) => editionPages.every((page) => isWithin(top, page.path)));
    return folderOutline(
      fitting.sort((a, b) => b.length - a.length)[0] ?? path.parse(root).root,
      editionPages,
    );
  };
  const outlines = sites.flatMap((site) => {
    const sitePages = pages.filter((page) => page.site === site);
    return [...Map.groupBy(sitePages, ({ mark }) => mark).values()].map((editionPages) => {
      const edition = new Edition(editionPages);
      const outline = site.outline(edition);
      const listed = new Set(pagesIn(outline.entries));
      // The part of the navigation that could not be read may list the other pages.
      const mayListOthers = Boolean(site.unreadable?.length) && !outline.isExhaustive;
      const others = editionPages.filter(
        (page) => !listed.has(page) && (mayListOthers || included.has(page.file)),
      );
      return { ...outline, entries: [...outline.entries, ...byFolders(others)], edition };
    });
  });
  // The main language has the most listed pages. They count double for an unmarked language, and
  // double for an order from a file. English wins a tie.
  const weightOf = ({ entries, edition, from }: EditionOutline) =>
    new Set(pagesIn(entries)).size * (edition.mark ? 1 : 2) * (from ? 2 : 1) +
    (edition.mark === "en" ? 0.5 : 0);
  outlines.sort((a, b) => weightOf(b) - weightOf(a));
  const isDecided = ({ entries, isExhaustive, from = "" }: Outline) =>
    pagesIn(entries).length > 0 || (isExhaustive && isWithin(named, from));
  if (outlines.some(isDecided)) return outlines;

  // The navigation is missing, or the user has named pages that it does not list.
  return outlines.map(({ edition }) => ({ edition, entries: byFolders(edition.pages) }));
}
