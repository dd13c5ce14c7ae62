import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT, TRIBUNE } from '@tribune/testkit';
import { describeClient, run } from '../../src/client-program';
import { exampleGateway, type SourceChange } from '../../src/example-gateway';

/** Each mistake has the change that plants it, and the cases that it must fail. */
const MISTAKES: readonly (readonly [string, SourceChange, readonly string[]])[] = [
  [
    "answers another datacenter's names from its own",
    ['names.go', 'match[2], match[3]', 'match[2], strings.Replace(match[3], "dc2", "", 1)'],
    ['service of another datacenter', 'service of another named datacenter', 'node of another datacenter'],
  ],
  ['ignores `protected`', ['catalog.go', ' || service.Protected', ''], ['protected instance']],
  ['has no deadline', ['main.go', '2 * time.Second', 'time.Hour'], ['silent outage: service', 'silent outage: node']],
  ['ignores TRIBUNE_DOMAIN', ['main.go', 'env("DOMAIN", "consul")', '"consul"'], ['new service']],
];

const WITHOUT_TXT_RECORDS: SourceChange = ['names.go', 'question.Qtype == dns.TypeTXT', 'false'];

const check = async (change?: SourceChange): Promise<string> =>
  run(process.execPath, [TRIBUNE, 'troubleshoot', 'dns-gateway', await exampleGateway(change)]);

describeClient('the DNS gateway in Go', ['go'], () => {
  test.each([
    ['refuses', undefined],
    ['has no records for', WITHOUT_TXT_RECORDS],
  ])("passes the core of the contract as the manual shows, if it %s a node's TXT query", async (_, change) => {
    const report = await check(change);
    expect(report).toMatch(/^core +pass/m);
    expect(readFileSync(join(ROOT, 'docs/reference/dns-gateway.md'), 'utf8')).toContain(report);
  });

  test.each(MISTAKES)('breaks the contract if it %s', async (_, change, cases) => {
    const report = await check(change).catch(String);
    expect([...report.matchAll(/^core +FAIL +([a-z].*?) {2}/gm)].map(([, title]) => title)).toEqual(cases);
    expect(report).toContain('The gateway breaks the contract.');
  });
});
