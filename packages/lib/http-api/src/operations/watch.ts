import { schema } from '../description/json-schema';
import { text, operations } from '../description/operation';
import { flag, parameter, required } from '../description/parameters';

const COMMON = { limitedAs: 'Subscribe', answeredBy: 'servers', hasAnyNamespace: true } as const;

export const watch = operations(COMMON, {
  'GET /v1/watch': {
    summary: 'Server-Sent Events: what the topics contain (`snapshot`), then each `change` with its revision as the id',
    needs: 'varies',
    query: [
      'dc',
      required(
        parameter(
          'topic',
          'Can be repeated: `services`, `nodes`, `events` (also `services,nodes`), `service:<name>`, `node:<name>`, `kv:<prefix>`',
          schema.list(schema.string),
        ),
      ),
      parameter('since', 'Continues after this revision. The header `Last-Event-ID` does the same', schema.uint64),
      parameter(
        'history',
        'The history that `since` belongs to, or empty. Whenever the cluster has another one, the event `history` names it, and snapshots follow',
      ),
      parameter('once', 'Ends the response when it has all changes so far', flag),
      parameter('heartbeat', 'Time between two signs of life, from `1s` to `60s`. Default: `1s`'),
    ],
    isStream: true,
    answer: { 'text/event-stream': text['text/plain']! },
    others: { 429: { description: 'Too many streams on this agent' } },
  },
});
