import type { ChainRoute, JwtProvider, JwtRequirement } from '@tribune/config-entry';
import type { ApiGatewayListener, ApiGatewayState } from '@tribune/mesh';
import { providerMessage } from '../intentions/jwt-authentication';
import { JWT_FILTER, tokenConditions } from '../intentions/jwt-conditions';
import { anyOfTokens } from '../intentions/permission';
import { extension, typed, type Message } from '../message';

const JWT = 'envoy.extensions.filters.http.jwt_authn.v3';
const RBAC = 'envoy.extensions.filters.http.rbac.v3';
const RBAC_FILTER = 'envoy.filters.http.rbac';

type Tokens = Pick<ApiGatewayState, 'jwtProviders'>;

/** The providers of a route's tokens. One that does not exist can issue none. */
const issuers = ({ Providers }: JwtRequirement, { jwtProviders }: Tokens): readonly JwtProvider[] => {
  const names = new Set((Providers ?? []).map(({ Name }) => Name));
  return jwtProviders.filter(({ Name }) => names.has(Name));
};

const nameOf = (providers: readonly JwtProvider[]): string => providers.map(({ Name }) => Name).join(' or ');

const requirementsOf = ({ upstreams }: ApiGatewayListener): readonly JwtRequirement[] =>
  upstreams
    .flatMap(({ chain }) => [...chain.nodes.values()])
    .flatMap((node) => (node.type === 'router' ? node.routes : []))
    .flatMap(({ definition }) => definition.requires ?? []);

/** The providers whose tokens some route of these listeners asks for. */
export const tokenIssuers = (listeners: readonly ApiGatewayListener[], state: Tokens): readonly JwtProvider[] => [
  ...new Set(listeners.flatMap(requirementsOf).flatMap((one) => issuers(one, state))),
];

/** Verifies tokens, if a route of the listener asks for some. The routes say which, and what must be in them. */
export function tokenFilters(listener: ApiGatewayListener, state: Tokens): readonly Message[] {
  const requirements = requirementsOf(listener);
  if (requirements.length === 0) return [];
  const sets = new Map(requirements.map((one) => issuers(one, state)).map((all) => [nameOf(all), all]));
  sets.delete('');
  return [
    extension(JWT_FILTER, `${JWT}.JwtAuthentication`, {
      providers: Object.fromEntries(tokenIssuers([listener], state).map((one) => [one.Name, providerMessage(one)])),
      requirementMap: Object.fromEntries([...sets].map(([name, all]) => [name, oneOf(all)])),
    }),
    extension(RBAC_FILTER, `${RBAC}.RBAC`),
  ];
}

const oneOf = (providers: readonly JwtProvider[]): Message => {
  const requirements = providers.map(({ Name }) => ({ providerName: Name }));
  return requirements.length === 1 ? requirements[0]! : { requiresAny: { requirements } };
};

/** What a route asks of the filters for tokens. */
export function tokensOfRoute({ requires }: ChainRoute, state: Tokens): Message {
  if (!requires) return {};
  const providers = issuers(requires, state);
  const known = {
    ...requires,
    Providers: requires.Providers!.filter(({ Name }) => providers.some((one) => one.Name === Name)),
  };
  const policy = { principals: [{ any: true }], permissions: [anyOfTokens(tokenConditions(known, providers))] };
  // Without policies, no request is allowed.
  const rules = providers.length === 0 ? {} : { policies: { token: policy } };
  return {
    typedPerFilterConfig: {
      ...(providers.length > 0 && {
        [JWT_FILTER]: typed(`${JWT}.PerRouteConfig`, { requirementName: nameOf(providers) }),
      }),
      [RBAC_FILTER]: typed(`${RBAC}.RBACPerRoute`, { rbac: { rules } }),
    },
  };
}
