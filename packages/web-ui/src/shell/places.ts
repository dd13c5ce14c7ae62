import type { ComponentType } from 'preact';
import type { IconName } from '../parts/icon';
import { settings } from '../settings';

export interface Place {
  readonly name: string;
  readonly title: string;
  readonly icon: IconName;
  /** After `G`. */
  readonly key: string;
  /** Daily work, or the cluster itself. */
  readonly group: 'work' | 'cluster';
  /** A feature of the agent without which there is nothing to show. */
  readonly needs?: 'acls' | 'connect' | 'peering' | 'tenants';
  readonly load: () => Promise<PageModule>;
}

/** What `src/pages/<place>/index.tsx` exports. */
export interface PageModule {
  readonly Page: ComponentType;
}

const modules = import.meta.glob<PageModule>('../pages/*/index.tsx');

/** In the order of the sidebar. A place without a page, or without its feature, is left out. */
const ALL: readonly Omit<Place, 'load'>[] = [
  { name: 'overview', title: 'Overview', icon: 'overview', key: 'o', group: 'work' },
  { name: 'services', title: 'Services', icon: 'services', key: 's', group: 'work' },
  { name: 'nodes', title: 'Nodes', icon: 'nodes', key: 'n', group: 'work' },
  { name: 'kv', title: 'Key/value', icon: 'kv', key: 'k', group: 'work' },
  { name: 'sessions', title: 'Sessions', icon: 'sessions', key: 'c', group: 'work' },
  { name: 'queries', title: 'Prepared queries', icon: 'queries', key: 'q', group: 'work' },
  { name: 'approvals', title: 'Approvals', icon: 'approvals', key: 'v', group: 'work' },
  { name: 'intentions', title: 'Intentions', icon: 'intentions', key: 'i', group: 'work', needs: 'connect' },
  { name: 'events', title: 'Events', icon: 'events', key: 'e', group: 'work' },
  { name: 'raft', title: 'Raft', icon: 'raft', key: 'r', group: 'cluster' },
  { name: 'gossip', title: 'Gossip', icon: 'gossip', key: 'g', group: 'cluster' },
  { name: 'mesh', title: 'Mesh', icon: 'mesh', key: 'm', group: 'cluster', needs: 'connect' },
  { name: 'peers', title: 'Peers', icon: 'peers', key: 'p', group: 'cluster', needs: 'peering' },
  { name: 'namespaces', title: 'Namespaces', icon: 'namespaces', key: 't', group: 'cluster', needs: 'tenants' },
  { name: 'limits', title: 'Limits', icon: 'limits', key: 'l', group: 'cluster' },
  { name: 'access', title: 'Access', icon: 'access', key: 'a', group: 'cluster', needs: 'acls' },
];

const loaded = new Map<string, PageModule>();

function loaderOf(name: string): (() => Promise<PageModule>) | undefined {
  const load = modules[`../pages/${name}/index.tsx`];
  if (!load) return undefined;
  return async () => {
    const module = await load();
    loaded.set(name, module);
    return module;
  };
}

/** Returns undefined until the page has been loaded. */
export const loadedPage = (name: string): ComponentType | undefined => loaded.get(name)?.Page;

export const places: readonly Place[] = ALL.flatMap((place) => {
  const load = place.needs && !settings[place.needs] ? undefined : loaderOf(place.name);
  return load ? [{ ...place, load }] : [];
});

/** Also pages that are not in the sidebar, such as `sign-in`. */
export const pageLoader = (name: string): (() => Promise<PageModule>) | undefined =>
  ALL.some((place) => place.name === name) ? places.find((place) => place.name === name)?.load : loaderOf(name);
