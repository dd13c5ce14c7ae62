import { Icon } from '../../../parts/icon';
import { href } from '../../../shell/router';
import { routesOf, targetText, type Chain, type Goal, type Route } from './chain';
import styles from './routing.module.css';
import { SubsetHealth } from './subset-health';

/** Which requests go where: a row for each route, with the shares of its targets. */
export const ChainView = ({ chain }: { readonly chain: Chain }) => (
  <div class={styles.chain}>
    <div class={styles.headings} aria-hidden="true">
      <span>Requests</span>
      <span>Instances</span>
    </div>
    {routesOf(chain).map((route, at) => (
      <RouteView key={at} route={route} isOnly={at === 0 && route.match.length === 0} datacenter={chain.Datacenter} />
    ))}
  </div>
);

interface RouteViewProps {
  readonly route: Route;
  readonly isOnly: boolean;
  readonly datacenter: string;
}

const RouteView = ({ route: { match, goals }, isOnly, datacenter }: RouteViewProps) => (
  <section class={styles.route}>
    <div class={styles.box}>
      {match.length === 0 ? isOnly ? 'All requests' : 'All others' : <code class="cut">{match[0]}</code>}
      {match.slice(1).map((condition) => (
        <small key={condition}>{condition}</small>
      ))}
    </div>
    <Icon name="right" />
    <div class={styles.goals}>
      {goals.map((goal, at) => (
        <GoalView key={at} goal={goal} datacenter={datacenter} />
      ))}
    </div>
  </section>
);

function GoalView({
  goal: { share, target, failover },
  datacenter,
}: {
  readonly goal: Goal;
  readonly datacenter: string;
}) {
  const { Service, Subset, ServiceSubset, Datacenter, Peer } = target;
  const isLocal = !Peer && (!Datacenter || Datacenter === datacenter);
  return (
    <div class={styles.box}>
      <span>
        <b>{Number(share.toFixed(2))} %</b> <a href={href('services', Service)}>{targetText(target, datacenter)}</a>
      </span>
      {Subset.Filter && (
        <small>
          where <code>{Subset.Filter}</code>
        </small>
      )}
      {ServiceSubset && isLocal && <SubsetHealth target={target} />}
      {failover.length > 0 && (
        <small>on failure: {failover.map((one) => targetText(one, datacenter)).join(', then ')}</small>
      )}
    </div>
  );
}
