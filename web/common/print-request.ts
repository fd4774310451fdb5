// How a host page asks a sim for another sim's picture.

/** A request from a host page that is being printed. It asks this sim to render another sim that hasn't loaded yet. */
export interface PrintRequest {
  /** The URL of the sim to render. */
  address: string;
  /** Receives the picture, at the latest in a microtask. */
  show(picture: HTMLElement): void;
  /** Set by a page that can render that sim. */
  isAnswered?: boolean;
}
