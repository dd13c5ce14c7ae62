/**
 * DNS for services and nodes, answered from memory; needs only the public catalog API.
 * @packageDocumentation
 */
export { createDnsGateway, type DnsGateway } from './gateway';
export type { QueryLimit } from './server/query-limit';
export { dnsBoundsDefaults, type DnsGatewayOptions, type DnsSettings } from './options';
export { validateDnsSettings } from './options-validation';
