import { Empty } from '../../../parts/state-view';
import { Health } from '../../../parts/health';
import { healthOfStatus, overrideKindOf, type Check, type Instance } from '../instance';
import styles from './instance-page.module.css';

const SEVERITY = ['critical', 'warning', 'passing'];

/** Its own checks and those of its node, the worst first, with all that they say. */
export function CheckList({ instance }: { readonly instance: Instance }) {
  const rank = ({ Status }: Check): number => SEVERITY.indexOf(healthOfStatus(Status));
  const checks = [...instance.Checks, ...(instance.SidecarChecks ?? [])].sort((a, b) => rank(a) - rank(b));
  return (
    <section>
      <h2>Checks</h2>
      {checks.length === 0 && (
        <Empty>
          <p>It has no checks, so it always counts as passing.</p>
        </Empty>
      )}
      {checks.map((check) => (
        <CheckView
          key={`${check.ServiceID}/${check.CheckID}`}
          check={check}
          isSidecar={!instance.Checks.includes(check)}
        />
      ))}
    </section>
  );
}

interface CheckViewProps {
  readonly check: Check;
  readonly isAtNode?: boolean;
  readonly isSidecar?: boolean;
}

export function CheckView({ check, isAtNode, isSidecar }: CheckViewProps) {
  const { Name, CheckID, Status, ServiceID, Type, Notes, Output } = check;
  const text = [Notes, Output].filter((part) => part.trim() !== '').join('\n');
  return (
    <article class={styles.check}>
      <header>
        <Health state={overrideKindOf(check) ? 'maintenance' : healthOfStatus(Status)} />
        <b class="cut" title={CheckID}>
          {Name || CheckID}
        </b>
        <span class="faint">
          {[ServiceID === '' && !isAtNode ? 'of the node' : '', isSidecar && 'of the sidecar proxy', Type]
            .filter(Boolean)
            .join(', ')}
        </span>
      </header>
      {text && <pre tabIndex={0}>{text}</pre>}
    </article>
  );
}
