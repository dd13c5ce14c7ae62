import type { IncomingHttpHeaders } from 'node:http';
import { AccessError, ANONYMOUS_ACCESSOR, forOutages, type AccessControl } from '@tribune/acl';
import { Caller } from '@tribune/pipeline';
import { Query } from '@tribune/platform/http';
import { bearerToken, type Origin } from '@tribune/protocol';

/** Finds the token of HTTP requests, as Consul does. */
export class RequestTokens {
  constructor(
    readonly access: AccessControl,
    /** The token of requests that have none. */
    private readonly userToken: () => string,
  ) {}

  /** Requests about access control have no answer without it. */
  requireEnabled(): void {
    if (!this.access.isEnabled) throw new AccessError({ code: 'DISABLED' }, 'ACL support disabled');
  }

  /** Returns whether a request itself names a valid token other than the anonymous one. It never rejects. */
  async hasValid(headers: IncomingHttpHeaders, rawQuery: string): Promise<boolean> {
    const secret = Query.parse(rawQuery)?.get('token') || headerToken(headers);
    if (!this.access.isEnabled || secret === '') return false;
    try {
      const { accessor } = await this.access.resolve(secret);
      // A client agent gives any secret a grant without an accessor if its servers are away, or have no ACLs.
      return accessor !== '' && accessor !== ANONYMOUS_ACCESSOR;
    } catch {
      return false;
    }
  }

  /**
   * The parameter wins over the headers.
   *
   * @param isRescue the request saves a server's own state or reloads its certificates, which must also work after a restart without a quorum
   */
  callerOf(headers: IncomingHttpHeaders, query: Query, origin: Origin, isRescue = false): Caller {
    const given = query.size > 0 ? query.get('token') : '';
    const access = isRescue ? forOutages(this.access) : this.access;
    return new Caller(given || headerToken(headers) || this.userToken(), access, origin);
  }
}

/** `X-Consul-Token`, or `Authorization: Bearer`; '' without. */
export function headerToken(headers: IncomingHttpHeaders): string {
  return (headers['x-consul-token'] as string | undefined) || bearerToken(headers.authorization);
}
