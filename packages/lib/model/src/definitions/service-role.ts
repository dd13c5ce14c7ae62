import { AI_ROLES } from '@tribune/http-api';
import type { JsonObject, JsonValue } from '../catalog';
import type { DefinitionProblem } from './definition-problem';

/** The metadata that tells it: filters find it, and all versions keep it. */
export const AI_ROLE_KEY = 'ai-role';

/** From `ai { role = "mcp-server" }`, as in Consul 2.1. '' for none. */
function roleOf(ai: JsonValue): string {
  // A block in HCL is a list.
  const [block] = [ai].flat() as readonly (JsonObject | null | undefined)[];
  const given = Object.entries(block ?? {}).find(([name]) => name.toLowerCase() === 'role');
  return typeof given?.[1] === 'string' ? given[1] : '';
}

export function withRole(meta: Readonly<Record<string, string>> | null, ai: JsonValue): typeof meta {
  const role = roleOf(ai);
  return role === '' ? meta : { ...meta, [AI_ROLE_KEY]: role };
}

export function roleProblems(ai: JsonValue): readonly DefinitionProblem[] {
  const role = roleOf(ai);
  if (role === '' || AI_ROLES.some((known) => known === role)) return [];
  return [
    {
      kind: 'invalid',
      field: 'AI.Role',
      text: `Invalid AI role ${JSON.stringify(role)}: must be ${AI_ROLES.join(', ')}`,
    },
  ];
}
