import { TOKENS, UNVARIED } from '@tribune/testkit';
import { startServers, urlOf } from './servers';
import type { Site } from './stage';

export const PRIMARY = 'dc1';
const SHAPE = { ...UNVARIED, servers: 1, hasAcls: true, hasTls: false, hasTenants: false };

/** Starts two datacenters with ACLs. The secondary one serves the UI. */
export async function startSecondary(): Promise<Site> {
  const primary = await startServers({ ...SHAPE, settings: { primary_datacenter: PRIMARY } });
  const secondary = await startServers({ ...SHAPE, datacenter: 'dc2', primary }).catch(async (error: unknown) => {
    await primary.dispose();
    throw error;
  });
  const close = () => Promise.all([primary.dispose(), secondary.dispose()]);
  return { url: urlOf(secondary), datacenter: secondary.datacenter, secret: TOKENS.operator, close };
}
