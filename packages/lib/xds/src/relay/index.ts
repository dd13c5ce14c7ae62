/**
 * What a client agent needs to keep the configuration of its proxies, without the code that computes it.
 * @packageDocumentation
 */
export { storingRelay } from './storing-relay';
export { ProxyRoute } from './proxy-route';
