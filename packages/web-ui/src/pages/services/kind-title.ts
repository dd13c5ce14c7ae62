import type { ServiceRow } from '../../live/rows';

const KINDS: Readonly<Record<string, string>> = {
  'connect-proxy': 'proxy',
  'ingress-gateway': 'ingress gateway',
  'mesh-gateway': 'mesh gateway',
  'terminating-gateway': 'terminating gateway',
  'api-gateway': 'API gateway',
  'mcp-server': 'MCP server',
  'ai-agent': 'AI agent',
  'inference-model': 'inference model',
};

export const kindTitle = (kind: string): string => KINDS[kind] ?? kind;

/** A proxy or gateway, or what it is for AI assistants. */
export const kindOf = ({ Kind, AIRole }: Pick<ServiceRow, 'Kind' | 'AIRole'>): string => Kind || AIRole || 'service';
