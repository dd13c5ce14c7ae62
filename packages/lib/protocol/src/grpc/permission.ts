import { status, type Metadata, type ServiceError } from '@grpc/grpc-js';
import { ownedPart } from '@tribune/platform';
import { RpcError } from './server';

/** The metadata with the secret of a request's access token, as in Consul's gRPC API. */
export const TOKEN_METADATA = 'x-consul-token';

/** A request is refused because of its token. */
export const permissionDenied = (sentence: string): RpcError => new RpcError(status.PERMISSION_DENIED, sentence);

/** The sentence of {@link permissionDenied}, from this process or another. */
export function permissionDeniedReason(thrown: unknown): string | undefined {
  if (thrown instanceof RpcError) return thrown.detail.status === status.PERMISSION_DENIED ? thrown.message : undefined;
  const { code, details } = (thrown ?? {}) as Partial<ServiceError>;
  return code === status.PERMISSION_DENIED ? details : undefined;
}

const BEARER = /^Bearer\s+(\S+)/i;

/** Returns the token in an `Authorization` header, or '' if it has none. */
export const bearerToken = (authorization: string | undefined): string =>
  authorization === undefined ? '' : ownedPart(BEARER.exec(authorization)?.[1] ?? '', authorization);

/** The token of a call; '' if it has none. */
export const tokenOf = ({ metadata }: { readonly metadata: Pick<Metadata, 'get'> }): string =>
  String(metadata.get(TOKEN_METADATA)[0] ?? '') || bearerToken(metadata.get('authorization')[0]?.toString());

/** What metadata can hold. No existing token has other characters. */
export const PRINTABLE = /^[\x20-\x7e]*$/;

export function withToken(metadata: Metadata, token: string | undefined): Metadata {
  if (!token) return metadata;
  if (!PRINTABLE.test(token)) throw permissionDenied('ACL not found');
  const own = metadata.clone();
  own.set(TOKEN_METADATA, token);
  return own;
}
