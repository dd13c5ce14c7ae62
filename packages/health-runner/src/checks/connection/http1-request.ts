import type { IncomingMessage } from 'node:http';
import { acceptSloppyAnswer, sendRequest, type Asked } from '@tribune/platform/http';
import type { Attempt } from './attempt';

/** A target must not keep the agent busy with informational responses until the timeout. */
const INFORMATIONAL_MAX = 16;

/** Resolves with the head of the final response. One that switches the protocol is final, too, and has no body. */
export const http1Request = (attempt: Attempt, asked: Asked, body: string): Promise<IncomingMessage> =>
  attempt.step((resolve, reject) => {
    let informational = 0;
    const request = acceptSloppyAnswer(sendRequest(asked, body, resolve));
    request.on('upgrade', resolve).on('connect', resolve).on('error', reject);
    request.on('socket', (socket) => attempt.hold(socket));
    request.on('information', () => {
      if (++informational > INFORMATIONAL_MAX) request.destroy(new Error('too many informational responses'));
    });
  });
