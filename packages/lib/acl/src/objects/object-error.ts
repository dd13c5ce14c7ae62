import { CodedError } from '@tribune/platform';

/** A token, policy or role that cannot be stored like this. The texts are Consul's. */
export class ObjectError extends CodedError<{ readonly code: 'OBJECT_INVALID' }> {
  constructor(message: string) {
    super({ code: 'OBJECT_INVALID' }, message);
  }
}
