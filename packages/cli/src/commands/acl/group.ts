import { leaf, type Group } from '../node';

const policy: Group = {
  kind: 'group',
  synopsis: "Manage Consul's ACL policies",
  usage: 'acl policy <subcommand> [options]',
  about: `  Policies are sets of rules. Tokens and roles are linked to them.

  Create a policy:

      $ tribune acl policy create -name app -rules @rules.hcl

  List all policies:

      $ tribune acl policy list`,
  commands: {
    create: leaf(
      'Create an ACL policy',
      () => (require('./policy/write') as typeof import('./policy/write')).policyCreate,
    ),
    delete: leaf(
      'Delete an ACL policy',
      () => (require('./policy/read') as typeof import('./policy/read')).policyDelete,
    ),
    list: leaf('Lists ACL policies', () => (require('./policy/read') as typeof import('./policy/read')).policyList),
    read: leaf('Read an ACL policy', () => (require('./policy/read') as typeof import('./policy/read')).policyRead),
    update: leaf(
      'Update an ACL policy',
      () => (require('./policy/write') as typeof import('./policy/write')).policyUpdate,
    ),
  },
};

const token: Group = {
  kind: 'group',
  synopsis: "Manage Consul's ACL tokens",
  usage: 'acl token <subcommand> [options]',
  about: `  A token is sent with requests, and decides what they may do.

  Create a token:

      $ tribune acl token create -description "For the app" -policy-name app

  Show a token, named by the first characters of its accessor id:

      $ tribune acl token read -accessor-id 986193`,
  commands: {
    clone: leaf('Clone an ACL token', () => (require('./token/read') as typeof import('./token/read')).tokenClone),
    create: leaf(
      'Create an ACL token',
      () => (require('./token/create') as typeof import('./token/create')).tokenCreate,
    ),
    delete: leaf('Delete an ACL token', () => (require('./token/read') as typeof import('./token/read')).tokenDelete),
    list: leaf('List ACL tokens', () => (require('./token/read') as typeof import('./token/read')).tokenList),
    read: leaf('Read an ACL token', () => (require('./token/read') as typeof import('./token/read')).tokenRead),
    update: leaf(
      'Update an ACL token',
      () => (require('./token/update') as typeof import('./token/update')).tokenUpdate,
    ),
  },
};

const role: Group = {
  kind: 'group',
  synopsis: "Manage Consul's ACL roles",
  usage: 'acl role <subcommand> [options]',
  about: `  A role is a set of permissions that several tokens share.

  Create a role:

      $ tribune acl role create -name ops -policy-name app -policy-name web

  Show a role:

      $ tribune acl role read -name ops`,
  commands: {
    create: leaf('Create an ACL role', () => (require('./role/write') as typeof import('./role/write')).roleCreate),
    delete: leaf('Delete an ACL role', () => (require('./role/read') as typeof import('./role/read')).roleDelete),
    list: leaf('Lists ACL roles', () => (require('./role/read') as typeof import('./role/read')).roleList),
    read: leaf('Read an ACL role', () => (require('./role/read') as typeof import('./role/read')).roleRead),
    update: leaf('Update an ACL role', () => (require('./role/write') as typeof import('./role/write')).roleUpdate),
  },
};

const authMethod: Group = {
  kind: 'group',
  synopsis: "Manage Consul's ACL auth methods",
  usage: 'acl auth-method <subcommand> [options]',
  about: `  With an auth method, users and programs get a token for an identity that
  another system has proved. Binding rules say what the token may do.

  Create an auth method:

      $ tribune acl auth-method create -type jwt -name ci -config @ci.json

  Log in with it:

      $ tribune login -method ci -bearer-token-file jwt -token-sink-file my.token`,
  commands: {
    create: leaf(
      'Create an ACL auth method',
      () => (require('./auth-method/write') as typeof import('./auth-method/write')).methodCreate,
    ),
    delete: leaf(
      'Delete an ACL auth method',
      () => (require('./auth-method/read') as typeof import('./auth-method/read')).methodDelete,
    ),
    list: leaf(
      'Lists ACL auth methods',
      () => (require('./auth-method/read') as typeof import('./auth-method/read')).methodList,
    ),
    read: leaf(
      'Read an ACL auth method',
      () => (require('./auth-method/read') as typeof import('./auth-method/read')).methodRead,
    ),
    update: leaf(
      'Update an ACL auth method',
      () => (require('./auth-method/write') as typeof import('./auth-method/write')).methodUpdate,
    ),
  },
};

