import {
  InterceptingCall,
  ServerInterceptingCall,
  status,
  type ChannelOptions,
  type Interceptor,
  type ServerInterceptor,
} from '@grpc/grpc-js';
import { isSameSecret } from '@tribune/platform';
import { tokenOf, withToken } from '../grpc/permission';

/** Refuses a call unless it carries one of the tokens that `tokensOf` returns for its path. Undefined admits every call. */
export function requiringToken(tokensOf: (path: string) => readonly string[] | undefined): ServerInterceptor {
  return ({ path }, call) => {
    const tokens = tokensOf(path);
    if (!tokens) return call as ServerInterceptingCall;
    return new ServerInterceptingCall(call, {
      start: (listen) =>
        listen({
          onReceiveMetadata(metadata, next) {
            if (tokens.some((token) => isSameSecret(tokenOf({ metadata }), token))) next(metadata);
            else call.sendStatus({ code: status.PERMISSION_DENIED, details: 'this call needs pieces.token' });
          },
        }),
    });
  };
}

/** Returns the options with which a client adds that token to all its calls. */
export function sendingToken(token: string): ChannelOptions {
  const interceptor: Interceptor = (options, nextCall) =>
    new InterceptingCall(nextCall(options), {
      start: (metadata, listener, next) => next(withToken(metadata, token), listener),
    });
  return token === '' ? {} : { interceptors: [interceptor] };
}
