import type { MdxComponentMap } from "@/lib/content";
import { jsonIn, scriptIn } from "@/lib/contract/scene-script";
import type { TourRecord, TourScript } from "@/lib/contract/tour";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import { SteppedScene, TourStep } from "@/lib/ui/lecture/figures";
import type { CompiledRecord, CompiledScene, CompiledTour } from "@/lib/ui/mdx/components";
import { SceneFrame } from "@/lib/ui/scene/scene";
import { Recorded, Transcript } from "@/lib/ui/tour/record";

/** The lecture's plan gives each record its tour, and the id of its step. */
interface TourRecordProps extends CompiledRecord {
  readonly tour: CompiledTour;
  readonly step: string;
  /** The screen shows the record's output and the author's explanation, instead of the picture. */
  readonly isOutput?: boolean;
}

/** The components that replace a reader's in a lecture, because those follow the scrolled page. */
export function lectureComponents(locale: Locale, textLocale: Locale): MdxComponentMap {
  const strings = messages[locale].lesson.mdx;
  // React sends an object only once, however many steps use it.
  const scripts = new Map<string, TourScript>();

  function record({ tour, step, isOutput, shows, children, ...props }: TourRecordProps) {
    const { transcript = "", ...said } = jsonIn(props.record, textLocale) as TourRecord;
    if (isOutput) {
      return (
        <>
          <Transcript text={transcript} marked={shows} label={strings.tour.output} />
          {children}
        </>
      );
    }
    const script = scripts.get(tour.name) ?? (jsonIn(tour.script, textLocale) as TourScript);
    scripts.set(tour.name, script);
    return (
      <TourStep
        name={tour.name}
        caption={tour.caption}
        script={script}
        strings={strings.tour}
        step={script.steps.findIndex(({ id }) => id === step)}
      >
        <Recorded record={said} strings={strings.tour} />
      </TourStep>
    );
  }
  return {
    Scene: ({ name, caption, script, children }: CompiledScene) => (
      <SceneFrame name={name} caption={caption} remark={children}>
        <SteppedScene script={scriptIn(script, textLocale)} strings={strings.scene} />
      </SceneFrame>
    ),
    // The plan tells elements apart by their components, so each name has its own.
    TourRecord: (props: TourRecordProps) => record(props),
    Break: (props: TourRecordProps) => record(props),
  };
}
