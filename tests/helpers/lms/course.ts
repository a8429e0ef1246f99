/** A course of the simulated LMS, with its roster and gradebook services. */
import { type LineItem, LmsColumn, type Product, Refusal, type Score } from "./column";

export const spec = "https://purl.imsglobal.org/spec";
const vocabulary = "http://purl.imsglobal.org/vocab";
const inCourse = (role: string) => `${vocabulary}/lis/v2/membership#${role}`;

export type LmsRole =
  "teacher" | "assistant" | "student" | "designer" | "admin" | "test-student" | "observer";

export interface LmsUser {
  id: string;
  role: LmsRole;
  name?: string;
  email?: string;
  studentNumber?: string;
  /** The Canvas account that theirs has been merged into. Only results have its id. */
  mergedInto?: string;
  /** Moodle's "Switch role to Student". */
  switched?: boolean;
}

const canvasRoles: Record<LmsRole, string[]> = {
  teacher: [inCourse("Instructor")],
  assistant: [
    `${vocabulary}/lis/v2/membership/Instructor#TeachingAssistant`,
    inCourse("Instructor"),
  ],
  student: [inCourse("Learner")],
  designer: [inCourse("ContentDeveloper")],
  admin: [`${vocabulary}/lis/v2/institution/person#Administrator`],
  "test-student": [inCourse("Learner"), `${vocabulary}/lti/system/person#TestUser`],
  observer: [inCourse("Mentor")],
};

/** Moodle knows only instructors and learners, and decides by a different capability in links' launches. */
export function rolesOf(
  product: Product,
  user: LmsUser,
  where: "launch" | "deep-link" | "roster",
): string[] {
  if (product === "canvas") return canvasRoles[user.role];
  if (where === "roster") return [user.role === "teacher" ? "Instructor" : "Learner"];
  const teaches = where === "launch" ? user.role !== "student" : user.role === "teacher";
  return [inCourse(teaches && !user.switched ? "Instructor" : "Learner")];
}

export interface ContentItem {
  title: string;
  custom: { item: string };
  lineItem?: LineItem;
}

interface Host {
  readonly url: string;
  readonly product: Product;
  readonly sharesNames: boolean;
}

export class LmsCourse {
  readonly members: LmsUser[] = [];
  readonly links: ContentItem[] = [];
  columns: LmsColumn[] = [];
  scoreRequests = 0;
  resultRequests = 0;
  /** The score request with this number is stored, but a proxy answers it with 504. */
  failsAfterScore?: number;
  /** The users whose scores get a 403. The standard leaves the status of such a refusal open. */
  readonly forbidden = new Set<string>();
  /** The status with which Canvas answers for a concluded course. It depends on a feature flag. */
  concluded?: 404 | 422;
  readonly id: string;
  readonly #host: Host;
  #columnsMade = 0;

  constructor(host: Host, id: string) {
    this.#host = host;
    this.id = id;
  }

  /** Moodle's URLs have a query. */
  url(path: string): string {
    const { url, product } = this.#host;
    return `${url}/courses/${this.id}/${path}${product === "moodle" ? "?type_id=1" : ""}`;
  }

