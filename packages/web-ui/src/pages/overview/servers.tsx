import { Health } from '../../parts/health';
import { Section } from '../../parts/section';
import { Answered } from '../../parts/state-view';
import { Tag } from '../../parts/tag';
import { Since } from '../../parts/time';
import { places } from '../../shell/places';
import { href } from '../../shell/router';
import { useAutopilot, type ServerState } from '../../live/autopilot';
import { contactText } from '../../live/contact';
import styles from './overview.module.css';

/** The servers, the leader first, with the last contact of the others. Left out for a token without `operator:read`. */
export function Servers() {
  const answer = useAutopilot();
  if (answer.problem?.kind === 'denied') return null;
  const hasPage = places.some(({ name }) => name === 'raft');
  return (
    <Section title="Servers" aside={hasPage && <a href={href('raft')}>Raft</a>}>
      <Answered answer={answer}>
        {({ Servers: servers, Leader }) =>
          Object.values(servers)
            .sort((a, b) => Number(b.ID === Leader) - Number(a.ID === Leader) || (a.Name < b.Name ? -1 : 1))
            .map((server) => <Server key={server.ID} server={server} isLeader={server.ID === Leader} />)
        }
      </Answered>
    </Section>
  );
}

const Server = ({ server, isLeader }: { readonly server: ServerState; readonly isLeader: boolean }) => (
  <a class={styles.server} href={href('nodes', server.Name)}>
    <Health state={server.Healthy ? 'passing' : 'critical'} />
    <b class="cut" title={server.Name}>
      {server.Name}
    </b>
    {isLeader && <Tag>leader</Tag>}
    <span title={isLeader ? undefined : 'Last contact with the leader'}>
      {isLeader ? (
        <>
          healthy for <Since at={server.StableSince} />
        </>
      ) : (
        contactText(server.LastContact)
      )}
    </span>
  </a>
);
