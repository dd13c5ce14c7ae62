import { Button } from '../button';
import { whyOff, type AskForAll } from '../overrides';
import { tooMany } from './chosen-bar';

interface OverrideButtonsProps {
  readonly resource: 'node' | 'service';
  readonly names: readonly string[];
  readonly onDone: () => void;
  /** Whether there is something to end: maintenance or drain. */
  readonly isOutOfService: (name: string) => boolean;
  readonly drain?: AskForAll;
  readonly maintain: AskForAll;
  readonly useAgain: AskForAll;
  readonly remove: AskForAll;
}

/** What can be done with the chosen nodes or services. */
export function OverrideButtons(props: OverrideButtonsProps) {
  const { resource, names, onDone, isOutOfService, drain, maintain, useAgain, remove } = props;
  const off = tooMany(names) ?? whyOff(resource, names);
  const outOfService = names.filter(isOutOfService);
  return (
    <>
      {drain && (
        <Button onClick={() => drain(names, onDone)} isOff={off}>
          Drain
        </Button>
      )}
      <Button onClick={() => maintain(names, onDone)} isOff={off}>
        Maintenance
      </Button>
      {outOfService.length > 0 && (
        <Button onClick={() => useAgain(outOfService, onDone)} isOff={off}>
          Return to service
        </Button>
      )}
      <Button look="danger" onClick={() => remove(names, onDone)} isOff={off}>
        Remove
      </Button>
    </>
  );
}
