import { binary, text, operations } from '../description/operation';
import { parameter } from '../description/parameters';
import { schema } from '../description/json-schema';

const COMMON = { limitedAs: 'none', answeredBy: 'agent', tenancy: 'none' } as const;

export const debug = operations(COMMON, {
  'GET /debug/pprof/{profile}': {
    summary: 'A profile of the process, with `enable_debug`: `profile`, `heap`, `goroutine`, `trace` or `cmdline`',
    needs: ['operator:read'],
    query: [parameter('seconds', 'How long to record', schema.integer)],
    answer: { ...binary('application/octet-stream'), ...text },
  },
});
