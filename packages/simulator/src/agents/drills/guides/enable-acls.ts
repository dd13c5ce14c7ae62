import { strictEqual } from 'node:assert';
import type { Drill } from '../drill';
import { Application } from './application';
import { Operator, secretIn } from './operator';
import { sectionOf } from './steps';

const RULES = 'key_prefix "web/" { policy = "write" } session_prefix "" { policy = "write" }';

/** The guide leads from no ACLs to default-deny, and no request of an application fails. */
export const enablingAcls: Drill = {
  cluster: { isBare: true, hasTls: true },
  async run(cluster) {
    const step = sectionOf('access-control', 'Enable ACLs in a running cluster');
    const operator = new Operator(cluster, '');
    const application = await new Application(cluster, cluster.clientAgents[0]!, '').start();
    const expectAnonymous = async (status: number): Promise<void> => {
      for (const agent of cluster.agents)
        strictEqual((await cluster.clients.http(agent, { path: '/kv/web/leader', token: '' })).status, status);
    };

    await operator.restartAll(step(1).settings());
    operator.token = secretIn(await operator.follow(step(2)));
    for (const agent of cluster.agents) await operator.follow(step(3), { NODE: agent.name }, agent);
    await cluster.insist({
      method: 'PUT',
      path: '/acl/policy',
      token: operator.token,
      body: { Name: 'web', Rules: RULES },
    });
    application.token = secretIn(await operator.type('acl token create -policy-name web -service-identity web'));
    await application.register();
    await expectAnonymous(200);
    await operator.restartAll(step(5).settings());
    await application.finish();

    await expectAnonymous(403);
    strictEqual((await operator.type('intention check web db')).trim(), 'Allowed');
    await operator.follow(step('If you have missed'), { POLICY: 'web' });
    await expectAnonymous(200);
  },
};
