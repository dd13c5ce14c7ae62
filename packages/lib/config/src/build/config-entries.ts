import type * as ConfigEntryModule from '@tribune/config-entry';
import type { PlainObject } from '@tribune/formats/hcl';
import type { AgentConfig } from '../agent-config';
import type { Report } from './addresses';

/** `config_entries.bootstrap`: entries that the first leader of a datacenter stores. */
export function readConfigEntries(given: readonly PlainObject[], report: Report): AgentConfig['configEntries'] {
  if (given.length === 0) return [];
  // Loaded only when there are entries, to keep the start fast.
  const { readEntry, textOf } = require('@tribune/config-entry') as typeof ConfigEntryModule;
  return given.flatMap((one, index) => {
    const read = readEntry(one, () => undefined);
    if ('problem' in read) {
      report(`config_entries.bootstrap[${index}]`, read.problem.trim());
      return [];
    }
    const { kind, entry } = read;
    return [{ kind: kind.kind, name: entry.Name, value: textOf(entry) }];
  });
}
