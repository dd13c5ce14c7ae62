/** Where one run takes place. */
export interface Site {
  /** Every name that the run creates begins with it. */
  readonly prefix: string;
  readonly domain: string;
  readonly datacenter: string;
}

export const PREFIX_START = 'dnscheck-';

export const DEFAULT_DOMAIN = 'consul';
/** A gateway that the check starts gets another domain than the default, which shows whether it reads its setting. */
export const OWN_DOMAIN = 'dnscheck.test';

/** A real network may use the addresses of the cases, so a run has reserved ones (RFC 5737, RFC 2606) instead. */
const RESERVED: Readonly<Record<string, string>> = {
  '10.10.0.': '192.0.2.',
  '10.20.0.': '198.51.100.',
  '10.11.0.': '203.0.113.',
  '10.30.0.': '203.0.113.',
  '0.10.10.in-addr': '2.0.192.in-addr',
  '0a0a0001': 'c0000201',
  'www.example.com': 'www.example.invalid',
};

/** Returns a copy of a name, of records or of a fixture with the names and addresses of a site. */
export function atSite<T>({ prefix, domain, datacenter }: Site, value: T): T {
  const words: Record<string, string> = {
    ...RESERVED,
    '@': prefix,
    dc1: datacenter,
    consul: domain,
    CONSUL: domain.toUpperCase(),
  };
  const anyWord = new RegExp(Object.keys(words).join('|').replaceAll('.', '\\.'), 'g');
  return JSON.parse(JSON.stringify(value).replace(anyWord, (word) => words[word]!)) as T;
}
