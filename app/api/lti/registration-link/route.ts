import * as z from "zod";
import { siteOrigin } from "@/lib/site/classes";
import { mutation } from "@/lib/site/json-route";
import { createRegistrationLink } from "@/lib/classes/lti/registration";
import { database } from "@/lib/db";

export const POST = mutation(z.object({}), ({ viewer, request }) =>
  createRegistrationLink(database(), viewer, siteOrigin(request.headers)),
);