  /** Canvas gives every assignment a column, whether or not the tool asked for one. */
  addLink(link: ContentItem): void {
    const resourceLinkId = String(this.links.push(link) - 1);
    if (link.lineItem || this.#host.product === "canvas")
      this.addColumn({ label: link.title, scoreMaximum: 0, ...link.lineItem, resourceLinkId });
  }

  addColumn(item: LineItem): LmsColumn {
    const id = this.url(`lineitems/${this.#columnsMade++}`);
    const column = new LmsColumn(this.#host.product, id, item, () =>
      this.members.filter(({ role }) => role === "student").map((student) => student.id),
    );
    this.columns.push(column);
    return column;
  }

  /** A student's course total. Like both products by default, it leaves out empty cells. */
  totalOf(userId: string): { total: number; maximum: number } {
    const graded = this.columns.filter(({ scores }) => userId in scores);
    return {
      total: graded.reduce((sum, { scores }) => sum + (scores[userId] ?? 0), 0),
      maximum: graded.reduce((sum, { scoreMaximum }) => sum + scoreMaximum, 0),
    };
  }

  profileOf({ name, email }: LmsUser): object {
    return this.#host.sharesNames ? { name, email } : {};
  }

  /** Canvas's private keys hide the student number too. Moodle always sends it. */
  numberOf({ studentNumber }: LmsUser): string | undefined {
    return this.#host.sharesNames || this.#host.product === "moodle" ? studentNumber : undefined;
  }

  /** @param granted the scopes of the request's token */
  async serve(request: Request, granted: readonly string[]): Promise<Response> {
    const { method, headers } = request;
    const url = new URL(request.url);
    const [resource, columnId, service] = url.pathname.split("/").slice(3);
    function demand(scopes: string[], type?: string): void {
      if (!scopes.some((scope) => granted.includes(`${spec}/${scope}`)))
        throw new Refusal(401, "The token lacks the scope");
      const sent = headers.get(method === "GET" ? "accept" : "content-type");
      if (type && sent !== `application/vnd.ims.${type}+json`)
        throw new Refusal(400, "Wrong media type");
    }
    const write = "lti-ags/scope/lineitem";

    if (resource === "members") {
      demand(["lti-nrps/scope/contextmembership.readonly"], "lti-nrps.v2.membershipcontainer");
      const members = this.members
        .filter(({ role }) => role !== "admin")
        .map((user) => ({
          ...this.profileOf(user),
          user_id: user.id,
          status: "Active",
          roles: rolesOf(this.#host.product, user, "roster"),
          lis_person_sourcedid: this.numberOf(user),
        }));
      return pageOf(url, members, (page) => ({ members: page }));
    }
    if (service === "scores") this.scoreRequests += 1;
    if (service === "results") this.resultRequests += 1;
    if (this.concluded === 404) throw new Refusal(404, "The specified resource does not exist.");
    if (this.concluded) throw new Refusal(422, "This course has concluded.");
    if (!columnId && method === "GET") {
      demand([write, `${write}.readonly`], "lis.v2.lineitemcontainer");
      return pageOf(url, this.columns.map(describe), (page) => page);
    }
    if (!columnId) {
      demand([write], "lis.v2.lineitem");
      return Response.json(describe(this.addColumn(await readLineItem(request))), { status: 201 });
    }
    const column = this.columns.find(({ id }) => id === this.url(`lineitems/${columnId}`));
    if (!column) throw new Refusal(404, "Line item does not exist");
    if (service === "results") {
      demand(["lti-ags/scope/result.readonly"], "lis.v2.resultcontainer");
      const results = column.listResults(url.searchParams.get("user_id")).map((result) => {
        const member = this.members.find(({ id }) => id === result.userId);
        return { ...result, userId: member?.mergedInto ?? result.userId };
      });
      // Moodle has pages only for a request with a limit.
      if (this.#host.product === "moodle") return Response.json(results);
      return pageOf(url, results, (page) => page);
    }
    if (service === "scores") {
      demand(["lti-ags/scope/score"], "lis.v1.score");
      const score = (await request.json()) as Score;
      if (this.forbidden.has(score.userId)) throw new Refusal(403, "Forbidden");
      column.receive(score);
      if (this.scoreRequests === this.failsAfterScore) throw new Refusal(504, "Gateway Timeout");
    } else if (method === "PUT") {
      demand([write], "lis.v2.lineitem");
      // Moodle erases the resource id of an update that leaves it out.
      const { label, scoreMaximum, resourceId } = await readLineItem(request);
      column.receiveMaximum(scoreMaximum);
      return Response.json(describe(Object.assign(column, { label, resourceId })));
    } else {
      demand([write]);
      if (column.resourceLinkId) throw new Refusal(401, "The line item belongs to a link");
      this.columns = this.columns.filter((each) => each !== column);
    }
    return new Response(null, { status: 204 });
  }
}

function describe({ id, label, scoreMaximum, resourceId, resourceLinkId }: LmsColumn): object {
  return { id, label, scoreMaximum, resourceId, resourceLinkId };
}

async function readLineItem(request: Request): Promise<LineItem> {
  const item = (await request.json()) as LineItem;
  if (!item.label || typeof item.scoreMaximum !== "number") throw new Refusal(400, "Bad Request");
  return item;
}

/** Pages of two, linked as in Canvas. */
function pageOf<T>(url: URL, all: readonly T[], wrap: (page: T[]) => object): Response {
  const end = Number(url.searchParams.get("from")) + 2;
  const next = new URL(url);
  next.searchParams.set("from", String(end));
  const link = `<${next.href}>; rel="${end < all.length ? "next" : "last"}"`;
  return Response.json(wrap(all.slice(end - 2, end)), { headers: { link } });
}
