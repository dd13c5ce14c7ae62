import { call } from '../../../api/request';
import { ask } from '../../../shell/question';
import { accessOf, nameOf, type Rule } from './rule';

const VERBS = { allow: 'Allow', deny: 'Deny' } as const;

interface Change {
  readonly source: string;
  readonly destination: string;
  readonly action: 'allow' | 'deny';
  /** The rule that decides until now. */
  readonly before?: Rule;
}

export function askToSet({ source, destination, action, before }: Change): void {
  const isOwn = before?.SourceName === source && before.DestinationName === destination;
  const text = before && `${nameOf(before.SourceName)} → ${nameOf(before.DestinationName)}, ${accessOf(before)}`;
  ask({
    title: `${VERBS[action]} ${nameOf(source)} to call ${nameOf(destination)}?`,
    text: 'Proxies enforce it within a second, for new connections.',
    facts: [
      ['From', nameOf(source)],
      ['To', nameOf(destination)],
      ...(text ? ([[isOwn ? 'Replaces' : 'Takes precedence over', text]] as const) : []),
    ],
    commands: () => [
      { name: 'intention create', flags: { [action]: true, replace: isOwn }, args: [source, destination] },
    ],
    verb: VERBS[action],
    act: async () => {
      // The description is about the rule, whatever it says now.
      const body = { Action: action, ...(isOwn && before.Description && { Description: before.Description }) };
      await call('PUT /v1/connect/intentions/exact', { source, destination }, body);
      return `${nameOf(source)} → ${nameOf(destination)}: ${action === 'allow' ? 'allowed' : 'denied'}`;
    },
  });
}

/** @param next the rule that decides then */
export function askToDelete({ SourceName, DestinationName }: Rule, next: Rule | undefined): void {
  ask({
    title: `Delete the intention ${nameOf(SourceName)} → ${nameOf(DestinationName)}?`,
    facts: [
      [
        'Applies instead',
        next ? `${nameOf(next.SourceName)} → ${nameOf(next.DestinationName)}, ${accessOf(next)}` : 'the default',
      ],
    ],
    commands: () => [{ name: 'intention delete', args: [SourceName, DestinationName] }],
    verb: 'Delete',
    act: async () => {
      const sides = { source: SourceName, destination: DestinationName };
      await call('DELETE /v1/connect/intentions/exact', sides);
      return 'The intention is deleted';
    },
  });
}
