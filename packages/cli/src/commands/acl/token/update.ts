import type { HttpClient } from '@tribune/agent-client/http-client';
import { CommandError, withContext } from '../../../errors/command-error';
import { text, toggle, type FlagValues } from '../../../flags/flag';
import { tenancyFlags } from '../../../flags/http-flags';
import { messageFlag } from '../../../flags/message-flag';
import { bodyOf } from '../../../json/known-members';
import type { Terminal } from '../../../terminal/terminal';
import { command } from '../../command';
import { tokenAccessor } from '../find-id';
import {
  addedGrantFlags,
  changedTemplateFlags,
  grantFlags,
  nodeIdentities,
  policyLinks,
  roleFlags,
  roleLinks,
  serviceIdentities,
  type Given,
} from '../grant-flags';
import { changedTemplates, refuseMixedTemplates } from '../changed-templates';
import { withLinks, withNodes, withServices } from '../merge-grants';
import { TOKEN, type Grants, type Token } from '../objects';
import { outputFlags, printer } from '../output';
import { accessorFlags, CHANGE_TEXTS, givenAccessor } from './accessor-flags';
import { readToken } from './read';
import { tokenText } from './token-text';

const merge = (what: string) => toggle(`Deprecated: add to the ${what} of the token instead of replacing them.`);

const changeFlags = {
  ...grantFlags,
  ...roleFlags,
  ...addedGrantFlags,
  ...changedTemplateFlags,
  'merge-node-identities': merge('node identities'),
  'merge-policies': merge('policies'),
  'merge-roles': merge('roles'),
  'merge-service-identities': merge('service identities'),
};
type Changes = FlagValues<typeof changeFlags>;

export const tokenUpdate = command({
  usage: 'acl token update -accessor-id ID [options]',
  about: `  Changes a token. Policies, roles and templated policies that are not given stay
  as they are. Service and node identities are removed if none are given: use
  -append-service-identity and -append-node-identity to keep them.

      $ tribune acl token update -accessor-id abcd -append-policy-name app
      $ tribune acl token update -accessor-id abcd -description "For the app"`,
  api: 'server',
  flags: {
    ...accessorFlags,
    description: text('What the token is for.'),
    name: text('The new name of the token.'),
    ...changeFlags,
    ...outputFlags,
    ...messageFlag,
    ...tenancyFlags,
  },
  async run({ flags, terminal, client }) {
    const given = givenAccessor(flags, terminal, CHANGE_TEXTS);
    refuseMixed(flags);
    refuseMixedTemplates(flags, '-append-templated-policy');
    const print = printer<Token>(flags, terminal);
    const accessor = await withContext('Error determining token ID', () => tokenAccessor(client(), given));
    const before = await withContext('Error when retrieving current token', () => readToken(client(), accessor));
    const token = {
      ...before,
      ...(flags.description !== '' && { Description: flags.description }),
      ...(flags.name !== '' && { Name: flags.name }),
      ...(await changedGrants(before, flags, client(), terminal)),
    };
    const updated = await withContext(`Failed to update token ${accessor}`, () =>
      client().ask('PUT /v1/acl/token/{accessor}', { accessor }, { body: bodyOf(TOKEN, token) }),
    );
    print.one(updated, { type: TOKEN, text: tokenText });
    return 0;
  },
});

async function changedGrants(before: Grants, flags: Changes, client: HttpClient, terminal: Terminal): Promise<Grants> {
  const added = { services: flags['append-service-identity'], nodes: flags['append-node-identity'] };
  const services = serviceIdentities([...flags['service-identity'], ...added.services]);
  const nodes = nodeIdentities([...flags['node-identity'], ...added.nodes]);
  // Consul replaces identities even by none, while it keeps policies and roles.
  const keepsServices = flags['merge-service-identities'] || added.services.length > 0;
  const keepsNodes = flags['merge-node-identities'] || added.nodes.length > 0;
  return {
    ServiceIdentities: withServices(keepsServices ? before.ServiceIdentities : [], services),
    NodeIdentities: withNodes(keepsNodes ? before.NodeIdentities : [], nodes),
    TemplatedPolicies: await changedTemplates(before, flags),
    Policies: await changedPolicies(before, flags, client, terminal),
    Roles: await changedRoles(before, flags, client, terminal),
  };
}

const isGiven = ({ names, ids }: Given): boolean => names.length > 0 || ids.length > 0;

async function changedPolicies(before: Grants, flags: Changes, client: HttpClient, terminal: Terminal) {
  const given = { names: flags['policy-name'], ids: flags['policy-id'] };
  const added = { names: flags['append-policy-name'], ids: flags['append-policy-id'] };
  if (flags['merge-policies']) warnOfMerge(terminal, 'policies', 'policy');
  const replaces = isGiven(given) && !flags['merge-policies'];
  return withLinks(replaces ? [] : before.Policies, await policyLinks(client, isGiven(given) ? given : added));
}

async function changedRoles(before: Grants, flags: Changes, client: HttpClient, terminal: Terminal) {
  const given = { names: flags['role-name'], ids: flags['role-id'] };
  const added = { names: flags['append-role-name'], ids: flags['append-role-id'] };
  if (flags['merge-roles']) warnOfMerge(terminal, 'roles', 'role');
  const replaces = isGiven(given) && !flags['merge-roles'];
  return withLinks(replaces ? [] : before.Roles, await roleLinks(client, isGiven(given) ? given : added));
}

const warnOfMerge = (terminal: Terminal, plural: string, kind: string): void =>
  terminal.printError(
    `merge-${plural} is deprecated and will be removed in a future Consul version. Use \`append-${kind}-name\` or \`append-${kind}-id\` instead.`,
  );

/** A flag that replaces beside one that adds is a mistake. */
function refuseMixed(flags: Changes): void {
  const isSet = (...names: readonly (keyof Changes)[]): boolean =>
    names.some((name) => (flags[name] as readonly string[]).length > 0);
  if (isSet('append-service-identity') && isSet('service-identity')) throw mixedIdentities('service');
  if (isSet('append-node-identity') && isSet('node-identity')) throw mixedIdentities('node');
  if (isSet('append-policy-id', 'append-policy-name') && isSet('policy-id', 'policy-name'))
    throw mixedLinks('policy', 'policies');
  if (isSet('append-role-id', 'append-role-name') && isSet('role-id', 'role-name')) throw mixedLinks('role', 'roles');
}

const mixedIdentities = (kind: string): CommandError =>
  new CommandError(
    `Cannot combine the use of ${kind}-identity flag with append-${kind}-identity. To set or overwrite existing ${kind} identities, use -${kind}-identity. To append to existing ${kind} identities, use -append-${kind}-identity.`,
  );

const mixedLinks = (kind: string, plural: string): CommandError =>
  new CommandError(
    `Cannot combine the use of ${kind}-id/${kind}-name flags with append- variants. To set or overwrite existing ${plural}, use -${kind}-id or -${kind}-name. To append to existing ${plural}, use -append-${kind}-id or -append-${kind}-name.`,
  );
