import { isIP } from 'node:net';
import { messageOf } from '@tribune/platform';
import type { HostPort, ListenAddress } from '../agent-config';
import type { InterfaceAddress } from '../sockaddr/interfaces';
import { CONSUL_PRIVATE, isIn } from '../sockaddr/special-networks';
import { expandTemplate } from '../sockaddr/template';

export type Report = (key: string, message: string) => void;

/** Reads the address keys, with go-sockaddr templates expanded. Errors are reported under their key. */
export class AddressReader {
  readonly warnings: string[] = [];

  constructor(
    private readonly interfaces: () => readonly InterfaceAddress[],
    private readonly report: Report,
  ) {}

  /** The space-separated words of a key; none when its template is wrong. */
  words(key: string, text: string): readonly string[] {
    return this.expand(key, text) ?? [];
  }

  /** For keys that list addresses and other texts: only what comes from a template is split into words. */
  list(key: string, texts: readonly string[]): readonly string[] {
    return texts.flatMap((text) => (text.includes('{{') ? this.words(key, text) : [text]));
  }

  /** One IP address, or '' when the key is not given. As in Consul, a template without a match counts as not given. */
  ip(key: string, text: string): string {
    const words = this.expand(key, text);
    if (words?.length === 0 && text.includes('{{')) this.warnings.push(`${key}: ignored, ${noMatch(text)}`);
    return this.one(key, words ?? []);
  }

  /** `bind_addr`, which must not be replaced by another address. */
  bind(text: string): string {
    const words = this.expand('bind_addr', text);
    if (words?.length === 0) this.report('bind_addr', text.includes('{{') ? noMatch(text) : 'cannot be empty');
    return this.one('bind_addr', words ?? []) || '0.0.0.0';
  }

  private one(key: string, words: readonly string[]): string {
    if (words.length > 1) this.report(key, `multiple addresses found: ${words.join(' ')}`);
    const address = withoutBrackets(words[0] ?? '');
    if (address !== '' && isIP(address) === 0) this.report(key, `invalid IP address ${JSON.stringify(address)}`);
    return address;
  }

  /** An address that other agents can connect to. */
  dialable(key: string, text: string): string {
    const address = this.ip(key, text);
    if (isAny(address)) this.report(key, `${address} cannot be advertised`);
    const family = /_ipv([46])$/.exec(key)?.[1];
    if (family !== undefined && address !== '' && ![0, Number(family)].includes(isIP(address)))
      this.report(key, `must be an ipv${family} address`);
    return address;
  }

  /** Where to listen: IP addresses and, if `allowsSockets`, `unix://` paths. No listener when the port is -1. */
  listeners(key: string, words: readonly string[], port: number, allowsSockets: boolean): readonly ListenAddress[] {
    return words.flatMap((word): ListenAddress[] => {
      if (word.startsWith('unix://')) {
        if (allowsSockets) return port < 0 ? [] : [{ path: word.slice('unix://'.length) }];
        this.report(key, 'cannot be a unix socket');
        return [];
      }
      // Consul resolves no names here, not even `localhost`.
      const host = withoutBrackets(word);
      if (isIP(host) === 0) this.report(key, `invalid IP address ${JSON.stringify(host)}`);
      // The wildcard has the port at the IPv6 addresses, too.
      const isCovered = isIP(host) === 6 && words.includes('0.0.0.0');
      return port < 0 || isCovered ? [] : [{ host, port }];
    });
  }

  /**
   * The address to advertise when none is given: bind_addr itself, or the machine's only private (IPv6: public) address. A tagged
   * address counts only where the machine has none or several.
   */
  advertised(bindHost: string, tagged: string | undefined): string {
    if (!isAny(bindHost)) return bindHost;
    const isV4 = isIP(bindHost) === 4;
    const wanted = isV4 ? 'private IPv4' : 'public IPv6';
    const found = (isV4 ? privateV4(this.interfaces()) : publicV6(this.interfaces())).map(({ ip }) => ip.address);
    if (found.length === 1) return found[0]!;
    if (tagged !== undefined) return tagged;
    const many = `Multiple ${wanted} addresses found (${found.join(', ')})`;
    const what = found.length === 0 ? `No ${wanted} address found` : many;
    this.report('advertise_addr', `${what}. Please configure one with 'bind_addr' and/or 'advertise_addr'.`);
    return '';
  }

  private expand(key: string, text: string): readonly string[] | undefined {
    try {
      return expandTemplate(text, this.interfaces).split(/\s+/).filter(Boolean);
    } catch (error) {
      this.report(key, `${JSON.stringify(text)}: ${messageOf(error)}`);
      return undefined;
    }
  }
}

const noMatch = (template: string): string => `${JSON.stringify(template)} matches no address of this machine`;

const isPrivate = ({ ip }: InterfaceAddress): boolean => isIn(CONSUL_PRIVATE, ip.with(ip.value, ip.bits));

/** Loopback addresses count only on a machine that has no others. */
function privateV4(rows: readonly InterfaceAddress[]): readonly InterfaceAddress[] {
  const up = rows.filter(({ flags }) => flags.includes('up'));
  const external = up.filter(({ flags }) => !flags.includes('loopback'));
  return (external.length > 0 ? external : up).filter((row) => row.ip.family === 4 && isPrivate(row));
}

const publicV6 = (rows: readonly InterfaceAddress[]): readonly InterfaceAddress[] =>
  rows.filter((row) => row.ip.family === 6 && !isPrivate(row));

/** Consul accepts this one IPv6 address in brackets. */
const withoutBrackets = (address: string): string => (address === '[::]' ? '::' : address);

export const isAny = (address: string): boolean => /^0\.0\.0\.0$|^(0*:)+0*$/.test(address);

/** `host`, `host:port`, `[v6]:port` or a bare IPv6 address; undefined for anything else. */
export function parseHostPort(text: string, defaultPort: number): HostPort | undefined {
  if (text === '') return undefined;
  if (isIP(text) === 6) return { host: text, port: defaultPort };
  const match = /^(?:\[([^\]]+)\]|([^:\s]+))(?::(\d{1,5}))?$/.exec(text);
  const port = match?.[3] === undefined ? defaultPort : Number(match[3]);
  if (!match || port > 65535 || (match[1] !== undefined && isIP(match[1]) !== 6)) return undefined;
  return { host: (match[1] ?? match[2])!, port };
}
