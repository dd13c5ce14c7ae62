import { useAnswer } from '../../live/answers';
import { count } from '../../parts/number';
import { Section } from '../../parts/section';
import { Answered } from '../../parts/state-view';
import { href } from '../../shell/router';
import { LIMITED_METRIC } from '../../traffic/prometheus';
import { useLimitedRequests } from '../../traffic/use-traffic';
import { serviceLimit, type Limit } from './limit';
import { LimitList, type LimitRow } from './limit-list';
import styles from './limits.module.css';

/** Rate limits to services of the mesh. Their proxies count, so only Prometheus knows how many were above them. */
export function ServiceLimits() {
  const answer = useAnswer('GET /v1/config/{kind}', { kind: 'service-defaults' }).value;
  const limits = (answer.data ?? []).flatMap((entry) => serviceLimit(entry) ?? []);
  const counts = useLimitedRequests();
  return (
    <Section title="Requests to services">
      <Answered answer={answer}>
        {() =>
          limits.length === 0 ? (
            <p class={styles.note}>
              No service that you can see has a rate limit. To add one, set <code>RateLimits</code> in its
              service-defaults, on its Routing tab.
            </p>
          ) : (
            <>
              <LimitList
                label="Rate limits of services"
                rows={limits.map((limit) => rowOf(limit, counts?.[limit.name]))}
              />
              <p class={styles.note}>
                Proxies count these requests in the metric <code>{LIMITED_METRIC}</code>.
                {!counts && ' To see the counts here, set ui_config.metrics_proxy to your Prometheus.'}
              </p>
            </>
          )
        }
      </Answered>
    </Section>
  );
}

const rowOf = (limit: Limit, above: number | undefined): LimitRow => ({
  ...limit,
  to: `${href('services', limit.name, 'routing')}?entry=${limit.kind}`,
  above: above === undefined ? undefined : { count: above, text: `${count(above)} in the last hour` },
});
