import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createMissionPass } from "@/lib/contract/mission";
import type { DailyReviewOutline } from "@/lib/progress/client/daily-review/history";
import type { DailyReviewItem } from "@/lib/progress/client/daily-review/schedule";
import { getProgress } from "@/lib/progress/lessons";
import type { DailyReviewRecord } from "@/lib/progress/daily-review-log";
import { getDailyReviews } from "@/lib/progress/daily-reviews";
import { person } from "@/lib/progress/testing";
import { stream } from "@/lib/sim/random/streams";
import { onEachDatabase } from "@/tests/helpers/databases";
import { Device, type Page } from "./devices";

const course: DailyReviewOutline = {
  lessons: Array.from({ length: 10 }, (_, n) => ({
    id: `lesson-${n}`,
    questions: ["a", "b", "c", "predict:d"],
    generators: [`generator-${n}`],
    missions: n % 3 === 0 ? [`mission-${n}`] : [],
  })),
  missionLab: "cluster",
};
const withoutFirstLesson = { ...course, lessons: course.lessons.slice(1) };

/** The days of the story. The clocks change to summer time on day 13. */
const story = {
  phoneFrom: 4,
  laptopSignsIn: 7,
  phoneSignsIn: 9,
  phoneOffline: [15, 16, 17],
  laptopGetsNoResponses: 21,
  absence: { from: 30, until: 52 },
  lessonRemoved: 55,
};

beforeEach(() => {
  vi.stubEnv("TZ", "America/New_York");
  vi.useFakeTimers({ toFake: ["Date"] });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
});

const setClock = (day: number, hour: number) => vi.setSystemTime(new Date(2027, 2, 1 + day, hour));
const aMinutePasses = () => vi.setSystemTime(Date.now() + 60_000);
const lines = (records: readonly DailyReviewRecord[]): string[] =>
  records.flatMap(({ item, answers }) => answers.map((a) => `${item} ${a.at} ${a.result}`)).sort();

interface Asked {
  readonly day: number;
  readonly device: Device;
  readonly item: DailyReviewItem;
}

/** Studies and reviews, and writes down everything that the site has to keep. */
class Learner {
  readonly log: DailyReviewRecord[] = [];
  readonly asked: Asked[] = [];
  /** The last answer to each question in its lesson, and the day on which it was studied. */
  readonly inLessons = new Map<string, { day: number; correct: boolean; answeredAt: number }>();
  readonly #random = stream(1, "learner");

  async study({ progress }: Page, day: number, lesson: DailyReviewOutline["lessons"][number]) {
    for (const question of lesson.questions) {
      const item = `${lesson.id}/${question}`;
      const answer = async (correct: boolean) => {
        aMinutePasses();
        await progress.answerQuiz(lesson.id, { question, options: ["x"], correct });
        this.inLessons.set(item, { day, correct, answeredAt: Date.now() });
      };
      const correct = this.#random.next() < 0.7;
      await answer(correct);
      if (correct || question !== "a") continue;
      this.log.push({ item, answers: [{ at: Date.now(), result: "missed-in-lesson" }] });
      await answer(true);
    }
    await progress.markLessonRead(lesson.id);
    await progress.recordEvidence(course.missionLab, lesson.missions.map(createMissionPass));
  }

  /** Answers until the session ends, or `most` items. */
  async review({ review }: Page, day: number, device: Device, most = 20) {
    for (let count = 0; count < most; count++) {
      const [item] = (await review.today()).left;
      if (!item) return;
      aMinutePasses();
      const knows = this.#random.next() < 0.8;
      const result = knows ? "right" : item.kind === "mission" ? "skipped" : "wrong";
      await review.record(item, result);
      this.log.push({ item: item.id, answers: [{ at: Date.now(), result }] });
      this.asked.push({ day, device, item });
    }
  }
}

