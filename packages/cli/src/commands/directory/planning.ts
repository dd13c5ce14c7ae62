/** Makes the plan of a directory, at the servers or in this process. */
import { HttpFailure } from '@tribune/agent-client/failure';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { tenantParameters, type Tenancy } from '@tribune/agent-client/tenancy';
import type { PlanJson } from '@tribune/catalog-api';
import { CommandError, usageError } from '../../errors/command-error';
import { optionalText, toggle, type FlagValues } from '../../flags/flag';
import { formatFlag } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { directories } from './directories';
import { InvalidDirectory } from './files';
import { IDENTITY_FILE, optionalIdentity, readIdentity } from './identity';
import type { ShownPlan } from './plan-text';
import { DirectoryContents } from './read-directory';
import { schemaProblems } from './schemas';

export const planningFlags = {
  prune: toggle('Also delete the objects that this directory has managed and no longer holds.'),
  undo: optionalText(
    'Revert the apply of this directory that has this revision, or the "last" one. Repeating it changes nothing.',
    'revision',
  ),
  ...formatFlag,
  ...tenancyFlags,
};

export function directoryOf(args: readonly string[]): string {
  if (args.length === 0) throw usageError('Missing DIRECTORY argument');
  if (args.length > 1) throw new CommandError(`Too many arguments (expected 1, got ${args.length})`);
  return args[0]!;
}

export interface Planned {
  readonly plan: ShownPlan;
  /** An apply sends the same. */
  readonly parameters: { readonly name: string };
  readonly body: string | undefined;
}

export async function planAtServers(
  root: string,
  { prune, undo }: FlagValues<typeof planningFlags>,
  client: HttpClient,
): Promise<Planned> {
  if (undo === '') throw new CommandError('-undo needs a revision, or "last"');
  const { name, id, tenancy, secrets } = readIdentity(root);
  refuseOtherTenant(tenancy, client.tenancy);
  const parameters = {
    name,
    ...tenantParameters(tenancy),
    ...(id && { id }),
    ...(secrets.length > 0 && { secret: secrets }),
    ...(prune && { prune }),
    ...(undo && { undo }),
  };
  const ask = (body?: string): Promise<PlanJson> =>
    requested('Error planning', () => client.ask('POST /v1/plan/{name}', parameters, { body }));
  const { plan, contents } = undo === undefined ? await planFiles(root, ask) : { plan: await ask() };
  if (contents) await refuseInvalid(plan, contents);
  else if (plan.Problems.length > 0)
    throw new CommandError(
      ['The apply cannot be undone:', ...plan.Problems.map(({ Message }) => Message)].join('\n  '),
    );
  return { plan: shown(plan, contents), parameters, body: contents?.body };
}

const shown = (plan: PlanJson, contents: DirectoryContents | undefined): ShownPlan => ({
  ...plan,
  Ignored: contents?.backups ?? [],
});

/** Version 0.3.0 applied files that look like backups. They stay in the directory, or else the next prune would delete their keys. */
async function planFiles(
  root: string,
  ask: (body: string) => Promise<PlanJson>,
): Promise<{ readonly plan: PlanJson; readonly contents?: DirectoryContents }> {
  const contents = new DirectoryContents(root);
  const plan = await ask(contents.body);
  const left = [...plan.Unpruned, ...plan.Changes.filter(({ After }) => !After)];
  const paths = new Set(left.filter(({ Kind }) => Kind === 'key').map(({ Name }) => `kv/${Name}`));
  const kept = new Set(contents.backups.filter((path) => paths.has(path)));
  if (kept.size === 0) return { plan, contents };
  const whole = new DirectoryContents(root, kept);
  return { plan: await ask(whole.body), contents: whole };
}

function refuseOtherTenant(own: Tenancy, asked: Tenancy): void {
  for (const part of ['Namespace', 'Partition'] as const)
    if (own[part] && asked[part] && own[part].toLowerCase() !== asked[part].toLowerCase())
      throw new CommandError(
        `${IDENTITY_FILE} names the ${part.toLowerCase()} "${own[part]}", but a flag or variable names "${asked[part]}"`,
      );
}

/** Plans a directory for a cluster that holds nothing, or only the objects of `base`. */
export async function planOffline(root: string, base: string | undefined, prunes: boolean): Promise<ShownPlan> {
  const { tenancy, secrets } = readIdentity(root);
  const [own, earlier] = [new DirectoryContents(root), base === undefined ? undefined : new DirectoryContents(base)];
  const { OfflineCluster } = directories();
  const cluster = new OfflineCluster(tenancy, [own.request, earlier?.request ?? {}]);
  if (earlier)
    await refuseInvalid({ ...cluster.apply(earlier.request, false, secretsOf(earlier)), Schemas: [] }, earlier);
  const plan = cluster.apply(own.request, prunes, secrets);
  await refuseInvalid(plan, own);
  return shown(plan, own);
}

const secretsOf = ({ root }: DirectoryContents): readonly string[] => optionalIdentity(root)?.secrets ?? [];

async function refuseInvalid(plan: PlanJson, contents: DirectoryContents): Promise<void> {
  const problems = [
    ...plan.Problems.map(({ Place, Message }) => contents.located(Place, Message)),
    ...(await schemaProblems(plan, contents)),
  ];
  if (problems.length > 0) throw new InvalidDirectory(contents.root, problems);
}

/** Consul does not have the routes. */
export async function requested<T>(context: string, request: () => Promise<T>): Promise<T> {
  try {
    return await request();
  } catch (error) {
    if (!(error instanceof HttpFailure)) throw error;
    const reason =
      error.status === 404 ? 'this agent or its servers cannot apply directories yet: upgrade them' : error.message;
    throw new CommandError(`${context}: ${reason}`);
  }
}
