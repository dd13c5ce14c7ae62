import { isDefault } from '@tribune/agent-client/tenancy';
import { CommandError } from '../../errors/command-error';
import type { KeyEntry } from './key-writer';

type Part = 'namespace' | 'partition';

/** Decides the namespace and the partition to which each imported key is written. */
export function withDestinations(
  entries: readonly KeyEntry[],
  flags: Readonly<Record<Part, string>>,
): readonly KeyEntry[] {
  const placed = withPart(withPart(entries, 'namespace', flags.namespace), 'partition', flags.partition);
  // Servers without namespaces refuse the keys of other tenants. These come first, so that nothing is written then.
  const isElsewhere = ({ namespace, partition }: KeyEntry): boolean => !isDefault(namespace) || !isDefault(partition);
  return [...placed.filter(isElsewhere), ...placed.filter((one) => !isElsewhere(one))];
}

/** Data that names only `default` is treated like data without tenants, so that every cluster can import it. */
function withPart(entries: readonly KeyEntry[], part: Part, flag: string): readonly KeyEntry[] {
  const names = [...new Set(entries.flatMap((entry) => entry[part] ?? []))];
  if (flag !== '' && names.length > 1)
    throw new CommandError(
      `Error! The data has keys of ${names.length} ${part}s, which would overwrite each other. Import it without -${part}`,
    );
  const keepsOwn = flag === '' && !names.every(isDefault);
  return keepsOwn ? entries : entries.map((entry) => ({ ...entry, [part]: undefined }));
}
