import { list, omitEmpty, quoteGo, record, text, type ValueOf } from '@tribune/http-api';
import { partitionOfName } from '@tribune/model';
import { localName } from '@tribune/tenancy';
import { firstProblem, head, listOf, meta, metaProblems, nameText, WILDCARD, type Kind } from '../kind';
import { tenantProblem } from '../tenancy/qualified-entry';

const consumer = record(
  'ServiceConsumer',
  { Partition: omitEmpty(text), Peer: omitEmpty(text), SamenessGroup: omitEmpty(text) },
  { aliases: { peer_name: 'Peer' } },
);

const service = record('ExportedService', {
  Name: nameText,
  Namespace: omitEmpty(text),
  Consumers: omitEmpty(list(consumer)),
});

const type = record('ExportedServicesConfigEntry', { ...head, Services: omitEmpty(list(service)), ...meta });
export type ExportedServices = ValueOf<typeof type>;

/** Services that other clusters may use. */
export const exportedServices: Kind<ExportedServices> = {
  kind: 'exported-services',
  scope: 'partition',
  type,
  // The namespace is a part of the qualified name, and means nothing without tenants.
  normalize: (entry) => ({ ...entry, Services: entry.Services?.map((one) => ({ ...one, Namespace: '' })) ?? null }),
  problemOf: (entry, _, hasTenants) =>
    firstProblem(
      () => nameProblem(entry),
      () => listOf(metaProblems(entry.Meta)),
      () => (hasTenants ? undefined : consumersProblem(entry, ({ SamenessGroup }) => groupProblem(SamenessGroup))),
      () => servicesProblem(entry),
      () => (hasTenants ? consumersProblem(entry, tenantConsumerProblem) : undefined),
    ),
  relatedGroups: ({ Services }) =>
    (Services ?? []).flatMap(({ Consumers }) => (Consumers ?? []).map(({ SamenessGroup }) => SamenessGroup)),
};

/** Each partition has one entry, which is named like it. */
function nameProblem({ Name }: ExportedServices): string | undefined {
  const partition = partitionOfName(Name);
  return localName(Name) === partition ? undefined : `exported-services Name must be ${quoteGo(partition)}`;
}

function tenantConsumerProblem({ Peer, Partition, SamenessGroup }: Consumer): string | undefined {
  const count = [Peer, Partition, SamenessGroup].filter(Boolean).length;
  if (count === 1) return tenantProblem({ Partition }, false);
  return `must define at ${count === 0 ? 'least' : 'most'} one of Peer, Partition, or SamenessGroup`;
}

const groupProblem = (group: string): string | undefined =>
  group === '' ? undefined : 'sameness-groups are an enterprise-only feature';

function servicesProblem(entry: ExportedServices): string | undefined {
  for (const [index, { Name, Consumers }] of (entry.Services ?? []).entries()) {
    if (Name === '') return `Services[${index}]: service name cannot be empty`;
    if (!Consumers?.length) return `Services[${index}]: must have at least one consumer`;
  }
  return consumersProblem(entry, consumerProblem);
}

type Consumer = ValueOf<typeof consumer>;

function consumersProblem(
  { Services }: ExportedServices,
  problemOf: (one: Consumer) => string | undefined,
): string | undefined {
  for (const [index, { Consumers }] of (Services ?? []).entries())
    for (const [position, one] of (Consumers ?? []).entries()) {
      const problem = problemOf(one);
      if (problem !== undefined) return `Services[${index}].Consumers[${position}]: ${problem}`;
    }
  return undefined;
}

function consumerProblem({ Peer, Partition }: Consumer): string | undefined {
  if (Peer !== '' && Partition !== '') return 'must define at most one of Peer, Partition, or SamenessGroup';
  if (Partition === WILDCARD) return 'exporting to all partitions (wildcard) is not supported';
  return Peer === WILDCARD ? 'exporting to all peers (wildcard) is not supported' : undefined;
}
