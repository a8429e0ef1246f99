/** How Reconcile describes itself to an LMS. */
import { canvas, scopes, spec } from "./claims";
import { launchUrl } from "./launch";

const name = "Reconcile";
const description = "A course on how Kubernetes works inside";
const wantedScopes = Object.values(scopes);
const pickerSize = { width: 800, height: 600 };
const pickerPlacements = ["assignment_selection", "link_selection", "module_index_menu_modal"];

export const toolConfigurationClaim = `${spec}/lti-tool-configuration` as const;

export const toolUrls = (origin: string) => ({
  launch: launchUrl(origin),
  login: `${origin}/api/lti/login`,
  jwks: `${origin}/api/lti/jwks`,
});

/**
 * The body of the request with which this site registers itself in an LMS (LTI Dynamic
 * Registration). Placements are the menus in which the LMS offers the site. They are a Canvas
 * extension, so no other LMS gets them.
 */
export function registrationRequest(origin: string, isCanvas: boolean): object {
  const { launch, login, jwks } = toolUrls(origin);
  const message = { label: name, target_link_uri: launch };
  return {
    application_type: "web",
    client_name: name,
    response_types: ["id_token"],
    grant_types: ["implicit", "client_credentials"],
    token_endpoint_auth_method: "private_key_jwt",
    initiate_login_uri: login,
    redirect_uris: [launch],
    jwks_uri: jwks,
    scope: wantedScopes.join(" "),
    [toolConfigurationClaim]: {
      domain: new URL(origin).host,
      description,
      target_link_uri: launch,
      claims: ["iss", "sub", "name", "given_name", "family_name", "email"],
      messages: isCanvas
        ? [
            {
              ...message,
              type: "LtiResourceLinkRequest",
              placements: [`${canvas}/course_navigation`],
              [`${canvas}/display_type`]: "new_window",
            },
            {
              ...message,
              type: "LtiDeepLinkingRequest",
              placements: pickerPlacements.map((each) => `${canvas}/${each}`),
              [`${canvas}/launch_width`]: pickerSize.width,
              [`${canvas}/launch_height`]: pickerSize.height,
            },
          ]
        : [{ ...message, type: "LtiDeepLinkingRequest" }],
      ...(isCanvas && { [`${canvas}/privacy_level`]: "public" }),
    },
  };
}

/** What a Canvas admin pastes into a new LTI developer key. */
export function canvasConfiguration(origin: string): object {
  const { launch, login, jwks } = toolUrls(origin);
  const placements = [
    {
      placement: "course_navigation",
      message_type: "LtiResourceLinkRequest",
      windowTarget: "_blank",
    },
    ...pickerPlacements.map((placement) => ({
      placement,
      message_type: "LtiDeepLinkingRequest",
      selection_width: pickerSize.width,
      selection_height: pickerSize.height,
    })),
  ];
  return {
    title: name,
    description,
    oidc_initiation_url: login,
    target_link_uri: launch,
    public_jwk_url: jwks,
    scopes: wantedScopes,
    extensions: [
      {
        platform: "canvas.instructure.com",
        domain: new URL(origin).host,
        privacy_level: "public",
        settings: { text: name, placements },
      },
    ],
  };
}