const bindingRule: Group = {
  kind: 'group',
  synopsis: "Manage Consul's ACL binding rules",
  usage: 'acl binding-rule <subcommand> [options]',
  about: `  Binding rules say which permissions a login with an auth method gives.

  Create a binding rule:

      $ tribune acl binding-rule create -method ci -bind-type role -bind-name ops

  List the rules of an auth method:

      $ tribune acl binding-rule list -method ci`,
  commands: {
    create: leaf(
      'Create an ACL binding rule',
      () => (require('./binding-rule/write') as typeof import('./binding-rule/write')).ruleCreate,
    ),
    delete: leaf(
      'Delete an ACL binding rule',
      () => (require('./binding-rule/read') as typeof import('./binding-rule/read')).ruleDelete,
    ),
    list: leaf(
      'Lists ACL binding rules',
      () => (require('./binding-rule/read') as typeof import('./binding-rule/read')).ruleList,
    ),
    read: leaf(
      'Read an ACL binding rule',
      () => (require('./binding-rule/read') as typeof import('./binding-rule/read')).ruleRead,
    ),
    update: leaf(
      'Update an ACL binding rule',
      () => (require('./binding-rule/write') as typeof import('./binding-rule/write')).ruleUpdate,
    ),
  },
};

const templates = () =>
  require('./templated-policy/templated-policy') as typeof import('./templated-policy/templated-policy');

const templatedPolicy: Group = {
  kind: 'group',
  synopsis: "Manage Consul's ACL templated policies",
  usage: 'acl templated-policy <subcommand> [options]',
  about: `  Templated policies are built-in rules for common purposes, with variables.

  Show what a templated policy allows:

      $ tribune acl templated-policy preview -name builtin/service -var name:api`,
  commands: {
    list: leaf('Lists ACL templated policies', () => templates().templatedPolicyList),
    preview: leaf('Preview the policy rendered by the ACL templated policy', () => templates().templatedPolicyPreview),
    read: leaf('Read an ACL Templated Policy', () => templates().templatedPolicyRead),
  },
};

export const acl: Group = {
  kind: 'group',
  synopsis: "Interact with Consul's ACLs",
  usage: 'acl <subcommand> [options] [args]',
  about: `  This command has subcommands for access control: which token may do what.

  Create the bootstrap token, which may do everything:

      $ tribune acl bootstrap

  Allow an application to write its keys:

      $ tribune acl policy create -name app -rules @rules.hcl
      $ tribune acl token create -policy-name app

  Find out why a request is denied:

      $ tribune acl denials
      $ tribune acl explain -token-id 986193 key:write app/x`,
  commands: {
    'auth-method': authMethod,
    'binding-rule': bindingRule,
    bootstrap: leaf(
      "Bootstrap Consul's ACL system",
      () => (require('./bootstrap') as typeof import('./bootstrap')).aclBootstrap,
    ),
    denials: leaf(
      'Shows what tokens were recently denied, and the rules that would allow it',
      () => (require('./denials') as typeof import('./denials')).aclDenials,
    ),
    explain: leaf(
      'Explains whether a token may do something, and why',
      () => (require('./explain') as typeof import('./explain')).aclExplain,
    ),
    mode: leaf("Shows or weakens the cluster's ACL mode", () => (require('./mode') as typeof import('./mode')).aclMode),
    policy,
    role,
    'set-agent-token': leaf(
      "Assign tokens for the Consul Agent's usage",
      () => (require('./agent-token') as typeof import('./agent-token')).aclSetAgentToken,
    ),
    'templated-policy': templatedPolicy,
    token,
  },
};
