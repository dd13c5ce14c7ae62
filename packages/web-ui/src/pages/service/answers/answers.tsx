import { useAnswer } from '../../../live/answers';
import { usePorts } from '../../../live/ports';
import { Choices } from '../../../parts/choices';
import { Command } from '../../../parts/command';
import { FilterMenu } from '../../../parts/filter-menu';
import { Answered } from '../../../parts/state-view';
import { settings } from '../../../settings';
import { address, go, withQuery } from '../../../shell/router';
import { distinct } from '../../nodes/traits';
import { localityOf } from '../locality';
import type { SectionProps } from '../service-page';
import { AnswerList } from './answer-list';
import styles from './answers.module.css';
import { commandFor, type Way } from './explanation';
import { askingNode, NearestMenu } from './nearest-menu';

const WAYS: readonly { readonly value: Way; readonly title: string }[] = [
  { value: 'DNS', title: 'DNS' },
  { value: 'HTTP', title: 'HTTP' },
  { value: 'HTTPPassing', title: 'HTTP ?passing' },
  { value: 'GRPC', title: 'gRPC' },
];

/** What a client gets at this moment, and for every instance left out, why. */
export function Answers({ service, instances }: SectionProps) {
  const { query } = address.value;
  const way = WAYS.find(({ value }) => value === query.get('way'))?.value ?? 'DNS';
  const [tag, near] = [query.get('tag') ?? '', way.startsWith('HTTP') ? askingNode(query.get('near') ?? '') : ''];
  const locality = (way.startsWith('HTTP') && query.get('locality')) || undefined;
  const answer = useAnswer('GET /v1/health/service/{service}', {
    ...{ service, explain: true },
    ...{ tag: tag || undefined, near: near || undefined, locality },
  });
  const origin = { url: location.origin, host: location.hostname, ports: usePorts(), hasAcls: settings.acls };
  const change = (changes: Readonly<Record<string, string>>): void => go(withQuery(changes), 'replace');
  const tags = [...new Set(instances.flatMap(({ Service }) => Service.Tags ?? []))].sort();
  return (
    <>
      <div class={styles.ask}>
        <Choices label="Interface" choices={WAYS} value={way} onChange={(value) => change({ way: value })} />
        <FilterMenu title="Any tag" values={tags} value={tag} onChange={(value) => change({ tag: value })} />
        {way.startsWith('HTTP') && (
          <>
            <NearestMenu value={query.get('near') ?? ''} onChange={(value) => change({ near: value })} />
            <FilterMenu
              title="Locality-aware routing"
              values={distinct(instances.map(localityOf))}
              titleOf={(zone) => `Callers in ${zone}`}
              value={locality ?? ''}
              onChange={(value) => change({ locality: value })}
            />
          </>
        )}
      </div>
      <Answered answer={answer.value}>
        {({ DNS, Instances }) => (
          <>
            <p class={styles.sentence}>
              A request for {service} now gets{' '}
              <b>
                {Instances.filter(({ Included }) => Included[way]).length} of {Instances.length}
              </b>{' '}
              instances.
            </p>
            {way === 'DNS' &&
              DNS?.Limits.map((limit) => (
                <p key={limit} class={styles.limit}>
                  {limit}.
                </p>
              ))}
            <AnswerList explained={Instances} instances={instances} way={way} />
            {(way !== 'DNS' || DNS) && (
              <>
                <h2 class={styles.try}>Try it</h2>
                <Command text={commandFor(way, { service, tag, near, locality, dnsName: DNS?.Name }, origin)} />
              </>
            )}
          </>
        )}
      </Answered>
    </>
  );
}
