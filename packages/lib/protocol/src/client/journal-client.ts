import {
  status,
  type Client,
  type ClientUnaryCall,
  type Metadata,
  type requestCallback,
  type ServiceError,
} from '@grpc/grpc-js';
import { messageOf, systemClock } from '@tribune/platform';
import type { JournalApi, JournalPage, JournalQuery } from '../api/journal';
import { pageFromWire, queryToWire } from '../grpc/journal-wire';
import type { JournalProto, Received, Sent } from '../grpc/messages';
import { withToken } from '../grpc/permission';
import { RpcError } from '../grpc/server';
import { unavailable } from '../grpc/state-service';
import type { Connection } from '../link/connection';
import { declinedOrUnreached, linkOf, type LinkSource } from '../link/server-link';

type Callback = requestCallback<Received<JournalProto['ReadResponse']>>;
type JournalStub = Client & {
  read(
    request: Sent<JournalProto['ReadRequest']>,
    metadata: Metadata,
    options: { deadline: number },
    done: Callback,
  ): ClientUnaryCall;
};

/** A server takes a fraction of a second for a page, unless it is starting. */
const TIMEOUT_MS = 15_000;

/** The `journal.v1` client. Asks the next server if one does not answer or has no journal. */
export function connectJournal(options: LinkSource): JournalApi & { close(): void } {
  const [link, close] = linkOf(options);
  return {
    async read(query, token, signal) {
      try {
        return await link.call({
          lane: 'requests',
          holdMs: 0,
          send: (connection) => ask(connection, query, token, signal),
          failureOf: (thrown, connection) =>
            isUnavailable(thrown) ? declinedOrUnreached(thrown, connection) : 'refused',
        });
      } catch (thrown) {
        throw isUnavailable(thrown) ? unavailable(detailsOf(thrown)) : errorOf(thrown);
      }
    },
    close,
  };
}

function ask(
  connection: Connection,
  query: JournalQuery,
  token: string | undefined,
  signal: AbortSignal | undefined,
): Promise<JournalPage> {
  signal?.throwIfAborted();
  return new Promise((resolve, reject) => {
    const cancel = (): void => {
      call.cancel();
      reject(signal!.reason as Error);
    };
    const done: Callback = (error, page) => {
      signal?.removeEventListener('abort', cancel);
      if (error) reject(error);
      else resolve(pageFromWire(page!));
    };
    const options = { deadline: systemClock.wallMs() + TIMEOUT_MS };
    const stub = connection.stubOf<JournalStub>('tribune.journal.v1.Journal');
    const call = stub.read(queryToWire(query), withToken(connection.metadata, token), options, done);
    signal?.addEventListener('abort', cancel, { once: true });
  });
}

const isUnavailable = (thrown: unknown): boolean => {
  const { code } = thrown as Partial<ServiceError>;
  return code === status.UNAVAILABLE || code === status.DEADLINE_EXCEEDED;
};

const detailsOf = (thrown: unknown): string => (thrown as Partial<ServiceError>).details ?? messageOf(thrown);

/** What the same journal in this process throws. */
function errorOf(thrown: unknown): unknown {
  const { code } = thrown as Partial<ServiceError>;
  return typeof code === 'number' ? new RpcError(code, detailsOf(thrown)) : thrown;
}
