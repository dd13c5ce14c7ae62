import { issue, judgeChain, newPrivateKey, renewalMsOf, selfSign, type CertificateContent, type Issuer } from './index';

const DAY_MS = 86_400_000;
type Content = Partial<CertificateContent>;

/** Takes the contents from the root downwards, and returns the certificates in the opposite order. */
async function chainOf(...contents: readonly Content[]): Promise<string[]> {
  const chain: Issuer[] = [];
  for (const own of contents) {
    const privateKey = newPrivateKey();
    const validity = { serialNumber: '01', notBefore: new Date(0), notAfter: new Date(100 * DAY_MS) };
    const content = { ...validity, commonName: `level-${chain.length}`, isAuthority: true, ...own };
    const certificate = await (chain[0] ? issue(content, privateKey, chain[0]) : selfSign(content, privateKey));
    chain.unshift({ privateKey, certificate });
  }
  return chain.map(({ certificate }) => certificate);
}

const judged = (chain: readonly string[]) => judgeChain(chain.join(''), chain.at(-1)!, 'x.consul');

test.each([0, 1, 2])(
  'a chain ends with its member %d if that is the first, and is renewed halfway there',
  async (early) => {
    const chain = judged(
      await chainOf(...[0, 1, 2].map((at) => (at === early ? { notAfter: new Date(10 * DAY_MS) } : {}))),
    );
    expect(chain).toMatchObject({ untilMs: 10 * DAY_MS, problem: undefined });
    expect(renewalMsOf(chain, undefined)).toBe(5 * DAY_MS);
    expect(renewalMsOf(chain, { certificate: chain.belowRoot, atMs: 8 * DAY_MS })).toBe(9 * DAY_MS);
  },
);

test.each<[Content[], string]>([
  [[{ pathLength: 1 }, {}, {}], '"CN=level-0" has the path length 1'],
  [[{}, { pathLength: 0 }, {}], '"CN=level-1" has the path length 0'],
  [[{}, { isAuthority: false }], 'may not sign'],
  [[{ usages: ['serverAuth'] }, {}], 'needs both extended key usages'],
])('the chain %j is invalid, and is renewed at once', async (contents, problem) => {
  const chain = judged(await chainOf(...contents));
  expect([chain.problem, renewalMsOf(chain, undefined)]).toEqual([expect.stringContaining(problem), 0]);
});

test("a company's intermediate can be the root, with or without its issuer", async () => {
  const [own, company, root] = (await chainOf({ pathLength: 3 }, {}, {})) as [string, string, string];
  const valid = { belowRoot: own, problem: undefined };
  expect(judgeChain(own + company, company + root, 'x.consul')).toMatchObject({ ...valid, pathLength: 1 });
  expect(judgeChain(own, company, 'x.consul')).toMatchObject({ ...valid, pathLength: Infinity });
  expect(judgeChain(own, root, 'x.consul').problem).toContain('does not lead to');
});
