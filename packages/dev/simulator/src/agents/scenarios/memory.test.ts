import { noLeaks } from '../checkers/cluster';
import { History } from '../history';
import { resourcesOf, withCluster, withFormerFault } from '../outside-jest';

const FORGETS_NO_SOCKET = ['catalog-api/dist/http/http-server.js', 'this.sockets.delete(socket);', ''] as const;

test('noLeaks finds a planted leak of memory, and nothing else', () =>
  withFormerFault({ edits: [FORGETS_NO_SOCKET] }, () =>
    withCluster({ seed: 1, hasAcls: false, servers: 1, clientAgents: 0 }, async (cluster) => {
      const server = cluster.servers[0]!;
      const history = new History([server.name], [server.name]);
      const [before] = resourcesOf([server]);
      for (let count = 0; count < 100; count++) await cluster.json(server, 'GET /catalog/nodes');
      await cluster.timeline.sleep(1_000);
      history.resources.push({ agent: server.name, before: before!, after: resourcesOf([server])[0]! });
      expect([...noLeaks(history)]).toEqual([
        expect.stringMatching(/^server-1 has 100 more entries of catalog-api.dist.http.http-server.js:/),
      ]);
    }),
  ));
