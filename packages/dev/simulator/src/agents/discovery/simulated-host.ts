import type * as Http from 'node:http';
import { text } from 'node:stream/consumers';
import type { SimProcess } from '../../machine/process';
import type { Cluster } from '../cluster';
import { PORTS } from '../settings';
import type { Host } from './host';

export function hostOf(cluster: Cluster): Host {
  const { applications, network, agents } = cluster;
  const machines = [applications, ...agents].map(({ machine }) => machine);
  let count = 0;
  serveDockerEngine(applications);
  return {
    require: (name) => applications.require(name),
    command: (agent, line) => cluster.command(agent, line),
    newAddress() {
      const address = `10.200.${++count >> 8}.${count & 255}`;
      network.attach(applications.machine, address);
      return address;
    },
    agentMachines: {
      install(name, program) {
        for (const { programs } of machines) programs.set(name, program);
        return { close: () => machines.forEach(({ programs }) => programs.delete(name)) };
      },
      define: (agent, services) => agents.find((one) => one === agent)!.configure({ services }),
    },
  };
}

/** Serves the three requests of `docker exec`. The ID of an execution is the name of its program. */
function serveDockerEngine(engine: SimProcess): void {
  const codes = new Map<string, number | undefined>();
  const respond = (path: string, body: string, response: Http.ServerResponse): unknown => {
    const [, , id = '', step] = path.split('/');
    if (step === 'json') return response.end(JSON.stringify({ ExitCode: codes.get(id) }));
    if (step === 'exec')
      return response.writeHead(201).end(JSON.stringify({ Id: (JSON.parse(body) as { Cmd: string[] }).Cmd[0] }));
    codes.set(id, engine.machine.programs.get(id)?.());
    return codes.get(id) === undefined || response.end(Buffer.from('\x01\0\0\0\0\0\0\x04done'));
  };
  const server = engine.require<typeof Http>('node:http').createServer({});
  server.listen({ port: PORTS.docker }).on('request', (request, response) => {
    text(request)
      .then((body) => respond(request.url!, body, response))
      .catch(() => response.destroy());
  });
}
