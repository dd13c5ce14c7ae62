import { match, strictEqual } from 'node:assert';
import { startEmpty } from '../../federation/incidents';
import type { Drill } from '../drill';
import { expectNoAnonymousAccess } from './anonymous';
import { bootstrap, followChecklist, NEW_MACHINES, startApplication } from './checklist';
import type { Operator } from './operator';

/** The history and the CA need the cluster's internal secrets. */
async function useInternalSecrets({ cluster, token }: Operator, service: string): Promise<void> {
  for (const server of cluster.servers)
    for (const path of ['/health/timeline/nodes', `/agent/connect/ca/leaf/${service}`])
      await cluster.insist({ path, token }, server);
}

/** New servers restore a backup, whose secrets replace theirs. Everything works again without a restart. */
export const rebuiltCluster: Drill = {
  cluster: NEW_MACHINES,
  async run(cluster) {
    const operator = await followChecklist(cluster);
    const application = await startApplication(operator, operator);
    const { token } = operator;
    const { text } = await cluster.insist({ path: '/snapshot', token, encoding: 'latin1' });

    await application.interrupt(async () => {
      await startEmpty(cluster);
      await bootstrap(operator);
      await useInternalSecrets(operator, 'before');
      await cluster.json(cluster.servers[0]!, 'PUT /snapshot', Buffer.from(text, 'latin1'));
    });

    for (const agent of cluster.agents) {
      await cluster.insist({ path: '/acl/tokens', token }, agent);
      strictEqual((await cluster.ask(agent, 'GET /acl/tokens')).status, 403);
    }
    operator.token = token;
    await useInternalSecrets(operator, 'after');
    match(await operator.type(`kv history -namespace=${cluster.namespace} web/leader`), /changed/);
    await expectNoAnonymousAccess(operator);
    await application.finish();
  },
};

export const rebuiltComponents: Drill = { ...rebuiltCluster, cluster: { ...NEW_MACHINES, layout: 'apart' } };
