import { ask } from '../../../shell/question';
import { nameOf, ruleText, sidesText } from './names';
import { ruleFor, type Rule } from './rule';
import { useMatching } from './use-rules';
import { deleteRule, putRule } from './write-rule';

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
  const text = before && ruleText(before);
  const sides = { SourceName: source, DestinationName: destination };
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
      await putRule(sides, body, isOwn ? before : undefined);
      return `${sidesText(sides)}: ${action === 'allow' ? 'allowed' : 'denied'}`;
    },
  });
}

export const askToDelete = (rule: Rule): void =>
  ask({
    title: `Delete the intention ${sidesText(rule)}?`,
    facts: [['Applies instead', <Successor rule={rule} />]],
    commands: () => [{ name: 'intention delete', args: [rule.SourceName, rule.DestinationName] }],
    verb: 'Delete',
    act: async () => {
      await deleteRule(rule);
      return 'The intention is deleted';
    },
  });

/** The rule that decides without this one. The page's list may not have it. */
function Successor({ rule: { SourceName, DestinationName } }: { readonly rule: Rule }) {
  const { data, problem } = useMatching(DestinationName, 'destination');
  if (!data) return <>{problem ? 'unknown' : '…'}</>;
  const others = data.filter((one) => one.SourceName !== SourceName || one.DestinationName !== DestinationName);
  const next = ruleFor(others, SourceName);
  return <>{next ? ruleText(next) : 'the default'}</>;
}
