/** The key exchanges that Consul's `tls_ecdh_curves` accepts. OpenSSL has the same names. */
const NAMES = ['X25519MLKEM768', 'X25519', 'P-256', 'P-384', 'P-521'];
/** It came with OpenSSL 3.5, which also offers it by itself. */
const [POST_QUANTUM] = NAMES;

export const isEcdhCurve = (name: string): boolean => NAMES.includes(name);

/** Whether this Node has it. To try it out would leave an error in OpenSSL's queue, and the next operation would fail with that. */
export function hasEcdhCurve(name: string): boolean {
  const [major = 0, minor = 0] = process.versions.openssl!.split('.').map(Number);
  return isEcdhCurve(name) && (name !== POST_QUANTUM || major > 3 || (major === 3 && minor >= 5));
}
