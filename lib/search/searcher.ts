import MiniSearch from "minisearch";
import { withFormalWords } from "./everyday-phrases";
import { indexOptions, placeAt, type IndexFile, type Place } from "./index-file";
import { unpackIndex } from "./packed-index";
import { noSpellings, respeller, type Spellings } from "./spellings";
import { chineseQueryTerms, hasChinese, latinTerms, wordPairs } from "./terms";

export interface Hit extends Place {
  readonly id: number;
  /** The terms of the index that matched. */
  readonly terms: readonly string[];
}

/** The rest of a longer query is ignored. */
export const maxQueryLength = 200;
const mostHits = 10;

/** Turns full-width letters into ASCII, and removes the invisible characters that come with pasted text. */
const plain = (text: string) =>
  text.normalize("NFKC").replace(/\p{Default_Ignorable_Code_Point}/gu, "");

/** A name or a query without any stop word, whether or not that is part of a longer word. */
function keyOf(text: string): string {
  const formal = withFormalWords(text);
  return [...latinTerms(formal), ...chineseQueryTerms(formal, () => false)].join();
}

/** Answers queries from one language's index. */
export class Searcher {
  readonly #file: IndexFile;
  readonly #index: MiniSearch;
  readonly #known: ReadonlySet<string>;
  readonly #respell: (query: string) => string;

  constructor(file: IndexFile, spellings: Spellings = noSpellings) {
    this.#file = file;
    this.#index = MiniSearch.loadJS(unpackIndex(file.index), indexOptions);
    this.#known = new Set(file.index.terms);
    this.#respell = respeller(spellings, (pair) => this.#known.has(pair));
  }

  search(typed: string): Hit[] {
    const query = this.#respell(plain(typed.slice(0, maxQueryLength)));
    const { places } = this.#file;
    const isUnknown = (term: string) => /^[a-z]{4,}$/.test(term) && !this.#known.has(term);
    const results = this.#index.search(withFormalWords(query), {
      tokenize: (text) => [...new Set(this.#termsOf(`${text} ${this.#translationsIn(text)}`))],
      boost: { title: 1.5, keywords: 1.5, within: 0.7, otherTitle: 0.7 },
      // A long section is not less relevant: sections differ in length by their topic.
      bm25: { k: 1.6, b: 0.4, d: 0.3 },
      boostDocument: (id: number) => places.weight[id] ?? 1,
      // A word may be unfinished, or the start of a longer form: "evict" finds "eviction".
      prefix: (term) => /^[a-z]+$/.test(term) && (term.length > 4 || !this.#known.has(term)),
      // Two swapped letters count as two edits.
      fuzzy: (term) => isUnknown(term) && (term.length > 5 ? 2 : 1),
      weights: { prefix: 0.4, fuzzy: 0.9 },
    });
    const hits = results.map(({ id, terms }): Hit => ({
      ...placeAt(this.#file, id as number),
      id: id as number,
      terms,
    }));
    // Stages rank below lessons, unless the query is their lab's title.
    const title = query.trim().toLowerCase();
    const isNamed = ({ kind, within }: Hit) =>
      kind === "stage" && plain(within).toLowerCase() === title;
    const named = hits.filter(isNamed).sort((a, b) => a.id - b.id);
    const first = [...named, ...this.#findDefinitions(query, hits)];
    const others = hits.filter((hit) => !first.some(({ id }) => id === hit.id));
    return [...first, ...others].slice(0, mostHits);
  }

  /** The explanations of the glossary term that is the whole query, apart from words such as "what is". */
  #findDefinitions(query: string, hits: readonly Hit[]): Hit[] {
    const asked = keyOf(query);
    const ids = this.#file.definitions
      .filter(([name]) => asked !== "" && keyOf(name) === asked)
      .map(([, id]) => id);
    return [...new Set(ids)].map(
      (id) => hits.find((hit) => hit.id === id) ?? { ...placeAt(this.#file, id), id, terms: [] },
    );
  }

  #termsOf(text: string): string[] {
    const isKnown = (pair: string) => this.#known.has(pair);
    return [
      ...latinTerms(text),
      ...wordPairs(text).filter(isKnown),
      ...chineseQueryTerms(text, isKnown),
    ];
  }

  /** This language's words for the glossary terms of the other language that are in the query. */
  #translationsIn(query: string): string {
    const words = ` ${latinTerms(query).join(" ")} `;
    const isInQuery = (term: string) =>
      hasChinese(term)
        ? query.replaceAll(" ", "").toLowerCase().includes(term.replaceAll(" ", "").toLowerCase())
        : words.includes(` ${latinTerms(term).join(" ")} `);
    return this.#file.translations.flatMap(([from, to]) => (isInQuery(from) ? [to] : [])).join(" ");
  }
}
