/** Verifies that no write gets around a deleted token or a rule for keys. It knows the log and the clients' times, and no server. */
import { decodeCommand } from '@tribune/state-store';

/** Times are those of the virtual clock. A change that was never acknowledged has the time `Infinity`. */
export interface TokenLife {
  createdMs: number;
  deletionBeganMs: number;
  deletedMs: number;
}

/** A write whose value is unique, and is no integer. */
export interface JudgedWrite {
  readonly token: TokenLife;
  /** From this time on, a rule that refuses the write was acknowledged. */
  readonly rule: { readonly addedMs: number };
  readonly beganMs: number;
  deniedMs?: number;
}

/** The values of this key are numbers. Each approved one is higher than those before it. */
export const APPROVED_KEY = 'approved';

/** `writes` has each write by its value. The result names the first violation of each kind, and is '' if there is none. */
export function admissionViolation(
  log: ReadonlyMap<number, Uint8Array>,
  writes: ReadonlyMap<string, JudgedWrite>,
): string {
  const found = new Map<string, string>();
  let approved = 0;
  for (const [index, bytes] of [...log].sort(([a], [b]) => a - b)) {
    const command = decodeCommand(bytes);
    if (command.type !== 'kv' || command.operation.verb !== 'set') continue;
    const value = Buffer.from(command.operation.value).toString();
    const isApproved = command.operation.key === APPROVED_KEY;
    const problem = isApproved ? undoneApproval(approved, Number(value)) : bypass(writes.get(value));
    if (problem && !found.has(problem)) found.set(problem, `entry ${index} ${problem}`);
    if (isApproved) approved = Number(value);
  }
  const denied = [...writes].find(([, write]) => isWronglyDenied(write));
  const denials = denied ? [`the write of ${denied[0]} was denied, although its token existed`] : [];
  return [...found.values(), ...denials].join('; ');
}

const undoneApproval = (before: number, after: number): string | undefined =>
  after < before ? 'undoes an approved value' : undefined;

function bypass(write: JudgedWrite | undefined): string | undefined {
  if (!write) return undefined;
  if (write.beganMs > write.token.deletedMs) return 'was written with a deleted token';
  return write.beganMs > write.rule.addedMs ? 'breaks a rule for keys' : undefined;
}

const isWronglyDenied = ({ token, beganMs, deniedMs = Infinity }: JudgedWrite): boolean =>
  beganMs > token.createdMs && deniedMs < token.deletionBeganMs;
