import { validHeaders } from '@tribune/platform/http';
import type { RequestTokens } from './request-tokens';

interface HeaderOptions {
  readonly responseHeaders: Readonly<Record<string, string>>;
}

/** `http_config.response_headers`: names and values alternate. As in Consul, one with an impossible name is left out. */
export const configuredHeaders = ({ responseHeaders }: HeaderOptions): readonly string[] =>
  validHeaders(Object.entries(responseHeaders).flat());

/** Headers of every answer of an endpoint. */
export function endpointHeaders(options: HeaderOptions, tokens: RequestTokens): readonly string[] {
  return [...standardHeaders(tokens), ...configuredHeaders(options)];
}

/** Returns the part of those headers that a server's response to a client agent has, too. */
export function standardHeaders({ access }: RequestTokens): readonly string[] {
  return ['Vary', 'Accept-Encoding', 'X-Consul-Default-Acl-Policy', access.defaultPolicy];
}
