import { useAnswer } from '../../live/answers';
import { Command } from '../../parts/command';
import { FilterBar, FilterField } from '../../parts/filter-bar';
import { counted } from '../../parts/number';
import { PageHead } from '../../parts/page-head';
import { Answered, Empty, Filtered, NoMatch } from '../../parts/state-view';
import { address, go, withQuery } from '../../shell/router';
import { wordsOf } from '../../shell/search-names';
import type { Session } from '../nodes/one/use-sessions';
import type { LocksAnswer } from './locks';
import { SessionList } from './session-list';

const setFilter = (filter: string): void => go(withQuery({ filter }), 'replace');

/** `/ui/<dc>/sessions`: all sessions, with the locks that they hold. */
export function Page() {
  const sessions = useAnswer('GET /v1/session/list', {}).value;
  const locks = useAnswer('GET /v1/session/locks', {}).value;
  const held = locks.problem || locks.isFiltered ? undefined : locks.data?.Locks;
  const note = sessions.data && held && `${counted(sessions.data.length, 'session')}, ${counted(held.length, 'lock')}.`;
  return (
    <>
      <PageHead title="Sessions and locks" note={note} />
      <Answered answer={sessions}>
        {(rows) => (rows.length === 0 ? <NoSessions /> : <Sessions sessions={rows} locks={locks} />)}
      </Answered>
      {(sessions.isFiltered || locks.isFiltered) && <Filtered />}
    </>
  );
}

const NoSessions = () => (
  <Empty title="No sessions">
    <p>A program holds its locks through a session, until that expires or its checks fail. To hold one for a minute:</p>
    <Command text="tribune lock app/leader 'sleep 60'" />
  </Empty>
);

function Sessions({ sessions, locks }: { readonly sessions: readonly Session[]; readonly locks: LocksAnswer }) {
  const text = address.value.query.get('filter') ?? '';
  const noMatch = <NoMatch what="session" hidden={sessions.length} onClear={() => setFilter('')} />;
  return (
    <>
      <FilterBar>
        <FilterField label="Filter sessions" placeholder="Name, ID, node or key" value={text} onInput={setFilter} />
      </FilterBar>
      <SessionList sessions={sessions} locks={locks} words={wordsOf(text)} noMatch={noMatch} />
    </>
  );
}
