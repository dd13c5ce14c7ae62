import { addressBytes, addressText } from './address-bytes';

const ALL_ONES = { 4: (1n << 32n) - 1n, 6: (1n << 128n) - 1n } as const;

/** An IP address with the prefix length of its network. */
export class IpAddress {
  private constructor(
    readonly family: 4 | 6,
    readonly value: bigint,
    readonly prefixLength: number,
  ) {}

  /** `10.0.0.1`, `10.0.0.0/8` and the same in IPv6; undefined for anything else. */
  static parse(text: string): IpAddress | undefined {
    const [address = '', length, ...rest] = text.split('/');
    const bytes = addressBytes(address);
    if (!bytes || rest.length > 0) return undefined;
    const bits = 8 * bytes.length;
    if (length !== undefined && !(/^\d+$/.test(length) && Number(length) <= bits)) return undefined;
    const value = BigInt(`0x${Buffer.from(bytes).toString('hex')}`);
    return new IpAddress(bits === 32 ? 4 : 6, value, length === undefined ? bits : Number(length));
  }

  get bits(): number {
    return this.family === 4 ? 32 : 128;
  }

  /** The bits of the network set. */
  get mask(): bigint {
    return ALL_ONES[this.family] ^ this.hostMask;
  }

  get hostMask(): bigint {
    return (1n << BigInt(this.bits - this.prefixLength)) - 1n;
  }

  /** The first address of the network. */
  get network(): IpAddress {
    return this.with(this.value & this.mask);
  }

  /** The last address of the network. */
  get last(): IpAddress {
    return this.with(this.value | this.hostMask);
  }

  /** Wraps around at the end of the address family. */
  with(value: bigint, prefixLength = this.prefixLength): IpAddress {
    return new IpAddress(this.family, value & ALL_ONES[this.family], prefixLength);
  }

  /** Whether the whole network of `other` lies within this one. */
  contains(other: IpAddress): boolean {
    const isWithin = this.network.value <= other.network.value && other.last.value <= this.last.value;
    return this.family === other.family && isWithin;
  }

  /** Without the prefix length. */
  get address(): string {
    const hex = this.value.toString(16).padStart(this.bits / 4, '0');
    return addressText(Buffer.from(hex, 'hex'))!;
  }

  toString(): string {
    return this.prefixLength === this.bits ? this.address : `${this.address}/${this.prefixLength}`;
  }
}
