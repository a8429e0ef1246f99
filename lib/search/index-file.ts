import MiniSearch, { type Options } from "minisearch";
import { createChineseIndexer } from "./chinese-indexer";
import { withFormalWords } from "./everyday-phrases";
import { packIndex, type PackedIndex } from "./packed-index";
import { noSpellings, spellingsFileName, type Spellings } from "./spellings";
import { latinTerms, wordPairs } from "./terms";

/** A place that a search can lead to. */
export interface Place {
  readonly kind: "lesson" | "stage" | "mission" | "challenge" | "term";
  /** The page's path, with the heading's id. */
  readonly path: string;
  readonly title: string;
  /** The title of the lesson or lab that it is part of. */
  readonly within: string;
  /** Multiplies its score. */
  readonly weight: number;
}

export interface SearchDocument extends Place {
  /** Its title in the course's other language. */
  readonly otherTitle?: string | undefined;
  /** Words that people search for, but that the text may not use. */
  readonly keywords?: string;
  /** Code, messages and other quoted text. */
  readonly literals?: readonly string[];
  readonly text: string;
}

/** All that a query needs. Texts are in files of their own, which are fetched for the snippets. */
export interface IndexFile {
  readonly index: PackedIndex;
  /** A list for each field, which compresses better. A place's position is its id in the index. */
  readonly places: { readonly [Field in keyof Place]: readonly Place[Field][] };
  /** Pairs of a glossary term in the other language and in this one. */
  readonly translations: readonly (readonly [string, string])[];
  /** Each name of a glossary term, in any language, with the id of the place that explains it. */
  readonly definitions: readonly (readonly [name: string, place: number])[];
}

export const indexOptions: Options = {
  fields: ["title", "within", "otherTitle", "keywords", "literals", "text"],
  processTerm: (term) => term,
};

export const indexFileName = "index.json";

/**
 * The file in which a static site names the folder of a language's index. Every edit renames that
 * folder, and would change all pages if they named it.
 */
export const folderRecordPath = (locale: string): string => `/${locale}/search.json`;
const textsPerFile = 8;

/** The file that has a place's text, and the position in it. */
export function textLocation(place: number): { file: string; position: number } {
  return { file: `${Math.floor(place / textsPerFile)}.json`, position: place % textsPerFile };
}

/** The place that has this id in the index. */
export function placeAt({ places }: IndexFile, id: number): Place {
  return {
    kind: places.kind[id]!,
    path: places.path[id]!,
    title: places.title[id]!,
    within: places.within[id]!,
    weight: places.weight[id]!,
  };
}

/** The input of one language's index. */
export interface SearchSource {
  readonly documents: readonly SearchDocument[];
  readonly translations: IndexFile["translations"];
  /** Each name of a glossary term, with the path of its explanation. */
  readonly definitions?: readonly (readonly [name: string, path: string])[];
  readonly spellings?: Spellings;
}

/** The files of one language's index, by name. */
export function searchFiles({
  documents,
  translations,
  definitions = [],
  spellings = noSpellings,
}: SearchSource): Record<string, unknown> {
  const chineseTerms = createChineseIndexer(
    definitions.map(([name]) => name),
    documents.map(({ text }) => text),
  );
  const index = new MiniSearch({
    ...indexOptions,
    stringifyField: (value: string | string[]) => withFormalWords([value].flat().join("\n")),
    tokenize: (text, field) =>
      field === "literals"
        ? text.split("\n").flatMap(wordPairs)
        : [...latinTerms(text), ...chineseTerms(text, field === "text")],
  });
  index.addAll(documents.map((document, id) => ({ ...document, id })));
  const places = {
    kind: documents.map(({ kind }) => kind),
    path: documents.map(({ path }) => path),
    title: documents.map(({ title }) => title),
    within: documents.map(({ within }) => within),
    weight: documents.map(({ weight }) => weight),
  };
  const texts: Record<string, string[]> = {};
  documents.forEach(({ text }, id) => (texts[textLocation(id).file] ??= []).push(text));
  const file: IndexFile = {
    index: packIndex(index.toJSON()),
    places,
    translations,
    definitions: definitions
      .map(([name, path]) => [name, places.path.indexOf(path)] as const)
      .filter(([, place]) => place >= 0),
  };
  return { [indexFileName]: file, [spellingsFileName]: spellings, ...texts };
}
