import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { serviceState } from '../../live/row-state';
import type { ServiceRow } from '../../live/rows';
import { Health } from '../../parts/health';
import { settings } from '../../settings';
import { tenant, withQuery } from '../../shell/router';
import { splitName } from '../../shell/tenant';
import { BOX, layOut } from './map-layout';
import { VERDICTS, type MapPart } from './map-selection';
import styles from './mesh.module.css';

interface MapPictureProps {
  readonly part: MapPart;
  readonly focus: string;
  /** These are the services of this partition, by their names in the map. */
  readonly services: ReadonlyMap<string, ServiceRow>;
}

/** Draws services and calls. A click on a service makes it the focus; pointing at one highlights its calls. */
export function MapPicture({ part, focus, services }: MapPictureProps) {
  const shape = JSON.stringify([part.services, part.calls.map(({ Source, Destination }) => [Source, Destination])]);
  const { width, height, boxes, paths } = useMemo(() => layOut(part), [shape]);
  const [pointed, setPointed] = useState('');
  const frame = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const box = boxes[part.services.indexOf(focus)];
    const { clientWidth, clientHeight } = frame.current!;
    if (box) frame.current!.scrollTo(box.x - (clientWidth - BOX.width) / 2, box.y - clientHeight / 2);
    setPointed('');
  }, [focus, shape]);
  return (
    <div class={styles.frame} ref={frame} role="group" aria-label="Map of the mesh">
      <div class={styles.canvas} style={{ width: `${width}px`, height: `${height}px` }}>
        <svg width={width} height={height} aria-hidden="true">
          <marker
            id="mesh-arrow"
            viewBox="0 0 8 8"
            refX="8"
            refY="4"
            markerWidth="7"
            markerHeight="7"
            markerUnits="userSpaceOnUse"
            orient="auto"
          >
            <path d="M0 0 8 4 0 8z" />
          </marker>
          {part.calls.map(({ Source, Destination, Access }, at) => (
            <path
              key={`${Source} ${Destination}`}
              d={paths[at]}
              marker-end="url(#mesh-arrow)"
              data-access={Access}
              data-dimmed={(pointed !== '' && pointed !== Source && pointed !== Destination) || undefined}
            >
              <title>{`${Source} → ${Destination}: ${VERDICTS[Access]}`}</title>
            </path>
          ))}
        </svg>
        {part.services.map((name, at) => (
          <a
            key={name}
            href={withQuery({ focus: name, filter: undefined })}
            aria-current={name === focus ? 'true' : undefined}
            style={{
              left: `${boxes[at]!.x}px`,
              top: `${boxes[at]!.y}px`,
              width: `${BOX.width}px`,
              height: `${BOX.height}px`,
            }}
            onPointerEnter={() => setPointed(name)}
            onPointerLeave={() => setPointed('')}
          >
            <ServiceLabel name={name} row={services.get(name)} />
          </a>
        ))}
      </div>
    </div>
  );
}

function ServiceLabel({ name, row }: { readonly name: string; readonly row: ServiceRow | undefined }) {
  const isElsewhere = settings.tenants && splitName(tenant.value, name).partition !== tenant.value.partition;
  const hasInstances = row !== undefined && row.InstanceCount > 0;
  return (
    <>
      <Health state={hasInstances ? serviceState(row) : 'waiting'} isSilent={!hasInstances} />
      <span class="cut" title={name}>
        {name}
      </span>
      <small title="Passing instances">
        {hasInstances ? `${row.Instances?.Passing ?? 0}/${row.InstanceCount}` : isElsewhere ? '' : 'none'}
      </small>
    </>
  );
}
