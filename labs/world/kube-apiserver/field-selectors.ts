import { newBadRequest, parseFieldSelector } from "@reconcile/api";
import type { CustomResourceDefinition, Filter, RequestInfo } from "@reconcile/api";
import { queryOf } from "../apiserver/query";
import { errorResponse } from "../apiserver/responses";
import { metadataFields } from "../apiserver/selection";
import type { KindOf } from "../registry/serving";

function fieldsIn(url: string): string[] {
  try {
    return parseFieldSelector(queryOf(url).query.get("fieldSelector") ?? "").requirements.map(
      ({ field }) => field,
    );
  } catch {
    // The router reports a selector that cannot be parsed.
    return [];
  }
}

type DefinitionOf = (group: string, resource: string) => CustomResourceDefinition | undefined;

/** Refuses a field selector that asks for a field which the kind does not offer. It would silently match nothing. */
export function withFieldSelectors(kindOf: KindOf, definitionOf: DefinitionOf): Filter {
  function refusalOf(
    { apiGroup, resource, apiVersion }: RequestInfo,
    field: string,
  ): string | undefined {
    const strategy = kindOf(apiGroup, resource, apiVersion)?.strategy;
    const custom = definitionOf(apiGroup, resource)?.spec.versions.find(
      ({ name }) => name === apiVersion,
    );
    if (!strategy && !custom) return undefined;
    const isOffered =
      Object.hasOwn((strategy?.fieldsOf ?? metadataFields)({}), field) ||
      custom?.selectableFields?.some(({ jsonPath }) => jsonPath === `.${field}`);
    if (isOffered) return undefined;
    return strategy && (strategy.fieldsOf ?? metadataFields) === metadataFields
      ? `"${field}" is not a known field selector: only "metadata.name", "metadata.namespace"`
      : `field label not supported: ${field}`;
  }

  return (next) => (request, context) => {
    const { info } = context;
    if (!info?.isResourceRequest || !request.url.includes("fieldSelector="))
      return next(request, context);
    const refusal = fieldsIn(request.url)
      .map((field) => refusalOf(info, field))
      .find(Boolean);
    return refusal
      ? Promise.resolve(errorResponse(newBadRequest(refusal)))
      : next(request, context);
  };
}
