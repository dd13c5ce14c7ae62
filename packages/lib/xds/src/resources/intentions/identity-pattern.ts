import { gatewayIdentity, isWildcard, serviceIdentity } from '@tribune/model';
import { localName, qualifyLike, type StoredName } from '@tribune/tenancy';
import { literally } from '../route/string-match';

/** Any name. It ends where the next part of an identity begins, or the next part of a header that tells it. */
const ANY = '[^/;,]+';

/** Matches the identity of a service, or of each one that a wildcard covers, in a trust domain, from any datacenter, and no other text. */
export function servicePattern(trustDomain: string, service: StoredName): string {
  const start = serviceIdentity(literally(trustDomain), ANY, qualifyLike(service, ''));
  return isWildcard(service)
    ? start.replace('/ns/*/', `/ns/${ANY}/`) + ANY
    : start + literally(encodeURIComponent(localName(service)));
}

/** Matches the identity of the mesh gateways of a partition. */
export const gatewayPattern = (trustDomain: string, partition: string): string =>
  gatewayIdentity(literally(trustDomain), ANY, partition);

/** Text in quotation marks can contain everything: it is the subject of a certificate. */
const BEFORE_URI = '(?:[^,"]|"(?:[^"\\\\]|\\\\.)*")+;';

/** Matches the header `x-forwarded-client-cert` if the first one who has sent the request has such an identity. */
export const forwardedPattern = (identity: string): string => `^${BEFORE_URI}URI=${identity}(?:[;,].*)?$`;
