import type { Found } from '../model';

/** Reads Envoy's resources by the field numbers of its API, so that the product's codec is not its own judge. */
type Field = readonly [number: number, value: Buffer | number];

const HEALTHY = 1;
const DENY = 1;

function* fieldsOf(message: Buffer): Iterable<Field> {
  let at = 0;
  const varint = (): number => {
    const byte = message[at++] ?? 0;
    return byte < 128 ? byte : byte - 128 + 128 * varint();
  };
  while (at < message.length) {
    const tag = varint();
    const type = tag & 7;
    const size = type === 1 ? 8 : type === 5 ? 4 : varint();
    yield [tag >> 3, type === 0 ? size : message.subarray(at, (at += size))];
  }
}

/** All values at a path of field numbers. */
function valuesAt<T = Buffer>(message: Buffer, ...[first, ...rest]: number[]): T[] {
  const values = [...fieldsOf(message)].filter(([number]) => number === first).map(([, value]) => value);
  return rest.length === 0 ? (values as T[]) : values.flatMap((value) => valuesAt<T>(value as Buffer, ...rest));
}

const textAt = (message: Buffer, ...path: number[]): string => valuesAt(message, ...path)[0]?.toString() ?? '';

/** Reads `endpoints.lb_endpoints`: `health_status`, `endpoint.address.socket_address.address` and the weight. */
export const healthyEndpoints = (assignment: Buffer): Found[] =>
  valuesAt(assignment, 2, 2)
    .filter((endpoint) => valuesAt<number>(endpoint, 2)[0] === HEALTHY)
    .map((endpoint) => ({ address: textAt(endpoint, 1, 1, 1, 2), weight: valuesAt<number>(endpoint, 4, 1)[0] }));

/** Reads the same endpoints' `socket_address`, with its `port_value`. */
export const healthyTargets = (assignment: Buffer): { readonly host: string; readonly port: number }[] =>
  valuesAt(assignment, 2, 2)
    .filter((endpoint) => valuesAt<number>(endpoint, 2)[0] === HEALTHY)
    .map((endpoint) => ({ host: textAt(endpoint, 1, 1, 1, 2), port: valuesAt<number>(endpoint, 1, 1, 1, 3)[0]! }));

/** Reads `filter_chain_match.server_names`. A mesh gateway's last chain leads to the cluster that has the server name. */
export function clusterFor(listener: Buffer, serverName: string): string {
  const matches = (name: string): boolean =>
    name.startsWith('*') ? serverName.endsWith(name.slice(1)) : serverName === name;
  const chain = valuesAt(listener, 3).find((one) => valuesAt(one, 1, 11).map(String).some(matches));
  return chain ? textAt(chain, 3, 4, 2, 2) : serverName;
}

/** Reads a cluster's `eds_cluster_config`. */
export const needsEndpoints = (cluster: Buffer): boolean => valuesAt(cluster, 3).length > 0;

/** Reads `least_request_lb_config.choice_count`. */
export const hasTooFewChoices = (cluster: Buffer): boolean =>
  valuesAt<number>(cluster, 37, 1, 1).some((count) => count < 2);

/** Reads `typed_config.value` of the `filter_chains.filters` with this name. */
const filtersOf = (listener: Buffer, name: string): Buffer[] =>
  valuesAt(listener, 3, 3)
    .filter((filter) => textAt(filter, 1) === `envoy.filters.network.${name}`)
    .flatMap((filter) => valuesAt(filter, 4, 2));

/** The cluster to which a TCP listener leads. */
export const clusterOf = (listener: Buffer): string =>
  filtersOf(listener, 'tcp_proxy')
    .map((one) => textAt(one, 2))
    .join();

/** Whether a listener's RBAC `rules`, by their `action` and `policies.principals`, admit a certificate's identity. */
export const admits = (listener: Buffer, identity: string): boolean =>
  filtersOf(listener, 'rbac')
    .flatMap((filter) => valuesAt(filter, 1))
    .every((rules) => {
      const isNamed = valuesAt(rules, 2, 2, 2).some((principal) => matches(principal, identity));
      return isNamed !== (valuesAt<number>(rules, 1)[0] === DENY);
    });

/** A principal is `and_ids`, `or_ids`, `any`, `not_id`, or `authenticated` with a regular expression. */
function matches(principal: Buffer, identity: string): boolean {
  const [[kind, value]] = [...fieldsOf(principal)] as [readonly [number, Buffer]];
  if (kind === 1) return valuesAt(value, 1).every((one) => matches(one, identity));
  if (kind === 2) return valuesAt(value, 1).some((one) => matches(one, identity));
  if (kind === 8) return !matches(value, identity);
  return kind === 3 || new RegExp(`^(?:${textAt(value, 2, 5, 2)})$`).test(identity);
}
