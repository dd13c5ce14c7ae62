import { settings } from '../settings';
import { places } from './places';
import { href } from './router';

interface SearchPlace {
  readonly title: string;
  /** Other words for it. */
  readonly words?: string;
  readonly to: () => string;
}

const to =
  (...parts: string[]): (() => string) =>
  () =>
    href(...parts);

const ACCESS: readonly SearchPlace[] = [
  { title: 'Tokens', to: to('access', 'tokens') },
  { title: 'New token', words: 'create', to: to('access', 'tokens', 'create') },
  { title: 'Policies', words: 'rules acl', to: to('access', 'policies') },
  { title: 'New policy', words: 'create', to: to('access', 'policies', 'create') },
  { title: 'Roles', to: to('access', 'roles') },
  { title: 'Auth methods', words: 'login single sign-on oidc jwt kubernetes', to: to('access', 'auth-methods') },
  { title: 'Why denied?', words: 'permission explain 403', to: to('access', 'why') },
];

/** Pages within places, and filters that many look for. */
export const searchPlaces = (): readonly SearchPlace[] => [
  { title: 'Services in maintenance', words: 'drain', to: () => `${href('services')}?status=maintenance` },
  { title: 'Critical services', words: 'failed down out', to: () => `${href('services')}?status=critical` },
  { title: 'Nodes in maintenance', words: 'drain', to: () => `${href('nodes')}?status=maintenance` },
  { title: 'Nodes that are down', words: 'critical failed', to: () => `${href('nodes')}?status=critical` },
  { title: 'Locks', words: 'leader election', to: to('sessions') },
  { title: 'Snapshots', words: 'backup', to: to('raft') },
  { title: 'Rate limits', words: 'rate 429 dry run', to: to('limits') },
  { title: 'MCP servers', words: 'ai', to: () => `${href('services')}?kind=mcp-server` },
  { title: 'AI agents', to: () => `${href('services')}?kind=ai-agent` },
  ...(settings.acls && places.some(({ name }) => name === 'access') ? ACCESS : []),
];
