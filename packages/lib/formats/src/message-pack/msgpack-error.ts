import { CodedError } from '@tribune/platform/coded-error';

/** The bytes are not MessagePack, or a value exceeds a limit. */
export class MsgpackError extends CodedError<{ readonly code: 'MSGPACK' }> {
  constructor(message: string) {
    super({ code: 'MSGPACK' }, message);
  }
}
