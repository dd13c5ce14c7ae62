import { once } from 'node:events';
import { copyFileSync, readFileSync } from 'node:fs';
import { connect as connectHttp2, createSecureServer } from 'node:http2';
import { connect } from 'node:tls';
import { TestAuthority } from '@tribune/formats/testing';
import { AgentProcess, eventually, freePort } from '@tribune/testkit';

describe('an agent on a host with a certificate authority of its company', () => {
  let root, company, agent, https;

  beforeAll(async () => {
    root = await TestAuthority.create();
    company = await root.intermediate();
    const { certFile, keyFile } = await company.settings('old');
    const ports = await AgentProcess.choosePorts();
    https = await freePort();
    const tls = { https: { cert_file: certFile, key_file: keyFile } };
    const settings = { server: true, bootstrap: true, auto_reload_config: true, tls, ports: { ...ports, https } };
    agent = await AgentProcess.create('host', settings, ports);
    await agent.surround({ SSL_CERT_FILE: company.caFile }).start().ready();
  });
  afterAll(async () => {
    await agent.dispose();
    for (const one of [root, company]) one.remove();
  });

  async function expectPassing(checks) {
    for (const [Name, check] of Object.entries(checks))
      await agent.http.put('/v1/agent/check/register', { Name, Interval: '1s', ...check });
    const results = await eventually('a result of each check', async () => {
      const all = await agent.http.json('/v1/agent/checks');
      const mine = Object.keys(checks).map((name) => all[name]);
      return mine.every(({ Output }) => Output !== '') && mine;
    });
    expect(results.filter(({ Status }) => Status !== 'passing')).toEqual([]);
    for (const name of Object.keys(checks)) await agent.http.put(`/v1/agent/check/deregister/${name}`);
  }

  it('trusts that authority in checks, also for targets that name only a port', async () => {
    await company.write('service');
    const [cert, key] = [company.certFile('service'), company.keyFile('service')].map((file) => readFileSync(file));
    const service = createSecureServer({ cert, key, allowHTTP1: true }, (_, response) => response.end('ok'));
    await once(service.listen(0, '127.0.0.1'), 'listening');
    const { port } = service.address();
    try {
      await expectPassing({
        https: { HTTP: `https://localhost:${port}/` },
        tls: { TCP: `localhost:${port}`, TCPUseTLS: true },
        h2: { H2PING: `localhost:${port}` },
        'https-port': { HTTP: `https://:${port}/` },
        'h2-port': { H2PING: `:${port}` },
        'grpc-port': { GRPC: `:${agent.ports.grpc}` },
      });
    } finally {
      service.close();
    }
  });

  it('serves HTTP/2 on its HTTPS port: more blocking queries than it allows connections', async () => {
    const session = connectHttp2(`https://127.0.0.1:${https}`, { rejectUnauthorized: false });
    const ask = async (path) => JSON.parse((await session.request({ ':path': path }).toArray()).join(''));
    await agent.http.send('PUT', '/v1/kv/color', 'red');
    const [{ ModifyIndex }] = await ask('/v1/kv/color');
    const waiting = Array.from({ length: 240 }, () => ask(`/v1/kv/color?index=${ModifyIndex}`));
    await ask('/v1/status/leader');
    await agent.http.send('PUT', '/v1/kv/color', 'blue');
    expect(new Set((await Promise.all(waiting)).map(([{ Value }]) => atob(Value)))).toEqual(new Set(['blue']));
    session.close();
  });

  it('serves a certificate that is renewed in place, with auto_reload_config', async () => {
    const served = async () => {
      const socket = connect({ host: '127.0.0.1', port: https, rejectUnauthorized: false });
      await once(socket, 'secureConnect');
      const { CN } = socket.getPeerCertificate().subject;
      socket.destroy();
      return CN;
    };
    expect(await served()).toBe('old');
    await company.write('new');
    copyFileSync(company.keyFile('new'), company.keyFile('old'));
    copyFileSync(company.certFile('new'), company.certFile('old'));
    await eventually('the new certificate', async () => (await served()) === 'new');
  });
});
