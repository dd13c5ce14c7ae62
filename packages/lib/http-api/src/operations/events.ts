import { schema } from '../description/json-schema';
import { json, operations } from '../description/operation';
import { LIMIT, parameter } from '../description/parameters';
import { JOURNAL_KINDS } from '../description/choices';
import { eventSchema } from './past';

const { string, time, list, object, described } = schema;
const MOMENT = 'a time, or how long ago: `2026-12-23T15:04:05Z`, `2h`, `7d`';

const COMMON = { answeredBy: 'servers', hasAnyNamespace: true } as const;

export const events = operations(COMMON, {
  'GET /v1/events': {
    summary: 'What has changed and who did it, the newest first. With `index`, it waits for a matching change',
    needs: 'varies',
    query: [
      ...(['dc', 'stale', 'index', 'wait'] as const),
      parameter(
        'kind',
        'Only changes of these kinds. Can be repeated. Failures and maintenance of a node are of the kind `node`',
        list(schema.oneOf(...JOURNAL_KINDS)),
      ),
      parameter('subject', 'What has changed: `key/app/color`, `key/app/` and below, `service/web`, `node/n1`'),
      parameter('by', 'Part of the description or accessor of a token, of an agent’s name, or of an address'),
      parameter('since', `Only later changes: ${MOMENT}`),
      parameter('until', `Only earlier changes: ${MOMENT}`),
      LIMIT,
      parameter('cursor', '`Next` of the page before'),
    ],
    answer: json(
      object(
        { Events: list(eventSchema) },
        {
          Next: described('For the next page; absent after the last one', string),
          CompleteSince: described('Earlier changes are no longer known; absent if all of the period are', time),
        },
      ),
    ),
  },
});
