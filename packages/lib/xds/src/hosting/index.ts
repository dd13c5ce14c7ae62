/** What a server needs for proxies before the first one connects. */
export type { ProxyServicesOptions } from '../server/proxy-services';
export { LeaderlessDrain } from './leaderless-drain';
export { OwnXds, type OwnXdsOptions } from './own-xds';
export type { OwnServer } from './small-mesh';
