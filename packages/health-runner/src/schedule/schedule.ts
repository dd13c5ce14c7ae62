import { lacksDescriptors, openFilesMax, type Clock, type Logger, type Random } from '@tribune/platform';
import { FirstRuns } from './first-runs';
import { Overdue } from './overdue';
import { placesFor, type Places } from './places';
import { TimerQueue } from './timer-queue';

/** What the local, leased and external checks of a process share. */
export interface Schedule {
  readonly clock: Clock;
  readonly random: Random;
  readonly timers: TimerQueue;
  readonly firstRuns: FirstRuns;
  readonly places: Places;
  readonly overdue: Overdue;
  readonly lacksDescriptors: () => boolean;
}

export const createSchedule = (clock: Clock, random: Random, logger: Logger): Schedule => ({
  clock,
  random,
  timers: new TimerQueue(clock),
  firstRuns: new FirstRuns(random),
  places: placesFor(openFilesMax()),
  overdue: new Overdue(clock, logger),
  lacksDescriptors,
});
