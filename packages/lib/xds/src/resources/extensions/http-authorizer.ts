import type { ExtensionNamed } from '@tribune/config-entry';
import type { Message } from '../message';
import { stringMatch } from '../route/string-match';
import { headers, timeoutOf } from './target';

type HttpService = NonNullable<ExtensionNamed<'builtin/ext-authz'>['given']['Config']['HttpService']>;
type Matchers = NonNullable<HttpService['AuthorizationResponse']>['AllowedClientHeaders'];

/** Envoy's own for authorizers by gRPC. For those by HTTP, it refuses a listener that names none. */
const TIMEOUT = '0.2s';

/** An authorizer that is asked with HTTP requests instead of gRPC. */
export const httpAuthorizer = (cluster: string, service: HttpService): Message => ({
  // Envoy needs an address, but asks the cluster.
  serverUri: { uri: cluster, cluster, timeout: timeoutOf(service.Target!) ?? TIMEOUT },
  pathPrefix: service.PathPrefix || undefined,
  authorizationRequest: service.AuthorizationRequest ? request(service.AuthorizationRequest) : undefined,
  authorizationResponse: service.AuthorizationResponse ? response(service.AuthorizationResponse) : undefined,
});

const request = ({ HeadersToAdd }: NonNullable<HttpService['AuthorizationRequest']>): Message => ({
  headersToAdd: HeadersToAdd ? headers(HeadersToAdd) : undefined,
});

/** Headers of the request that the authorizer sees. */
export const seenHeaders = (service: HttpService | null): Message | undefined =>
  anyOf(service?.AuthorizationRequest?.AllowedHeaders ?? null);

const response = (given: NonNullable<HttpService['AuthorizationResponse']>): Message => ({
  allowedUpstreamHeaders: anyOf(given.AllowedUpstreamHeaders),
  allowedUpstreamHeadersToAppend: anyOf(given.AllowedUpstreamHeadersToAppend),
  allowedClientHeaders: anyOf(given.AllowedClientHeaders),
  allowedClientHeadersOnSuccess: anyOf(given.AllowedClientHeadersOnSuccess),
  dynamicMetadataFromHeaders: anyOf(given.DynamicMetadataFromHeaders),
});

const anyOf = (matchers: Matchers): Message | undefined =>
  matchers?.length
    ? { patterns: matchers.map(({ SafeRegex, ...matcher }) => stringMatch({ ...matcher, Regex: SafeRegex })) }
    : undefined;
