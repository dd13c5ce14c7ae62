/** Returns ways to write an IPv4 address that a URL parser, the system's resolver or a socket takes for that address. */
export function addressSpellings(ipv4: string): readonly string[] {
  const bytes = ipv4.split('.').map(Number) as [number, number, number, number];
  const [a, b, c, d] = bytes;
  const [high, low] = [a * 256 + b, c * 256 + d];
  const splits = [bytes, [a, b, low], [a, b * 65_536 + low], [high * 65_536 + low]];
  const radixes = [String, (n: number) => `0${n.toString(8)}`, (n: number) => `0x${n.toString(16)}`];
  const numeric = splits.flatMap((parts) => radixes.map((write) => parts.map((part) => write(part)).join('.')));
  const groups = [high, low].map((group) => group.toString(16));
  const tails = [ipv4, groups.join(':'), groups.map((group) => group.padStart(4, '0')).join(':')];
  const heads = ['::ffff:', '0::ffff:', '::0:ffff:', '0:0:0:0:0:ffff:', '0000:0000:0000:0000:0000:ffff:'];
  const mapped = heads.flatMap((head) => tails.map((tail) => head + tail));
  return [...new Set([...numeric, ...mapped].flatMap((one) => [one, one.toUpperCase()]))];
}
