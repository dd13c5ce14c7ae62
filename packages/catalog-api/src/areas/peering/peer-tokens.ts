import type { IncomingHttpHeaders } from 'node:http';
import type { Grant } from '@tribune/acl';
import { grantForPeer, PEER_SECRET } from '@tribune/federation';
import { Caller } from '@tribune/pipeline';
import type { Query } from '@tribune/platform/http';
import type { Origin } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import { RequestTokens } from '../../http/request-tokens';

/** The secret of a peered cluster takes the place of an access token. */
export class PeerTokens extends RequestTokens {
  constructor(view: View) {
    const resolve = (secret: string): Grant => grantForPeer(view.tables, secret);
    super({ isEnabled: true, defaultPolicy: 'deny', resolve }, () => '');
  }

  override callerOf(headers: IncomingHttpHeaders, _query: Query, origin: Origin): Caller {
    return new Caller(String(headers[PEER_SECRET] ?? ''), this.access, origin);
  }
}
