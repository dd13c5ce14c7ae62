import { text, operations } from '../description/operation';

const COMMON = { limitedAs: 'none', answeredBy: 'agent', tenancy: 'none' } as const;

export const probes = operations(COMMON, {
  'GET /healthz': { summary: 'Whether the process is alive', isProbe: true, answer: text },
  'GET /readyz': {
    summary: 'Whether the agent can serve requests',
    isProbe: true,
    answer: text,
    others: { 503: { description: 'Not ready; the text has the reason', content: text } },
  },
  'GET /metrics': { summary: 'Metrics for Prometheus', needs: ['agent:read'], answer: text },
});
