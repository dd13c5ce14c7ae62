import { doesNotMatch, match } from 'node:assert';
import { NAMESPACE } from '../settings';
import type { Drill } from './drill';

/** An agent repeats a postponed registration at least this often. */
const RETRY_MS = 25_000;

/** A full namespace postpones registrations until it has room, but never the health of its instances. */
export const fullNamespace: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    const agent = cluster.clientAgents[0]!;
    const after = async (route: string, body?: object, pauseMs = 2_000): Promise<string> => {
      await cluster.json(agent, `PUT ${route}&ns=${NAMESPACE}`, body);
      await cluster.timeline.sleep(pauseMs);
      return (await cluster.ask(agent, `GET /health/service/db?passing&ns=${NAMESPACE}`)).text;
    };
    const register = (Tags: readonly string[]) =>
      after('/agent/service/register?', {
        Name: 'db',
        Tags,
        Check: { TTL: '1h', Status: 'passing', Notes: Tags.join() },
      });
    const Tags: string[] = [];
    await register(Tags);
    for (const tag of ['first', 'second', 'third']) {
      await after(`/namespace/${NAMESPACE}?`, { Quota: { Bytes: 1 } });
      Tags.push(tag);
      doesNotMatch(await register(Tags), new RegExp(tag));
      doesNotMatch(await after('/agent/check/fail/service:db?'), /db/);
      match(await after('/agent/check/pass/service:db?'), /db/);
      doesNotMatch(await after('/agent/service/maintenance/db?enable=true'), /db/);
      match(await after('/agent/service/maintenance/db?enable=false'), /db/);
      match(await after(`/namespace/${NAMESPACE}?`, { Quota: {} }, RETRY_MS), new RegExp(tag));
    }
  },
};
