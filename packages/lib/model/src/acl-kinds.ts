/** Kinds of the entries that hold the objects of access control. Their values are Consul's JSON. */
export const ACL_KINDS = {
  /** A token is named by the hash of its secret. */
  token: 'acl-token',
  /** These are named by their lower-case id. */
  policy: 'acl-policy',
  role: 'acl-role',
  bindingRule: 'acl-binding-rule',
  /** An auth method is named by its name. */
  authMethod: 'acl-auth-method',
} as const;

/** The kind of the entries that say when tokens were last used. */
export const TOKEN_USES = 'token-uses';

/** The setting with the token that servers use among themselves. It has all permissions and is never shown. */
export const SERVER_TOKEN_SETTING = 'server-management-token';

/** The setting that says that there was a first token. Its index allows to create another one: see `acl-bootstrap-reset`. */
export const BOOTSTRAP_SETTING = 'acl-bootstrap';

/** The setting with the ACL mode that every server enforces, whatever its files say. */
export const ACL_MODE_SETTING = 'acl-mode';

/** The setting that says which secrets of `acl.tokens.initial_management` have had their token, so that none gets a second one. */
export const INITIAL_MANAGEMENT_SETTING = 'initial-management-used';
