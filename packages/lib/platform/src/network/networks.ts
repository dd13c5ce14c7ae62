import { BlockList, isIP } from 'node:net';

/** Networks in CIDR notation, such as `10.0.0.0/8`. */
export class Networks {
  private readonly list = new BlockList();

  constructor(networks: readonly string[]) {
    for (const network of networks) {
      const { address, bits, family } = parse(network) ?? fail(network);
      this.list.addSubnet(address, bits, family);
    }
  }

  has(address: string): boolean {
    const version = isIP(address);
    return version !== 0 && this.list.check(address, version === 4 ? 'ipv4' : 'ipv6');
  }
}

export const isNetwork = (text: string): boolean => parse(text) !== undefined;

function parse(text: string) {
  const [address = '', bits = '', ...more] = text.trim().split('/');
  const version = isIP(address);
  const isValid = version !== 0 && /^\d{1,3}$/.test(bits) && Number(bits) <= (version === 4 ? 32 : 128);
  if (!isValid || more.length > 0) return undefined;
  return { address, bits: Number(bits), family: version === 4 ? ('ipv4' as const) : ('ipv6' as const) };
}

function fail(network: string): never {
  throw new Error(`${JSON.stringify(network)} is not a network such as 10.0.0.0/8`);
}
