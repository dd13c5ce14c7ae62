import { useMemo } from 'preact/hooks';
import { parseRules } from '../../../../../lib/acl/src/rules/parse-rules';
import type { PolicyRules } from '../../../../../lib/acl/src/rules/rule';
import { useAnswer } from '../../../live/answers';
import { nodes, services } from '../../../live/tables';
import { Icon } from '../../../parts/icon';
import { NODES_RULE } from '../../../parts/nothing-seen';
import { count, counted } from '../../../parts/number';
import { Section } from '../../../parts/section';
import { settings } from '../../../settings';
import { tenant } from '../../../shell/router';
import styles from './allowed.module.css';
import { decidedBy, meaningsOf, type Meaning } from './meaning';
import { lacksNodes, unknownKinds } from './warnings';

/** Sentences that are shown. */
const SHOWN_MAX = 60;

interface AllowedProps {
  /** Of one or several policies. */
  readonly texts: readonly string[];
  /** What is stored may contain what is refused today. */
  readonly isStored?: boolean;
  /** The policy was written before namespaces were enabled, so its namespace and partition blocks have no effect. */
  readonly ignoresBlocks?: boolean;
}

type Reading = { readonly rules: PolicyRules; readonly unknown: readonly string[] } | { readonly problem: string };

function read({ texts, isStored, ignoresBlocks }: AllowedProps): Reading {
  try {
    const options = {
      allowsRepeated: isStored,
      tenant: settings.tenants && !ignoresBlocks ? tenant.peek() : undefined,
    };
    const rules = texts.flatMap((text) => parseRules(text, options));
    return { rules, unknown: texts.flatMap(unknownKinds) };
  } catch (error) {
    return { problem: (error as Error).message };
  }
}

/** What rules allow, as sentences. Follows each key stroke, with the server's own parser. */
export function Allowed(props: AllowedProps) {
  const reading = useMemo(() => read(props), [props.texts.join('\0')]);
  return (
    <Section title="What it allows">
      {'problem' in reading ? (
        <p class={styles.problem} role="status">
          {reading.problem}
        </p>
      ) : (
        <>
          {reading.unknown.map((kind) => (
            <p key={kind} class={styles.problem} role="status">
              <code>{kind}</code> is not a kind of rule, so it has no effect.
            </p>
          ))}
          <Sentences rules={reading.rules} />
          {lacksNodes(reading.rules) && (
            <p class={styles.warning} role="status">
              Instances are shown only with their nodes. To see them, it also needs <code>{NODES_RULE}</code>
            </p>
          )}
        </>
      )}
    </Section>
  );
}

function Sentences({ rules }: { readonly rules: PolicyRules }) {
  const meanings = useMemo(() => meaningsOf(rules), [rules]);
  const counts = useCounts(meanings);
  return (
    <ul class={styles.allowed}>
      {meanings.slice(0, SHOWN_MAX).map(({ rule, isAllowed, text }) => (
        <li key={text}>
          <Icon name={isAllowed ? 'check' : 'blocked'} />
          <span>{text}</span>
          {rule.isPrefix && counts.has(rule) && <small>{counted(counts.get(rule)!, rule.resource)} now</small>}
        </li>
      ))}
      {meanings.length > SHOWN_MAX && <li class="faint">and {count(meanings.length - SHOWN_MAX)} more</li>}
      <Otherwise isFirst={meanings.length === 0} />
    </ul>
  );
}

/** Only what this tab knows anyway. */
function useCounts(meanings: readonly Meaning[]) {
  const versions = [services.version.value, nodes.version.value];
  return useMemo(() => {
    const rules = [...new Set(meanings.map(({ rule }) => rule))];
    const serviceNames = services.all().map(({ Name }) => Name);
    const nodeNames = nodes.all().map(({ Node }) => Node);
    return new Map([...decidedBy(rules, 'service', serviceNames), ...decidedBy(rules, 'node', nodeNames)]);
  }, [meanings, ...versions]);
}

/** What no rule is about. */
function Otherwise({ isFirst }: { readonly isFirst: boolean }) {
  const query = { resource: 'acl', permission: 'read' };
  const { data } = useAnswer('GET /v1/acl/explain', query, { everyMs: 60_000 }).value;
  if (!data) return null;
  const isAllowed = data.Default === 'allow';
  return (
    <li>
      <Icon name={isAllowed ? 'check' : 'blocked'} />
      <span>{isAllowed ? (isFirst ? 'Everything' : 'Everything else') : isFirst ? 'Nothing yet' : 'Nothing else'}</span>
      <small>default policy: {data.Default}</small>
    </li>
  );
}
