import { status, type handleUnaryCall, type ServerWritableStream } from '@grpc/grpc-js';
import { ANONYMOUS_ACCESSOR, type Grant, type LocalAccessControl } from '@tribune/acl';
import { messageOf } from '@tribune/platform';
import { RpcError, senderOf, tokenOf, unary, type CallSender } from '@tribune/protocol';
import type { ReadTables, WatchKey } from '@tribune/state-store';
import { readable } from '@tribune/tenancy';
import { clientOfCall, FollowedState, type StateCollaborators } from '../followed-state';
import { statusOf } from '../status';
import { withGrant, type GrantCollaborators } from '../with-grant';

const failure = (thrown: unknown): RpcError =>
  thrown instanceof RpcError ? thrown : new RpcError(statusOf(thrown), readable(messageOf(thrown)));

/** A call with one answer. */
export const answered = <Request, Response>(
  handle: (request: Request, token: string, sender: CallSender) => Response | Promise<Response>,
): handleUnaryCall<Request, Response> =>
  unary(async (request, call) => {
    try {
      return await handle(request, tokenOf(call), senderOf(call));
    } catch (thrown) {
      throw failure(thrown);
    }
  });

/** The same for a call that needs a known token. */
export const granted = <Request, Response>(
  collaborators: GrantCollaborators,
  handle: (request: Request, grant: Grant, token: string) => Response | Promise<Response>,
): handleUnaryCall<Request, Response> =>
  answered((request, token) => withGrant(collaborators, token, (grant) => handle(request, grant, token)));

/** A call with an answer now and after each change of it. `arranged` may change the order of what is sent. */
export const followed =
  <Request, Response>(
    collaborators: StateCollaborators,
    make: (request: Request, tables: ReadTables) => { readonly watch: readonly WatchKey[]; readonly answer: Response },
    arranged: (answer: Response) => Response = (answer) => answer,
  ) =>
  (call: ServerWritableStream<Request, Response>): void => {
    const ended = new AbortController();
    for (const event of ['cancelled', 'close'] as const) call.on(event, () => ended.abort());
    let last = '';
    const send = (answer: Response): void => {
      const text = JSON.stringify(answer);
      if (text !== last) call.write(arranged(answer));
      last = text;
    };
    new FollowedState(clientOfCall(call), collaborators, ended.signal)
      .follow((tables, grant) => {
        requireToken(collaborators.access, grant);
        const { watch, answer } = make(call.request, tables);
        send(answer);
        return [watch];
      })
      .catch((thrown: unknown) => {
        const { message, detail } = failure(thrown);
        if (!ended.signal.aborted) call.emit('error', { code: detail.status, details: message });
      });
  };

/** Any token will do, but there must be one. */
export function requireToken({ isEnabled }: LocalAccessControl, { accessor }: Grant): void {
  if (isEnabled && accessor === ANONYMOUS_ACCESSOR) throw new RpcError(status.UNAUTHENTICATED, NO_TOKEN);
}

const NO_TOKEN = 'An ACL token must be provided (via the `x-consul-token` metadata field) to call this endpoint';

export const notFound = (message: string): RpcError => new RpcError(status.NOT_FOUND, message);
