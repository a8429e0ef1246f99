/** Turns the stops of a run into frames of its picture, and adds the parts to each. */
import type { FinaleOutline } from "@/cluster/finale/outline";
import type { Stop } from "@/cluster/finale/protocol";
import type { Item } from "@/lib/contract/scene";
import {
  scriptIn,
  type Frame,
  type ScriptItem,
  type ScriptState,
} from "@/lib/contract/scene-script";
import { toText, type WrittenText } from "@/lib/contract/text";
import type { TourScript } from "@/lib/contract/tour";
import type { Locale } from "@/lib/i18n/locales";
import { toScript } from "../demonstration/picture-scripts";
import type { Compiled } from "../store/services";
import { authorOfPart } from "./authorship";
import type { Prediction } from "./question-panel";
import type { Run } from "./use-run";
import { finaleWords } from "./words";

interface Setting {
  readonly outline: FinaleOutline;
  /** The student's files that run. They are undefined while they load. */
  readonly files: Compiled["files"] | undefined;
  readonly locale: Locale;
}

/** The part of a stop that the picture shows. */
type Shown = Partial<Stop> & Pick<Stop, "place" | "places">;

/** Each chapter begins before its command or its fault, with a stop that is undefined. */
export function listStops(chapters: Run["chapters"], id: string): (Stop | undefined)[] {
  return [undefined, ...(chapters[id]?.stops ?? [])];
}

/** Draws the cluster before a fault, and highlights the chosen victim. */
function drawQuestion({ question, victim }: Prediction): Shown {
  const { place, places, victims } = question;
  const marks = victims.find(({ id }) => id === victim)?.marks ?? [];
  const items = places[place]?.items?.map((item): Item =>
    typeof item !== "string" && marks.includes(item.id ?? "") ? { ...item, tone: "new" } : item,
  );
  return { place, places: { ...places, [place]: { ...places[place], items } } };
}

/** The scene's first run is the shown chapter. Its second keeps room for the others. */
export function scriptOf(
  chapters: Run["chapters"],
  shown: string,
  prediction: Prediction | undefined,
  setting: Setting,
): TourScript {
  const { outline, locale } = setting;
  const words = finaleWords[locale];
  const stops = listStops(chapters, shown).map(
    (stop) => stop ?? (prediction && drawQuestion(prediction)),
  );
  const all = Object.values(chapters).flatMap((chapter) => chapter.stops);
  const picture = scriptIn(JSON.stringify(toScript(outline.setting)), locale);
  const labelOf = (place: string): string => picture.places.find(({ id }) => id === place)!.label;
  const runs = [stops, all].map((run) => ({
    chosen: [],
    frames: run.map((stop) => frameOf(stop, setting)),
  }));
  return {
    scene: { ...picture, runs },
    steps: stops.map((stop, index) => {
      const part = outline.parts.find(({ id }) => id === stop?.part);
      const place = stop?.place ?? picture.places[0]!.id;
      return { id: String(index), label: part ? words.name(part) : labelOf(place) };
    }),
  };
}

function frameOf(stop: Shown | undefined, setting: Setting): Frame {
  const { outline, locale } = setting;
  const translate = (text: WrittenText): string => toText(text)[locale];
  const itemOf = (item: Item): ScriptItem => {
    if (typeof item === "string") return { id: item, label: item };
    const { label, id = toText(label).en, tone, from } = item;
    return { id, label: translate(label), ...(tone && { tone }), ...(from && { from }) };
  };
  const stateOf = (place: string): ScriptState => {
    const { items = [], note, tone } = (stop?.places ?? outline.initial)?.[place] ?? {};
    return {
      items: [...drawParts(place, stop, setting), ...items.map(itemOf)],
      ...(note && { note: translate(note) }),
      ...(tone && { tone }),
    };
  };
  const places = Object.keys(outline.setting.places).map((id) => [id, stateOf(id)]);
  return {
    say: "",
    places: Object.fromEntries(places),
    send: (stop?.send ?? []).map(({ label, tone, ...ends }) => ({
      ...ends,
      label: translate(label),
      ...(tone && { tone }),
    })),
    cut: (stop?.cutOff ?? []).map((from) => ({ from, to: "api", arrow: false })),
    ...(stop?.time !== undefined && { time: stop.time }),
  };
}

/** An item's id begins with its author, by which the page styles it. */
function drawParts(
  place: string,
  stop: Shown | undefined,
  { outline, files, locale }: Setting,
): ScriptItem[] {
  const words = finaleWords[locale];
  return outline.parts
    .filter(({ places }) => places.includes(place))
    .map((part) => {
      const author = files && authorOfPart(part, files);
      const isActive = stop?.part === part.id && stop.place === place;
      return {
        id: `part:${author}:${part.id}`,
        label: author ? words.chip[author](part) : words.name(part),
        ...(isActive && { tone: "new" }),
      };
    });
}
