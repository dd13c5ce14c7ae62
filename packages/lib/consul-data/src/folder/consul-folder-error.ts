import { CodedError } from '@tribune/platform';

/** Consul's data cannot be read, or is not the data of a server. */
export class ConsulFolderError extends CodedError<{ readonly code: 'CONSUL_DATA' }> {
  constructor(message: string, cause?: unknown) {
    super({ code: 'CONSUL_DATA' }, message, { cause });
  }
}
