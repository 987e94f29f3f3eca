/** @file The geometry of the segment map: a block of cells for each primary, in CSS pixels. */

const HEADING = 24;
const BLOCK_GAP = 12;
const CELL_MIN = 3;
const CELL_MAX = 32;

export class MapLayout {
  /** @type {{node: string | undefined, top: number, segments: number[]}[]} */
  blocks = [];
  /** @type {{top: number, segments: number[]}[]} */
  #rows = [];
  /** @type {{row: number, column: number}[]} */
  #places;

  /**
   * @param {Api.Segments} data
   * @param {number} width
   * @param {number} targetHeight of all cells together
   */
  constructor(data, width, targetHeight) {
    const fitting = Math.floor(Math.sqrt((width * targetHeight) / data.count));
    this.cell = Math.min(CELL_MAX, Math.max(CELL_MIN, fitting));
    /** The painted part of a cell; the rest is the gap. */
    this.side = this.cell - Math.min(3, Math.round(this.cell / 8));
    this.width = width;
    this.height = 0;
    this.#places = new Array(data.count);
    const byPrimary = Map.groupBy(data.primary.keys(), (segment) => data.primary[segment]);
    data.nodes.forEach((node, i) => this.#addBlock(node, byPrimary.get(i) ?? []));
    const unassigned = byPrimary.get(-1);
    if (unassigned) this.#addBlock(undefined, unassigned);
  }

  /** @type {(node: string | undefined, segments: number[]) => void} */
  #addBlock(node, segments) {
    const columns = Math.max(1, Math.floor(this.width / this.cell));
    this.blocks.push({ node, top: this.height, segments });
    this.height += HEADING;
    for (let first = 0; first < segments.length; first += columns) {
      const cells = segments.slice(first, first + columns);
      const row = this.#rows.push({ top: this.height, segments: cells }) - 1;
      cells.forEach((segment, column) => (this.#places[segment] = { row, column }));
      this.height += this.cell;
    }
    this.height += BLOCK_GAP;
  }

  get first() {
    return this.#rows[0].segments[0];
  }

  /** @param {number} segment */
  cornerOf(segment) {
    const { row, column } = this.#places[segment];
    return { x: column * this.cell, y: this.#rows[row].top };
  }

  /** @type {(x: number, y: number) => number | undefined} */
  segmentAt(x, y) {
    return this.#rows.find(({ top }) => y >= top && y < top + this.cell)?.segments[
      Math.floor(x / this.cell)
    ];
  }

  /**
   * The segment that a key leads to; undefined at an edge, or if it is not an arrow key.
   * @type {(segment: number, key: string) => number | undefined}
   */
  neighbour(segment, key) {
    const { row, column } = this.#places[segment];
    const [above, same, below] = [-1, 0, 1].map((step) => this.#rows[row + step]?.segments ?? []);
    return {
      ArrowLeft: same[column - 1] ?? above.at(-1),
      ArrowRight: same[column + 1] ?? below[0],
      ArrowUp: above[column] ?? above.at(-1),
      ArrowDown: below[column] ?? below.at(-1),
    }[key];
  }
}
