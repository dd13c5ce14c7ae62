import type { PieceName } from '@tribune/config';
import { messageOf, type MetricReading } from '@tribune/platform';
import { connectControl } from '@tribune/protocol';
import { InlineComponent, type Component } from '../components/component';
import type { CompositionInput } from '../composition/composition';
import { channelTo } from './piece-routes';

/** Adds the metrics of the pieces that other programs run to those of this one, which serves the API. */
export function metricsElsewhere(input: CompositionInput, pieces: readonly PieceName[]): Component {
  const { metrics, logger } = input.ports;
  return new InlineComponent('metrics-elsewhere', () => {
    const controls = pieces.map((piece) => ({ piece, control: connectControl(channelTo(input, piece)) }));
    const read = async (names?: readonly string[]): Promise<readonly (readonly MetricReading[])[]> => {
      // A piece that is down is left out.
      const asked = controls.map(({ piece, control }) =>
        control.metrics(names).catch((error: unknown) => {
          logger.debug('cannot read the metrics of a component', { piece, error: messageOf(error) });
          return undefined;
        }),
      );
      const answers = (await Promise.all(asked)).filter((answer) => answer !== undefined);
      return [...new Map(answers.map(({ program, readings }) => [program, readings])).values()];
    };
    return {
      start: async () => metrics.include(read),
      async stop() {
        metrics.include(undefined);
        for (const { control } of controls) control.close();
      },
    };
  });
}
