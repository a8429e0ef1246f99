/**
 * A webhook did not return a valid response. This is not a denial: the webhook's failurePolicy
 * decides what happens to the request.
 */
export class CallingWebhookError extends Error {
  readonly webhookName: string;

  constructor(webhookName: string, reason: string) {
    super(`failed calling webhook ${JSON.stringify(webhookName)}: ${reason}`);
    this.name = "CallingWebhookError";
    this.webhookName = webhookName;
  }
}
