import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';

/** `system` stands for the other modules of `nsswitch.conf`, such as mDNS, which only the C library can ask. */
export type NameSource = 'files' | 'dns' | 'system';

/** What `/etc/hosts`, `/etc/resolv.conf` and `/etc/nsswitch.conf` say. */
export interface ResolverFiles {
  readonly sources: readonly NameSource[];
  /** The addresses of each name in lower case. */
  readonly hosts: ReadonlyMap<string, readonly string[]>;
  readonly search: readonly string[];
  readonly ndots: number;
  readonly timeoutMs: number;
  readonly attempts: number;
}

export function readResolverFiles(read: (path: string) => string = textOf): ResolverFiles {
  const resolvConf = linesOf(read('/etc/resolv.conf'));
  const options = resolvConf.filter(([key]) => key === 'options').flat();
  const option = (name: string, otherwise: number, min: number, max: number): number => {
    const given = Number.parseInt(options.findLast((one) => one.startsWith(`${name}:`))?.split(':')[1] ?? '');
    return Number.isNaN(given) ? otherwise : Math.min(max, Math.max(min, given));
  };
  const [, ...search] = resolvConf.findLast(([key]) => key === 'search' || key === 'domain') ?? [];
  return {
    sources: sourcesOf(read('/etc/nsswitch.conf')),
    hosts: hostsOf(read('/etc/hosts')),
    search: search.map(withoutRoot).filter((domain) => domain !== ''),
    ndots: option('ndots', 1, 0, 15),
    timeoutMs: option('timeout', 5, 1, 30) * 1000,
    attempts: option('attempts', 2, 1, 5),
  };
}

export const withoutRoot = (name: string): string => name.replace(/\.$/, '');

function sourcesOf(text: string): readonly NameSource[] {
  const [, line = 'files dns'] = /^\s*hosts:([^#\n]*)/m.exec(text) ?? [];
  const modules = line
    .replace(/\[[^\]]*\]/g, ' ')
    .split(/\s+/)
    .filter(Boolean);
  const own = modules.filter((one) => one === 'files' || one === 'dns');
  return own.length === modules.length ? own : [...own, 'system'];
}

function hostsOf(text: string): ResolverFiles['hosts'] {
  const hosts = new Map<string, string[]>();
  for (const [address = '', ...names] of linesOf(text)) {
    if (isIP(address) === 0) continue;
    for (const name of names.map((one) => withoutRoot(one).toLowerCase())) {
      const known = hosts.get(name) ?? [];
      if (!known.includes(address)) hosts.set(name, [...known, address]);
    }
  }
  if (!hosts.has('localhost')) hosts.set('localhost', ['127.0.0.1']);
  return hosts;
}

const linesOf = (text: string): readonly (readonly string[])[] =>
  text.split('\n').map((line) =>
    line
      .replace(/[#;].*/, '')
      .trim()
      .split(/\s+/),
  );

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    if (['ENOENT', 'EACCES'].includes((error as NodeJS.ErrnoException).code ?? '')) return '';
    throw error;
  }
}
