import { ServerInterceptingCall, status, type ServerInterceptor } from '@grpc/grpc-js';
import type { AccessControl } from '@tribune/acl';
import { Caller } from '@tribune/pipeline';
import { ownChange, tokenOf } from '@tribune/protocol';
import { unmappedAddress } from '@tribune/platform';
import type { AuditLog } from '../core/calls/audit-log';

/** The log names the address itself. */
const UNUSED = ownChange('');

/** Records each gRPC call. */
export function auditInterceptor(log: AuditLog, access: AccessControl): ServerInterceptor {
  return ({ path }, call) => {
    let end: (result: string) => void = () => undefined;
    return new ServerInterceptingCall(call, {
      start: (next) =>
        next({
          onReceiveMetadata: (metadata, forward) => {
            const request = {
              type: 'GRPCEvent',
              operation: path.slice(path.lastIndexOf('/') + 1),
              endpoint: path,
              remote_addr: unmappedAddress(call.getPeer()),
              user_agent: String(metadata.get('user-agent')[0] ?? ''),
              host: String(metadata.get(':authority')[0] ?? ''),
            } as const;
            end = log.begin(request, new Caller(tokenOf({ metadata }), access, UNUSED));
            forward(metadata);
          },
        }),
      sendStatus: (result, next) => {
        end(status[result.code ?? status.UNKNOWN]);
        next(result);
      },
    });
  };
}
