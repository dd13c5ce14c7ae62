import type { DecidingIntention, Intention, JwtProvider } from '@tribune/config-entry';
import { nameAtPeer, type CommonState, type Peer } from '@tribune/mesh';
import { partitionOfName } from '@tribune/model';
import type { Message } from '../message';
import { forwardedPattern, gatewayPattern, servicePattern } from './identity-pattern';
import { tokenConditions } from './jwt-conditions';

/** By which certificates callers are recognized. */
export interface Callers extends Pick<CommonState, 'trustDomain'> {
  /** Then the rules name those who are denied. */
  readonly isAllowedByDefault: boolean;
  /** Peered clusters whose services may call. */
  readonly callingPeers: readonly Peer[];
}

/** Callers that an intention decides about, by the certificate of their connection. */
export const principalOf = (one: DecidingIntention, callers: Callers): Message =>
  sources(one, (source) => certificate(identityPattern(source, callers)));

/** Those whose requests it decides about. They may need a token. */
export function requestPrincipal(one: DecidingIntention, callers: Callers, providers: readonly JwtProvider[]): Message {
  const principal = one.intention.SourcePeer === '' ? principalOf(one, callers) : principalOfPeer(one, callers);
  const tokens = tokenConditions(one.intention.JWT, providers).map(([issuer, ...claims]) =>
    claims.length === 0 ? issuer! : allOf([issuer!, allOf(claims)]),
  );
  if (tokens.length === 0) return principal;
  return allOf([principal, tokens.length === 1 ? tokens[0]! : { orIds: { ids: tokens } }]);
}

/** A peer that may call a TCP port connects with its own certificate, and can then name an HTTP port. A denial covers that way, too. */
const principalOfPeer = (one: DecidingIntention, callers: Callers): Message =>
  callers.isAllowedByDefault
    ? { orIds: { ids: [throughGateway(one, callers), principalOf(one, callers)] } }
    : throughGateway(one, callers);

/** Requests from a peered cluster come through a mesh gateway of this one, which says in a header who has sent them. */
const throughGateway = (one: DecidingIntention, callers: Callers): Message =>
  allOf([
    certificate(gatewayPattern(callers.trustDomain, partitionOfName(one.intention.DestinationName))),
    sources(one, (source) => {
      const regex = forwardedPattern(identityPattern(source, callers));
      return { header: { name: 'x-forwarded-client-cert', stringMatch: { safeRegex: { regex } } } };
    }),
  ]);

const sources = ({ intention, exceptions }: DecidingIntention, principal: (source: Intention) => Message): Message =>
  allOf([principal(intention), ...exceptions.map((one) => ({ notId: principal(one) }))]);

const certificate = (identity: string): Message => ({
  authenticated: { principalName: { safeRegex: { regex: `^${identity}$` } } },
});

function identityPattern({ SourceName, SourcePeer }: Intention, { trustDomain, callingPeers }: Callers): string {
  const peer = callingPeers.find(({ name }) => name === SourcePeer);
  return peer
    ? servicePattern(peer.trustDomain, nameAtPeer(SourceName, peer))
    : servicePattern(trustDomain, SourceName);
}

const allOf = (ids: readonly Message[]): Message => (ids.length === 1 ? ids[0]! : { andIds: { ids } });
