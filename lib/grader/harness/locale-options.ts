import { notAvailable } from "../../contract/language/unavailable";
import { printInline } from "./print";
import { refuse } from "./redefine";

type Supported = Readonly<Record<string, readonly unknown[]>>;
type Options<S extends Supported> = { [Name in keyof S]?: S[Name][number] };

/**
 * Returns the options of a call such as `toLocaleString`. The server's engine has no locale data,
 * so other locales are refused, and so is every option's value that is not `supported`.
 */
export function checkLocale<const S extends Supported>(
  method: string,
  locales: unknown,
  options: unknown,
  supported: S,
  supportedLocales = /^en(-US)?$/i,
): Options<S> {
  const locale: unknown = Array.isArray(locales) ? locales[0] : locales;
  if (locale !== undefined && !supportedLocales.test(locale as string)) {
    refuse(
      notAvailable(`${method} (${printInline(locale).slice(0, 100)})`, {
        en: "The only locale is en-US. Leave the locale out.",
        zh: "实验只支持 en-US，请去掉 locale 参数。",
      }),
    );
  }
  const given = Object.entries(options === undefined ? {} : (options as object));
  for (const [name, value] of given) {
    if (
      value !== undefined &&
      !(Object.hasOwn(supported, name) && supported[name]?.includes(value))
    ) {
      refuse(
        notAvailable(`${method} ${printInline({ [name]: value }).slice(0, 100)}`, {
          en: "Labs have no data on languages or time zones. Leave this option out.",
          zh: "实验里没有语言和时区数据，请去掉这个选项。",
        }),
      );
    }
  }
  return Object.fromEntries(given) as Options<S>;
}
