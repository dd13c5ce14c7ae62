import { decidingIntentions, type DecidingIntention, type Intention } from '@tribune/config-entry';
import type { Sidecar } from '@tribune/mesh';
import { extension, type Message } from '../message';
import { isForSomePaths } from '../route/route-match';
import { jwtAuthentication } from './jwt-authentication';
import { requestsOf } from './permission';
import { principalOf, requestPrincipal } from './principal';

/** What decides who may connect. */
export type Authorization = Pick<
  Sidecar,
  'intentions' | 'isAllowedByDefault' | 'trustDomain' | 'callingPeers' | 'jwtProviders'
>;

/** Refuses connections that the intentions do not allow. */
export const connectionAuthorization = (given: Authorization): Message =>
  extension('envoy.filters.network.rbac', 'envoy.extensions.filters.network.rbac.v3.RBAC', {
    statPrefix: 'connect_authz',
    rules: rules(given, connectionPolicies(given)),
  });

/** Refuses requests that the intentions do not allow. Where these ask for tokens, another filter verifies them first. */
export function requestAuthorization(given: Authorization): readonly Message[] {
  const authentication = jwtAuthentication(given.intentions, given.jwtProviders);
  const authorization = extension('envoy.filters.http.rbac', 'envoy.extensions.filters.http.rbac.v3.RBAC', {
    rules: rules(given, requestPolicies(given)),
  });
  return authentication ? [authentication, authorization] : [authorization];
}

/** Whether the path of a request can decide about it. */
export const guardsPaths = ({ intentions }: Pick<Authorization, 'intentions'>): boolean =>
  intentions.some(({ Permissions }) => Permissions?.some(({ HTTP }) => HTTP && isForSomePaths(HTTP)));

/** Envoy needs only the callers and requests for which the answer is not the default one. */
const rules = ({ isAllowedByDefault }: Authorization, policies: Message): Message => ({
  action: isAllowedByDefault ? 'DENY' : undefined,
  policies: Object.keys(policies).length === 0 ? undefined : policies,
});

function connectionPolicies(given: Authorization): Message {
  const exceptional = deciding(given).filter(({ intention }) => mayConnect(intention) !== given.isAllowedByDefault);
  return policyForAllRequests(exceptional.map((one) => principalOf(one, given)));
}

/** Other peered clusters have no way to connect. */
const deciding = ({ intentions, callingPeers }: Authorization): readonly DecidingIntention[] =>
  decidingIntentions(
    intentions.filter(({ SourcePeer }) => SourcePeer === '' || callingPeers.some(({ name }) => name === SourcePeer)),
  );

/** Whoever may send some requests only may not connect: nothing is known of requests here. */
const mayConnect = (intention: Intention): boolean => intention.Action === 'allow' && !hasPermissions(intention);

const hasPermissions = ({ Permissions }: Intention): boolean => (Permissions ?? []).length > 0;

const policyForAllRequests = (principals: readonly Message[]): Message =>
  principals.length === 0 ? {} : { 'consul-intentions-layer4': { principals, permissions: [{ any: true }] } };

function requestPolicies(given: Authorization): Message {
  const { isAllowedByDefault, jwtProviders } = given;
  const isExceptional = ({ Action }: { readonly Action: string }): boolean =>
    (Action === 'allow') !== isAllowedByDefault;
  const exceptional = deciding(given).filter(({ intention }) =>
    hasPermissions(intention) ? intention.Permissions!.some(isExceptional) : isExceptional(intention),
  );
  const principal = (one: DecidingIntention): Message => requestPrincipal(one, given, jwtProviders);
  const policies: Record<string, unknown> = {};
  for (const [place, one] of exceptional.entries()) {
    const { Permissions } = one.intention;
    if (!Permissions?.length) continue;
    const permissions = Permissions.flatMap((permission, at) =>
      isExceptional(permission) ? [requestsOf(Permissions, at, jwtProviders)] : [],
    );
    policies[`consul-intentions-layer7-${place}`] = { principals: [principal(one)], permissions };
  }
  return {
    ...policies,
    ...policyForAllRequests(exceptional.filter(({ intention }) => !hasPermissions(intention)).map(principal)),
  };
}
