import { strictEqual } from 'node:assert';
import type { Drill } from '../drill';
import { expectNoAnonymousAccess } from './anonymous';
import { createWebPolicy, followChecklist, NEW_MACHINES, startApplication } from './checklist';
import { secretIn } from './operator';
import { sectionOf } from './steps';

/** The guide leads from no ACLs to default-deny, and no request of an application fails. */
export const enablingAcls: Drill = {
  cluster: { ...NEW_MACHINES, hasAcls: false },
  async run(cluster) {
    const step = sectionOf('access-control', 'Enable ACLs in a running cluster');
    const operator = await followChecklist(cluster);
    const application = await startApplication(operator, operator);
    const expectAnonymous = async (status: number): Promise<void> => {
      for (const agent of cluster.agents)
        strictEqual((await cluster.clients.http(agent, { path: '/kv/web/leader', token: '' })).status, status);
    };

    await operator.restartAll(step(1).settings());
    operator.token = secretIn(await operator.follow(step(2)));
    for (const agent of cluster.agents) await operator.follow(step(3), { NODE: agent.name }, agent);
    await createWebPolicy(operator);
    application.token = secretIn(await operator.type('acl token create -policy-name web -service-identity web'));
    await application.register();
    await expectAnonymous(200);
    await operator.restartAll(step(5).settings());
    await expectNoAnonymousAccess(operator);
    await application.finish();

    await expectAnonymous(403);
    strictEqual((await operator.type('intention check web db')).trim(), 'Allowed');
    await operator.follow(step('If you have missed'), { POLICY: 'web' });
    await expectAnonymous(200);
  },
};
