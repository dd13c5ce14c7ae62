import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, TRIBUNE } from '@tribune/testkit';
import { describeClient, run } from '../../src/client-program';
import { exampleGateway } from '../../src/example-gateway';

describeClient('the DNS gateway in Go', ['go'], () => {
  test('passes the core of the contract with TLS and a token, as the manual shows', async () => {
    const report = await run(process.execPath, [TRIBUNE, 'troubleshoot', 'dns-gateway', await exampleGateway()]);
    expect(report).toMatch(/^core +pass/m);
    expect(readFileSync(join(ROOT, 'docs/reference/dns-gateway.md'), 'utf8')).toContain(report);
  });
});
