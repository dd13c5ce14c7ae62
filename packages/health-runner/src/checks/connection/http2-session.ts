import type { ClientHttp2Session } from 'node:http2';
import type { Socket } from 'node:net';
import type { Attempt } from './attempt';

const OPTIONS = {
  settings: { enablePush: false },
  maxHeaderListPairs: 2_000,
  // Go sends each value of a header, also where only one is usual.
  strictSingleValueFields: false,
};

/** Speaks HTTP/2 on an open connection, which then ends with GOAWAY. Its requests name their own authority. */
export function http2Session(attempt: Attempt, socket: Socket, fail: (failure: unknown) => void): ClientHttp2Session {
  const { connect } = require('node:http2') as typeof import('node:http2');
  const session = connect('http://target', { ...OPTIONS, createConnection: () => socket });
  attempt.hold(socket, () => session.close());
  return session.on('error', fail).on('close', () => fail(CLOSED));
}

export const CLOSED = new Error('connection closed');
