import { lowerCamelCase, type Message } from '../message';
import type { ResourceLists } from '../resource-lists';

export type Messages = readonly Message[];

/** Where a filter goes, as in the arguments of extensions. */
export interface Place {
  readonly Location: string;
  /** The filter that the location is relative to. */
  readonly FilterName: string;
}

const HTTP_MANAGER = 'envoy.filters.network.http_connection_manager';

export const BEFORE_ROUTER: Place = { Location: 'BeforeFirstMatch', FilterName: 'envoy.filters.http.router' };
export const BEFORE_TCP_PROXY: Place = { Location: 'BeforeFirstMatch', FilterName: 'envoy.filters.network.tcp_proxy' };

/** Whether the listener leads to the proxy's own service, or from it to others. */
export const listenerDirection = ({ name }: Message): string =>
  String(name).startsWith('public_listener:') ? 'inbound' : 'outbound';

/** Changes the filters for connections of one direction. */
export const withFilters = (
  resources: ResourceLists,
  direction: string,
  change: (filters: Messages) => Messages,
): ResourceLists => ({
  ...resources,
  listeners: resources.listeners.map((listener) =>
    listenerDirection(listener) === direction
      ? changed(listener, 'filterChains', (chains) => chains.map((chain) => changed(chain, 'filters', change)))
      : listener,
  ),
});

/** Changes how HTTP requests of one direction are handled. */
export const withHttpManagers = (
  resources: ResourceLists,
  direction: string,
  change: (manager: Message) => Message,
): ResourceLists =>
  withFilters(resources, direction, (filters) =>
    filters.map((filter) => {
      if (filter.name !== HTTP_MANAGER) return filter;
      const { typedConfig, ...rest } = lowerCamelCase(filter);
      return { ...rest, typedConfig: change(lowerCamelCase(typedConfig as Message)) };
    }),
  );

export const withHttpFilter = (
  resources: ResourceLists,
  direction: string,
  filter: Message,
  place = BEFORE_ROUTER,
): ResourceLists =>
  withHttpManagers(resources, direction, (manager) =>
    changed(manager, 'httpFilters', (filters) => inserted(filters, filter, place)),
  );

/** Changes a list of messages in a message. Users who write messages themselves choose how members are spelled. */
export function changed(message: Message, member: string, change: (all: Messages) => Messages): Message {
  const spelled = lowerCamelCase(message);
  return { ...spelled, [member]: change((spelled[member] ?? []) as Messages) };
}

/** Without the place, nothing changes. */
export function inserted(filters: Messages, filter: Message, place: Place): Messages {
  const index = indexOf(
    filters.map(({ name }) => name),
    place,
  );
  return index === undefined ? filters : [...filters.slice(0, index), filter, ...filters.slice(index)];
}

function indexOf(names: readonly unknown[], { Location, FilterName }: Place): number | undefined {
  if (Location === 'First') return 0;
  if (Location === 'Last') return names.length;
  const found = Location.endsWith('FirstMatch') ? names.indexOf(FilterName) : names.lastIndexOf(FilterName);
  if (found < 0) return undefined;
  return Location.startsWith('After') ? found + 1 : found;
}
