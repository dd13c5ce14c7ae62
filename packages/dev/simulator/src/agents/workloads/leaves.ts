import { X509Certificate } from 'node:crypto';
import { leadsTo } from '@tribune/platform';
import type { Agent } from '../deployment';
import type { Leaf } from '../history';
import { LOCAL_SERVICE, TOKENS } from '../settings';
import type { Workload } from './workload';

async function stateOf({ clients, cluster }: Workload, agent: Agent): Promise<Leaf['state']> {
  const get = (path: string) => clients.http(agent, { path: `/agent/connect/ca/${path}`, token: TOKENS.application });
  const [leaf, roots] = [await get(`leaf/${LOCAL_SERVICE}`), await get('roots')];
  if (leaf.status !== 200 || roots.status !== 200) return 'missing';
  const { CertPEM } = JSON.parse(leaf.text) as { CertPEM: string };
  const { Roots } = JSON.parse(roots.text) as { Roots: { RootCert: string }[] };
  const { validFrom, validTo } = new X509Certificate(CertPEM);
  if (cluster.wallMs < Date.parse(validFrom)) return 'not yet valid';
  if (cluster.wallMs > Date.parse(validTo)) return 'expired';
  return Roots.some(({ RootCert }) => leadsTo(CertPEM, RootCert)) ? 'valid' : 'untrusted';
}

/** Fetches the certificate of an agent's service and the roots, as an application of the mesh does. */
export async function fetchLeaf(workload: Workload, agent: Agent): Promise<void> {
  const sentMs = workload.nowMs;
  workload.history.leaves.push({ agent: agent.name, sentMs, state: await stateOf(workload, agent) });
}
