import type { InterfaceAddress } from './interfaces';
import type { IpAddress } from '@tribune/platform';

const OPERATIONS: Readonly<Record<string, (ip: IpAddress, operand: string) => IpAddress>> = {
  address: (ip, operand) => ip.with(ip.value + signed(operand)),
  network: addToNetwork,
  mask: applyMask,
};

/** `math "network" "+5"`: the same interfaces with other addresses. */
export function math(operation: string, operand: string, rows: readonly InterfaceAddress[]) {
  const name = operation.toLowerCase();
  if (!Object.hasOwn(OPERATIONS, name)) throw new Error(`unsupported math operation ${JSON.stringify(operation)}`);
  return rows.map((row) => ({ ...row, ip: OPERATIONS[name]!(row.ip, operand) }));
}

function signed(operand: string): bigint {
  if (!/^[+-]\d+$/.test(operand)) throw new Error(`expected a number with a sign, got ${JSON.stringify(operand)}`);
  return BigInt(operand.replace('+', ''));
}

/** Counts from the first address of the network, or with a negative number from the last; never leaves the network. */
function addToNetwork(ip: IpAddress, operand: string): IpAddress {
  const offset = signed(operand);
  const hosts = ip.hostMask + 1n;
  return ip.with(ip.network.value + (((offset % hosts) + hosts) % hosts));
}

function applyMask(ip: IpAddress, operand: string): IpAddress {
  const length = /^\d+$/.test(operand) ? Number(operand) : Number.NaN;
  if (!(length <= ip.bits))
    throw new Error(`expected 0 to ${ip.bits} for IPv${ip.family}, got ${JSON.stringify(operand)}`);
  return ip.with(ip.with(ip.value, length).network.value, Math.min(length, ip.prefixLength));
}
