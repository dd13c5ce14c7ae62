import type { ComponentChildren } from 'preact';
import { useAnswer } from '../../live/answers';
import { missing } from '../../live/permissions';
import { Button } from '../../parts/button';
import { Facts } from '../../parts/facts';
import { Health } from '../../parts/health';
import { PageHead } from '../../parts/page-head';
import { Section } from '../../parts/section';
import { Answered } from '../../parts/state-view';
import { Since } from '../../parts/time';
import { settings } from '../../settings';
import { href, hrefInNamespace } from '../../shell/router';
import { ImportedService } from './imported-service';
import { STATES, type Peering } from './peering';
import styles from './peers.module.css';
import { askToRemove } from './questions';
import { sharedName, sharedText, type SharedName } from './shared-name';

const EVERY_MS = 3_000;
/** Of each list. */
const SHOWN = 200;

/** `/ui/<dc>/peers/<peer>`: what is shared with another cluster. Consul's sections are parts of it. */
export function PeerPage({ name }: { readonly name: string }) {
  const answer = useAnswer('GET /v1/peering/{name}', { name }, { everyMs: EVERY_MS }).value;
  const state = answer.data && STATES[answer.data.State];
  return (
    <>
      <PageHead
        title={name}
        trail={[['Peers', href('peers')]]}
        sign={state && <Health state={state.sign} isSilent />}
        note={state?.title}
      >
        {answer.data && (
          <Button writes isOff={missing('peering', 'write')} onClick={() => askToRemove(answer.data!)}>
            Remove
          </Button>
        )}
      </PageHead>
      <Answered answer={answer}>{(peer) => <Shared peer={peer} />}</Answered>
    </>
  );
}

function Shared({ peer: { Name, StreamStatus, PeerServerAddresses } }: { readonly peer: Peering }) {
  const { ImportedServices, ExportedServices, LastHeartbeat } = StreamStatus;
  return (
    <div class={styles.page}>
      <Names
        title="Imported services"
        names={ImportedServices}
        none="The other cluster exports no service to this one."
        show={(name) => <ImportedService peer={Name} name={name} />}
      />
      <Names
        title="Exported services"
        names={ExportedServices}
        none={
          <>
            No service is exported. The entry <a href={`${href('mesh')}?entry=exported-services`}>exported-services</a>{' '}
            names them.
          </>
        }
        show={(name) => <a href={hrefInNamespace(name.namespace, 'services', name.service)}>{sharedText(name)}</a>}
      />
      <Section title="Connection">
        <Facts
          facts={[
            [
              'last heartbeat',
              LastHeartbeat && (
                <>
                  <Since at={LastHeartbeat} /> ago
                </>
              ),
            ],
            ...(PeerServerAddresses ?? []).map((address) => ['server', <code>{address}</code>] as const),
          ]}
        />
      </Section>
    </div>
  );
}

interface NamesProps {
  readonly title: string;
  readonly names: readonly string[] | null;
  readonly none: ComponentChildren;
  readonly show: (name: SharedName) => ComponentChildren;
}

const Names = ({ title, names, none, show }: NamesProps) => (
  <Section title={title}>
    {!names?.length && <p class="quiet">{none}</p>}
    <ul>
      {names?.slice(0, SHOWN).map((name) => (
        <li key={name} class="cut">
          {show(sharedName(name, settings.tenants))}
        </li>
      ))}
      {names && names.length > SHOWN && <li class="faint">and {names.length - SHOWN} more</li>}
    </ul>
  </Section>
);
