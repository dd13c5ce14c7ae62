import { connect } from 'node:net';
import { AgentProcess, eventually, onLinux } from '@tribune/testkit';

onLinux('its limit of open files').test(
  'clients cannot take the file descriptors that storage and checks need',
  async () => {
    const settings = {
      server: true,
      bootstrap: true,
      enable_script_checks: true,
      limits: { http_max_conns_per_client: 0 },
    };
    const agent = await AgentProcess.create('files', settings, undefined, [
      'sh',
      '-c',
      'ulimit -n 256; exec "$@"',
      'sh',
    ]);
    const held = [];
    try {
      await agent.start().ready();
      for (let count = 0; count < 300; count++)
        held.push(connect(agent.ports.http, '127.0.0.1').on('error', () => undefined));
      await agent.process.prints(/refusing HTTP connections/);
      // This is more than LevelDB keeps in memory, so it opens new files. The connection is that of `ready`.
      for (let count = 0; count < 40; count++)
        expect(await agent.http.send('PUT', '/v1/kv/large', 'x'.repeat(500_000))).toMatchObject({ status: 200 });
      await agent.http.put('/v1/agent/check/register', { Name: 'script', Args: ['echo', 'runs'], Interval: '1s' });
      const output = await eventually(
        'a result',
        async () => (await agent.http.json('/v1/agent/checks')).script.Output || undefined,
      );
      expect(output).toBe('runs\n');
    } finally {
      for (const socket of held) socket.destroy();
      await agent.dispose();
    }
  },
);
