/**
 * LTI Deep Linking 2.0: an instructor picks lessons, labs, missions and problem sets, and the LMS
 * adds a link for each.
 */
import { group, sort } from "d3-array";
import { SignJWT } from "jose";
import type { Text } from "@/lib/contract/text";
import { Problem } from "@/lib/i18n/problem";
import type { ClassSite } from "../model/access";
import { loadAssignments } from "../model/assignments";
import {
  listAssignableItems,
  describeItem,
  findItem,
  type Item,
  sharesStage,
} from "../model/catalog";
import { readCategories } from "../model/categories";
import { parseLabPart } from "../model/item";
import { type Launch, spec } from "./claims";
import { createTimeClaims } from "./client";
import { canCreateColumns } from "./columns";
import { ensureAssigned, findCourse, promoteEditor } from "./courses";
import { toolKey } from "./keys";
import { launchUrl } from "./launch";
import { platformOf } from "./platforms";
import { randomSecret, readTicket, redeemTicket } from "./tickets";

export interface Offer extends Item {
  /** The name of its link and its column. If it is assigned, it keeps the name that it got then. */
  readonly columnTitle: Text;
  /** Its name in the list, in the language of the launch. */
  readonly label: string;
  /** The course's class has it as an assignment, and `points` are that assignment's. */
  readonly assigned: boolean;
  /** The course already has a graded link to it. */
  readonly linked: boolean;
  /** An assignment already awards the points for one of its stages, so it is offered with none. */
  readonly covered: boolean;
}

/**
 * The items that an instructor can pick. The course's own come first, in order, followed by the
 * class's assignments that combine several stages of a lab, and its problem sets.
 */
export async function offersFor(site: ClassSite, launch: Launch): Promise<Offer[]> {
  const { db, catalog } = site;
  const course = await findCourse(db, launch);
  const [assignments, links] = course
    ? await Promise.all([
        loadAssignments(site, course.classId),
        db.ltiColumn.findMany({ where: { courseId: course.id, linked: true } }),
      ])
    : [[], []];
  // Ids sort by creation, and an item's column has the points of its oldest assignment.
  const byItem = group(
    sort(assignments, ({ id }) => id),
    ({ item }) => item,
  );
  const assignedIds = [...byItem.keys()];
  const combined = assignedIds
    .filter((id) => parseLabPart(id) !== undefined)
    .flatMap((id) => {
      const item = findItem(catalog, id);
      // The id lists the stages, and `findItem` omits any that the lab has lost. The link has to
      // match the assignment, so it keeps the original id.
      return item ? { ...item, id } : [];
    });
  const problemSets = [...byItem].flatMap(([id, [first]]) =>
    first?.kind === "problem-set" ? { id, title: first.title, points: first.points } : [],
  );
  return [...listAssignableItems(catalog), ...combined, ...problemSets].map((item) => {
    const assignment = byItem.get(item.id)?.[0];
    const covered = !assignment && sharesStage(catalog, item.id, assignedIds);
    return {
      ...item,
      columnTitle: assignment?.columnTitle ?? item.title,
      label: describeItem(catalog, item, launch.locale),
      points: covered ? 0 : (assignment?.points ?? item.points),
      assigned: assignment !== undefined,
      linked: links.some(({ resourceId }) => resourceId === item.id),
      covered,
    };
  });
}

/** The link to an item. With `needsColumn`, it asks the LMS for a column. */
function createLink(offer: Offer, needsColumn: boolean, { locale }: Launch, origin: string) {
  const { id, points } = offer;
  const title = offer.columnTitle[locale];
  return {
    type: "ltiResourceLink",
    title,
    url: launchUrl(origin),
    custom: { item: id },
    window: { targetName: "_blank" },
    ...(needsColumn && {
      lineItem: { label: title, scoreMaximum: points, resourceId: id },
    }),
  };
}

/** The signed message that the browser takes back to the LMS, with the chosen items. */
export async function deepLinkResponse(
  site: ClassSite,
  ticket: string,
  itemIds: readonly string[],
  origin: string,
) {
  const { db } = site;
  const { launch } = await readTicket(db, "pick", ticket);
  const { deepLink, locale } = launch;
  const chosen = (await offersFor(site, launch)).filter(({ id }) => itemIds.includes(id));
  if (chosen.length < new Set(itemIds).size) throw new Problem("not-found");
  if (chosen.length === 0) throw new Problem("lti-nothing-picked");
  if (!deepLink || (chosen.length > 1 && !deepLink.accept_multiple))
    throw new Problem("bad-request");
  await redeemTicket(db, "pick", ticket);
  const platform = await platformOf(db, launch);
  const course = await findCourse(db, launch);
  if (course && !course.class.archivedAt && launch.role === "instructor") {
    await promoteEditor(site, course.classId, launch);
    for (const item of chosen) if (!item.assigned) await ensureAssigned(site, course.classId, item);
  }

  const sendsOnlyTotal =
    course !== null &&
    canCreateColumns(course) &&
    readCategories(course.class.categories).length > 0;
  const graded: string[] = [];
  const links = chosen.map((offer) => {
    const isGraded = offer.assigned || !sharesStage(site.catalog, offer.id, graded);
    if (isGraded && !offer.covered) graded.push(offer.id);
    const needsColumn = isGraded && offer.points > 0 && !offer.linked && !sendsOnlyTotal;
    return createLink(offer, needsColumn, launch, origin);
  });
  const { key, kid } = await toolKey(site);
  const jwt = await new SignJWT({
    ...createTimeClaims(launch.clockAhead),
    nonce: randomSecret(),
    [`${spec}/lti/claim/message_type`]: "LtiDeepLinkingResponse",
    [`${spec}/lti/claim/version`]: "1.3.0",
    [`${spec}/lti/claim/deployment_id`]: launch.deploymentId,
    [`${spec}/lti-dl/claim/content_items`]: links,
    [`${spec}/lti-dl/claim/data`]: deepLink.data ?? undefined,
  })
    .setProtectedHeader({ alg: "RS256", typ: "JWT", kid })
    .setIssuer(platform.clientId)
    .setAudience(platform.issuer)
    .sign(key);
  return { returnUrl: deepLink.deep_link_return_url, jwt, locale };
}
