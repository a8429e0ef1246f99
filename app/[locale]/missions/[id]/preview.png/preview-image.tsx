import { ImageResponse } from "next/og";
import { difficulties, type MissionListing } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";

const size = { width: 800, height: 420 };
const colors = {
  paper: "#fbfaf6",
  ink: "#1d2027",
  muted: "#4c525c",
  accent: "#0b5c7a",
  line: "#d5d3cb",
};

/** The renderer downloads a font for any character that its own lacks, so other text is left out. */
function drawable(text: string): string | undefined {
  const plain = text.replaceAll("`", "");
  return /^[ -~À-ÿ‘’“”]+$/.test(plain) ? plain : undefined;
}

function Card({
  mission,
  locale,
  site,
}: {
  mission: MissionListing;
  locale: Locale;
  site: string;
}) {
  const title = drawable(mission.title[locale]);
  const level = difficulties.indexOf(mission.difficulty);
  return (
    <div
      style={{
        ...size,
        display: "flex",
        flexDirection: "column",
        justifyContent: "space-between",
        padding: "44px 56px",
        background: colors.paper,
        color: colors.muted,
        borderBottom: `12px solid ${colors.accent}`,
        fontSize: 26,
      }}
    >
      <div style={{ color: colors.accent }}>{drawable(site) ?? ""}</div>
      <div style={{ display: "flex", flexDirection: "column", gap: 16 }}>
        <div style={{ display: "block", lineClamp: 2, fontSize: 46, color: colors.ink }}>
          {title ?? mission.id}
        </div>
        <div style={{ display: "block", lineClamp: 2 }}>
          {drawable(mission.summary[locale]) ?? ""}
        </div>
      </div>
      <div style={{ display: "flex", alignItems: "flex-end", gap: 5 }}>
        {difficulties.map((name, i) => (
          <div
            key={name}
            style={{
              width: 10,
              height: 12 + 8 * i,
              background: i <= level ? colors.accent : colors.line,
            }}
          />
        ))}
        <div style={{ marginLeft: 14, lineHeight: 1 }}>{`${mission.minutes} min`}</div>
      </div>
    </div>
  );
}

/** The images, keyed by their content. Anybody may request one, so none is drawn twice. */
const images = new Map<string, Promise<ArrayBuffer>>();

/** A PNG with the mission's title, or with its id if the title is not in Latin letters. */
export function previewImage(
  mission: MissionListing,
  locale: Locale,
  site: string,
): Promise<ArrayBuffer> {
  const key = JSON.stringify([mission, locale, site]);
  const image =
    images.get(key) ??
    new ImageResponse(<Card mission={mission} locale={locale} site={site} />, size).arrayBuffer();
  images.set(key, image);
  return image;
}
