/** The sentences of a summary that name the commands at the beginning of a chain. */
import { deepEqual } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { Root } from "./explanation";
import type { PendingStep, ExplanationBuilder } from "./explanation-builder";
import { groupedBy, say } from "./words";

/** One sentence for the commands that only an unknown step leads to. It blames none of them. */
export function describeCandidates(builder: ExplanationBuilder, roots: readonly Root[]): Text[] {
  if (roots.length === 0) return [];
  const groups = [...groupedBy(roots, ({ step }) => String(step)).values()].slice(-5);
  const subjects = groups.map((group) => {
    const { object, command, step } = group[0]!;
    const names = group.flatMap(({ field }) => (field ? `\`${field}\`` : [])).join(", ");
    return object && names
      ? say(
          `${names} of ${builder.label(object)} (step ${step})`,
          `${builder.label(object)} 的 ${names}（第 ${step} 步）`,
        )
      : say(`\`${command}\` (step ${step})`, `\`${command}\`（第 ${step} 步）`);
  });
  const en = subjects.map((one) => one.en).join("; ");
  const zh = subjects.map((one) => one.zh).join("；");
  return [
    say(
      `why cannot tell whether any of this matters: ${en}.`,
      `why 无法判断以下各项是否与此有关：${zh}。`,
    ),
  ];
}

export function rootSentence(
  builder: ExplanationBuilder,
  pending: PendingStep,
  step: number,
  isFurther: boolean,
): Text {
  const { command, certainFields: fields, tracked, version } = pending;
  // A command that applies a file does not name its object.
  const target =
    tracked && fields.size === 0 && !command?.includes(tracked.name) ? builder.label(tracked) : "";
  const where = say(
    `(step ${step}${target && `, ${target}`})`,
    `（第 ${step} 步${target && `，${target}`}）`,
  );
  if (!tracked || fields.size === 0) {
    return say(
      `It ${isFurther ? "also " : ""}goes back to \`${command}\` ${where.en}.`,
      `${isFurther ? "另一个" : ""}起因是 \`${command}\`${where.zh}。`,
    );
  }
  const names = [...fields].map((one) => `\`${one}\``).join(", ");
  const label = builder.label(tracked);
  if ([...fields].every((one) => builder.value(version, one) === undefined)) {
    return say(
      `\`${command}\` left ${label} without ${names} ${where.en}.`,
      `执行 \`${command}\` 之后，${label} 没有 ${names}${where.zh}。`,
    );
  }
  const current = builder.at(tracked)?.version ?? version;
  const isReplaced = [...fields].every(
    (one) => !deepEqual(builder.value(version, one), builder.value(current, one)),
  );
  return say(
    `${isReplaced ? "An earlier value of " : ""}${names} of ${label} came from \`${command}\` ${where.en}.`,
    `${label} 的 ${names} ${isReplaced ? "早先的值" : ""}来自 \`${command}\`${where.zh}。`,
  );
}
