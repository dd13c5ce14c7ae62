import type { ComponentChildren } from 'preact';
import { connection } from '../live/connection';
import { href } from '../shell/router';
import { Facts } from './facts';
import { Health, type HealthState } from './health';
import { PageHead } from './page-head';
import { Empty, Loading } from './state-view';

interface NotLoadedProps {
  readonly name: string;
  readonly place: 'services' | 'nodes';
  /** This is what the list of all services or nodes knew last. */
  readonly known?: { readonly state: HealthState; readonly facts: readonly (readonly [string, ComponentChildren])[] };
}

/** The page of a service or node whose rows have not arrived. Without the agent, it shows what the list knew. */
export function NotLoaded({ name, place, known }: NotLoadedProps) {
  if (connection.value !== 'lost') return <Loading />;
  return (
    <>
      <PageHead
        title={name}
        sign={known && <Health state={known.state} />}
        trail={[[place === 'services' ? 'Services' : 'Nodes', href(place)]]}
      />
      {known && <Facts facts={known.facts} />}
      <Empty title="The details are not loaded">
        <p>They appear when the agent responds again.{known && ' Above is the last known state.'}</p>
      </Empty>
    </>
  );
}
