import { type Place, split } from '../links/links';
import { NamespaceLinks } from '../links/namespace-links';

/** For each API server, and each pod that is ever started. */
const PLACES = 60;

/** The addresses of API servers and pods. Each reaches all others, also those of another cluster. */
export class Network {
  private readonly links = new NamespaceLinks(PLACES);
  private readonly used: Place[] = [];

  /** Never one that was given before: a new pod has a new address. */
  newPlace(): Place {
    if (this.used.length === PLACES) throw new Error(`all ${PLACES} addresses are used`);
    const place = this.links.place(this.used.length);
    this.used.push(place);
    return place;
  }

  /** Drops everything between the two sides. */
  separate(side: readonly Place[], other: readonly Place[]): void {
    const numbersOf = (places: readonly Place[]): readonly number[] => places.map((place) => this.used.indexOf(place));
    split(this.links, numbersOf(side), numbersOf(other));
  }

  close(): Promise<void> {
    return this.links.close();
  }
}
