import { Controller } from '@nestjs/common';
import { goDurationProblem, parseGoDuration } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';
import type { Call } from '../../call';
import type { Reply } from '../../reply';
import { Serves } from '../../route';
import { EventStreams } from './event-streams';
import { topicsOf } from './topic';

const HEARTBEAT_MS = { default: 1_000, min: 1_000, max: 60_000 };

/** Server-Sent Events: snapshots of what a client asks for, then all changes. */
@Controller()
export class StreamController {
  constructor(private readonly streams: EventStreams) {}

  @Serves('GET /v1/watch')
  watch(call: Call): Promise<Reply> {
    const { query } = call;
    // Browsers repeat the request as it was, with the id of the last event in this header.
    const since = revisionOf('Last-Event-ID', call.header('last-event-id')) || revisionOf('since', query.get('since'));
    const heartbeatMs = heartbeatOf(query.get('heartbeat'));
    const history = query.has('history') ? query.get('history') : undefined;
    return this.streams.open(call, { topics: topicsOf(call), since, history, heartbeatMs, isOnce: query.has('once') });
  }
}

function revisionOf(name: string, text = ''): number {
  const revision = /^\d{0,16}$/.test(text) ? Number(text) : NaN;
  if (!Number.isSafeInteger(revision)) throw badRequest(`Invalid ${name}: "${text}" is not a revision`);
  return revision;
}

function heartbeatOf(text: string): number {
  if (text === '') return HEARTBEAT_MS.default;
  const ns = parseGoDuration(text);
  if (ns === undefined) throw badRequest(`Invalid heartbeat: ${goDurationProblem(text)}`);
  return Math.min(HEARTBEAT_MS.max, Math.max(HEARTBEAT_MS.min, ns / 1e6));
}
