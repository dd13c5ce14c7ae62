import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '@tribune/testkit';
import { goProgram, RunningClient } from '../../../src/client-program';
import { blockAfter, nextNumber, OPERATOR, register, type TokenUser } from './token-user';

const NO_INSTANCES = /65535 down/;

export const consulTemplate: TokenUser = {
  heading: 'consul-template',
  needs: ['go'],
  node: 'nginx-1',
  symptoms: {
    'service "web"': NO_INSTANCES,
    'node_prefix ""': NO_INSTANCES,
    'key "web/keepalive"': /lacks permission 'key:read'/,
  },
  async start({ agent, folder, tokenFile }) {
    const [template, result] = [join(folder, 'web.conf.tpl'), join(folder, 'web.conf')];
    writeFileSync(template, blockAfter('watches', 'The template, '));
    await register(agent, { Service: 'web', Port: 80 });
    const program = new RunningClient(await goProgram('github.com/hashicorp/consul-template@v0.41.1'), [
      `-consul-addr=127.0.0.1:${agent.ports.http}`,
      `-consul-token-file=${tokenFile}`,
      `-template=${template}:${result}`,
    ]);
    const rendered = (): string => (existsSync(result) ? readFileSync(result, 'utf8') : '');
    return {
      async works() {
        const number = nextNumber();
        await register(agent, { Service: 'web', Port: number });
        await agent.http.put('/v1/kv/web/keepalive', String(number), OPERATOR);
        await eventually(() => rendered().includes(`:${number};\n  keepalive ${number};`));
        expect(program.output).not.toMatch(/WARN|ERR/);
      },
      async takeToken() {
        program.signal('SIGHUP');
        await eventually(() => program.output.includes('Reloading configuration'));
      },
      report: () => program.output + rendered(),
      stop: () => program.stop(),
    };
  },
};
