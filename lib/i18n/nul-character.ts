import { en, zh } from "./messages/errors";
import { Problem } from "./problem";

const code = "nul-character";

/** The refusal of a text that PostgreSQL cannot store. `place` is the name of its file or field. */
export function nulCharacterIn(place: string): Problem {
  const name = place.replaceAll("\0", "").slice(0, 200);
  return new Problem(code, {}, { en: `${name}: ${en[code]}`, zh: `${name}：${zh[code]}` });
}
