import type { Sidecar } from '@tribune/mesh';
import { guardsPaths, requestAuthorization } from '../intentions/rules';
import { tellingCallers } from '../listener/forwarded-certificate';
import { FILTERS } from '../listener/http-connection-manager';
import { requestNormalization } from '../listener/request-normalization';
import { extension, type Message } from '../message';
import { rateLimitFilter } from './rate-limits';

/** What a request from another service passes. */
export const requestFilters = (state: Sidecar): readonly Message[] => [
  ...requestAuthorization(state),
  ...rateLimitFilter(state),
  ...(namesCaller(state) ? [CALLER_METADATA] : []),
];

/** How requests are changed. */
export const callerMembers = (state: Sidecar): Message => ({
  ...requestNormalization(state, guardsPaths(state)),
  ...tellingCallers({ ...state, isTold: namesCaller(state) }),
});

const namesCaller = ({ mesh }: Sidecar): boolean => !mesh?.HTTP?.SanitizeXForwardedClientCert;

/** Whether only the filters get the header: it can make messages of gRPC larger than services accept. */
export const hidesCaller = (state: Sidecar): boolean =>
  namesCaller(state) ? state.protocol === 'grpc' : state.callingPeers.length > 0;

const IDENTITY = '.*URI=spiffe://([^/]+.[^/]+)(?:/ap/([^/]+))?/ns/([^/]+)/dc/([^/]+)/svc/([^/;,]+).*';

/** Parts of the caller's name, for access logs and extensions. */
const CALLER_METADATA = extension('envoy.filters.http.header_to_metadata', `${FILTERS}.header_to_metadata.v3.Config`, {
  requestRules: ['trust-domain', 'partition', 'namespace', 'datacenter', 'service'].map((key, place) => ({
    header: 'x-forwarded-client-cert',
    onHeaderPresent: {
      metadataNamespace: 'consul',
      key,
      regexValueRewrite: { pattern: { regex: IDENTITY }, substitution: `\\${place + 1}` },
    },
  })),
});