onEachDatabase("sixty days of study and review on two devices", (databases) => {
  it("lose nothing, and ask nothing twice in a day", async () => {
    const db = await databases.fresh();
    const viewer = await person(db);
    const laptop = new Device(db);
    const phone = new Device(db);
    const learner = new Learner();
    /** On these days, one device could not know what the other had asked. */
    const apart = new Set<number>();

    for (let day = 0; day < 60; day++) {
      if (day >= story.absence.from && day < story.absence.until) continue;
      const outline = day < story.lessonRemoved ? course : withoutFirstLesson;
      if (day === story.laptopSignsIn) laptop.viewer = viewer;
      if (day === story.phoneSignsIn) phone.viewer = viewer;
      phone.network = story.phoneOffline.includes(day) ? "offline" : "online";
      laptop.network = day === story.laptopGetsNoResponses ? "no-responses" : "online";
      if (!phone.viewer || phone.network !== "online" || laptop.network !== "online")
        apart.add(day);

      setClock(day, 8);
      if (day === story.phoneFrom)
        await phone.visit(outline, (page) => learner.study(page, day, course.lessons[9]!));
      if (day >= story.phoneFrom)
        await phone.visit(outline, (page) => learner.review(page, day, phone, 3));
      setClock(day, 20);
      const lesson = day % 3 === 0 && day < 27 ? course.lessons[day / 3] : undefined;
      await laptop.visit(outline, async (page) => {
        if (lesson) await learner.study(page, day, lesson);
        await learner.review(page, day, laptop);
      });
      // The learner looks again in bed, after midnight.
      setClock(day, 25);
      if (!apart.has(day) && day % 4 === 0) {
        const { done, left } = await phone.visit(outline, ({ review }) => review.today());
        const todays = learner.asked.filter((one) => one.day === day).map(({ item }) => item.id);
        expect(done.map(({ item }) => item.id)).toEqual(todays);
        expect(left.filter(({ id }) => todays.includes(id))).toEqual([]);
      }
    }

    // Nothing was asked twice in a day, or on the day of its lesson, and no session was too long.
    const sessions = new Map<string, Asked[]>();
    for (const one of learner.asked) {
      const name = `day ${one.day}${apart.has(one.day) && one.device === phone ? ", phone" : ""}`;
      sessions.set(name, [...(sessions.get(name) ?? []), one]);
    }
    for (const [name, asked] of sessions) {
      const ids = asked.map(({ item }) => item.id);
      expect(ids, name).toEqual([...new Set(ids)]);
      expect(ids.length, name).toBeLessThanOrEqual(8);
    }
    for (const { day, item } of learner.asked)
      expect(day, item.id).toBeGreaterThan(learner.inLessons.get(item.id)?.day ?? 0);

    // Three weeks away led to one ordinary session, and everything that was studied came back.
    const onReturn = sessions.get(`day ${story.absence.until}`)?.map(({ item }) => item.kind);
    expect(onReturn).toHaveLength(6);
    expect(onReturn?.at(-1)).toBe("mission");
    const everAsked = new Set(learner.asked.map(({ item }) => item.id));
    expect([...learner.inLessons.keys()].filter((id) => !everAsked.has(id))).toEqual([]);
    expect([...everAsked].filter((id) => id.startsWith("generator:"))).toHaveLength(10);
    const missionDays = learner.asked.flatMap((one) =>
      one.item.kind === "mission" ? one.day : [],
    );
    expect(missionDays.length).toBeGreaterThan(3);
    for (const [index, day] of missionDays.slice(1).entries())
      expect(day - missionDays[index]!).toBeGreaterThanOrEqual(7);
    expect(
      learner.asked.filter(
        ({ day, item }) => day >= story.lessonRemoved && item.lesson === "lesson-0",
      ),
    ).toEqual([]);

    // The account and every device, a new one too, have each answer once, and agree on what comes next.
    setClock(62, 12);
    expect(learner.log.length).toBeGreaterThan(200);
    expect(lines((await getDailyReviews(db, viewer, 0)).reviews)).toEqual(lines(learner.log));
    const plans = [];
    for (const device of [laptop, phone, new Device(db, viewer)]) {
      plans.push(
        await device.visit(course, async ({ progress, review }) => {
          expect(lines(await (await progress.opened).all("reviews"))).toEqual(lines(learner.log));
          return review.today();
        }),
      );
    }
    expect(plans[0]?.left).not.toEqual([]);
    expect(plans).toEqual([plans[0], plans[0], plans[0]]);

    // The lessons' answers, which instructors see, are as they were given.
    const { quizAnswers } = await getProgress(db, viewer);
    expect(quizAnswers).toHaveLength(learner.inLessons.size);
    for (const { lesson, question, correct, answeredAt } of quizAnswers)
      expect(learner.inLessons.get(`${lesson}/${question}`)).toMatchObject({ correct, answeredAt });

    // An ordinary visit fetches none of the log again.
    await laptop.visit(course, async () => undefined);
    expect(laptop.responses.get("/api/review")).toContain('"reviews":[]');
    expect(laptop.responses.get("/api/progress")).not.toContain("generator:");
  });
});
