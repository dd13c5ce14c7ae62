import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { services } from '../../../live/tables';
import { Health } from '../../../parts/health';
import { withQuery } from '../../../shell/router';
import { serviceState } from '../../../live/row-state';
import { nameOf } from '../intentions/names';
import { ANY, type Access } from '../intentions/rule';
import type { Neighbour } from './neighbours';
import { statText, type Stat } from '../../../traffic/provider';
import type { Traffic } from '../../../traffic/use-traffic';
import styles from './topology.module.css';
import { useEdges, type Edge } from './use-edges';

/** More on one side are no overview: the others are one click away. */
const SHOWN = 8;

const NOTES = { allow: '', some: 'some requests', deny: 'denied' } as const;

const OTHERS = { allow: 'may call it', some: 'may send some requests', deny: 'is denied' } as const;

interface MapProps {
  readonly from: readonly Neighbour[];
  readonly to: readonly Neighbour[];
  /** `from:<name>` or `to:<name>` */
  readonly chosen: string | undefined;
  /** Whether services that no rule names may call it. */
  readonly others: Access | undefined;
  readonly traffic: Traffic;
  /** The service itself. */
  readonly children: ComponentChildren;
}

/** Who calls the service, and whom it calls. */
export function Map({ from, to, chosen, others, traffic, children }: MapProps) {
  const map = useRef<HTMLDivElement>(null);
  const edges = useEdges(map);
  return (
    <div class={styles.map} ref={map}>
      <Edges edges={edges} />
      <Column title="Called by" side="from" neighbours={from} chosen={chosen} traffic={traffic.from}>
        {others !== undefined && (
          <p class="note">
            {nameOf(ANY).replace('any', 'Any other')} {OTHERS[others]}
          </p>
        )}
      </Column>
      <div class={styles.self} data-side="self">
        {children}
      </div>
      <Column title="Calls" side="to" neighbours={to} chosen={chosen} traffic={traffic.to} />
    </div>
  );
}

const Edges = ({ edges }: { readonly edges: readonly Edge[] }) => (
  <svg aria-hidden="true">
    <defs>
      <marker
        id="tip"
        viewBox="0 0 8 8"
        refX="1"
        refY="4"
        markerWidth="7"
        markerHeight="7"
        markerUnits="userSpaceOnUse"
        orient="auto"
      >
        <path d="M0 0 8 4 0 8z" />
      </marker>
    </defs>
    {edges.map(({ path, isDenied, middle: [x, y] }) => (
      <g key={path}>
        <path class={isDenied ? styles.stopped : ''} d={path} marker-end={isDenied ? undefined : 'url(#tip)'} />
        {isDenied && (
          <g transform={`translate(${x} ${y})`}>
            <circle r="8.5" />
            <path d="m-3 -3 6 6m0-6-6 6" />
          </g>
        )}
      </g>
    ))}
  </svg>
);

interface ColumnProps {
  readonly title: string;
  readonly side: 'from' | 'to';
  readonly neighbours: readonly Neighbour[];
  readonly chosen: string | undefined;
  readonly traffic: Traffic['from'];
  readonly children?: ComponentChildren;
}

function Column({ title, side, neighbours, chosen, traffic, children }: ColumnProps) {
  const [isWhole, setWhole] = useState(false);
  const hidden = isWhole ? 0 : neighbours.length - SHOWN;
  return (
    <div class={styles.column}>
      <h2>{title}</h2>
      {neighbours.length === 0 && <p class="faint">{side === 'from' ? 'No known callers' : 'No known upstreams'}</p>}
      {(hidden > 0 ? neighbours.slice(0, SHOWN) : neighbours).map((one) => (
        <Place
          key={one.name}
          one={one}
          side={side}
          isChosen={chosen === `${side}:${one.name}`}
          stat={traffic[one.name]?.[0]}
        />
      ))}
      {hidden > 0 && (
        <button type="button" onClick={() => setWhole(true)}>
          and {hidden} more
        </button>
      )}
      {children}
    </div>
  );
}

interface PlaceProps {
  readonly one: Neighbour;
  readonly side: 'from' | 'to';
  readonly isChosen: boolean;
  /** How many requests there are. */
  readonly stat: Stat | undefined;
}

/** Opens what is known about this call. */
function Place({ one: { name, access }, side, isChosen, stat }: PlaceProps) {
  const row = services.get(name)?.value;
  return (
    <a
      class={`${styles.place} ${access === 'deny' ? styles.denied : ''}`}
      href={withQuery({ call: `${side}:${name}` })}
      aria-current={isChosen ? 'true' : undefined}
      data-side={side}
      data-access={access}
    >
      {row && <Health state={serviceState(row)} />}
      <b class="cut" title={name}>
        {name}
      </b>
      <span>{access !== 'deny' && stat ? statText(stat) : NOTES[access]}</span>
    </a>
  );
}
