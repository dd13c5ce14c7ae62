/** Whether ACLs are enabled, and their default policy, as one value. The cluster stores it, so that no server's files can weaken it. */

/** From the weakest to the strongest. */
export const ACL_MODES = ['disabled', 'allow', 'deny'] as const;
export type AclMode = (typeof ACL_MODES)[number];

/** From this level on, the cluster stores its mode. */
export const ACL_MODE_LEVEL = 9;

/** The value of the setting. */
export interface StoredAclMode {
  readonly Mode: AclMode;
  /** An operator has weakened this mode. The servers go on enforcing it until they restart, which must not raise it again. */
  readonly WeakenedFrom?: AclMode | undefined;
}

export const aclModeNamed = (name: unknown): AclMode | undefined => ACL_MODES.find((mode) => mode === name);

export const isWeakerMode = (one: AclMode, other: AclMode): boolean =>
  ACL_MODES.indexOf(one) < ACL_MODES.indexOf(other);

export const aclModeOf = (acls: { readonly isEnabled: boolean; readonly defaultPolicy: 'allow' | 'deny' }): AclMode =>
  acls.isEnabled ? acls.defaultPolicy : 'disabled';

/** Returns undefined unless the text is a value of the setting. */
export function storedAclModeIn(text = ''): StoredAclMode | undefined {
  const [, mode, former] = /^\{"Mode":"(\w+)"(?:,"WeakenedFrom":"(\w+)")?\}$/.exec(text) ?? [];
  const Mode = aclModeNamed(mode);
  return Mode && { Mode, WeakenedFrom: aclModeNamed(former) };
}

const SETTINGS: Readonly<Record<AclMode, string>> = {
  disabled: 'acl { enabled = false }',
  allow: 'acl { enabled = true }',
  deny: 'acl { enabled = true, default_policy = "deny" }',
};

/** The cluster has stored no mode, and the other servers enforce this stronger one. Starting again would not help. */
export class WeakerServer extends Error {
  constructor(mode: AclMode) {
    super(
      `this server does not join, because it would enforce less than the other servers: add ${SETTINGS[mode]} to its configuration`,
    );
  }
}

/** A program of a server has found that it must enforce a stronger mode than that of its files, so it starts again with this one. */
export class StrongerAclMode extends Error {
  constructor(readonly mode: AclMode) {
    super(`the cluster has the ACL mode "${mode}"`);
  }
}
