import { extension } from '../message';

const FILTERS = 'envoy.extensions.filters.listener';

/** Finds out where a connection was meant to go before the system sent it to the proxy. */
export const ORIGINAL_DESTINATION = extension(
  'envoy.filters.listener.original_dst',
  `${FILTERS}.original_dst.v3.OriginalDst`,
);

/** Reads the server name of a TLS handshake. */
export const TLS_INSPECTOR = extension(
  'envoy.filters.listener.tls_inspector',
  `${FILTERS}.tls_inspector.v3.TlsInspector`,
);

/** Recognizes HTTP. */
export const HTTP_INSPECTOR = extension(
  'envoy.filters.listener.http_inspector',
  `${FILTERS}.http_inspector.v3.HttpInspector`,
);
