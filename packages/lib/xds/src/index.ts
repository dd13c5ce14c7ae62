/**
 * Configures Envoy proxies.
 * @packageDocumentation
 */
export { resourcesOf, type Resources } from './resources/resources';
export { envoyAccessLog } from './resources/listener/access-log';
export type { Message } from './resources/message';
