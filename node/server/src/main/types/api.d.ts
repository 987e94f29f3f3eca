/** The parts of the admin API's responses that the console reads. See docs/reference/admin-api.md. */
declare namespace Api {
  interface Envelope<T> {
    ageMillis: number;
    missing: Missing[];
    data: T;
  }

  interface Missing {
    node: string;
    reason: string;
  }

  interface Overview {
    version: string;
    clusterId: string;
    nodeId: string;
    ready: boolean;
    obstacles: string[];
    threshold: number;
    totals: { segments: number; open: number; withoutPrimary: number; underReplicated: number };
    nodes: Member[];
    away: Away[];
    maintenance: Maintenance[];
    zones: { zone: string; segmentsClosed: number; cpuWithout: number; warnings: string[] }[];
    moves: Move[];
    scale?: Scale | null;
  }

  interface Member {
    status: NodeStatus;
    failureRisk?: number | null;
    stall?: string | null;
    ageMillis?: number | null;
  }

  interface NodeStatus {
    id: string;
    host: string;
    port: number;
    zone: string;
    health: string;
    primaries: number;
    copies: number;
    keys: number;
    memoryBytes: number;
    operationsPerSecond: number;
    load: {
      resources: {
        resource: string;
        used: number;
        capacity: number;
        utilisation: number;
        growth?: { fullInSeconds?: number; earliestSeconds?: number; latestSeconds?: number };
      }[];
      p99Millis: number;
      loops: { utilisation: number; movable: number }[];
      moveTotals: MoveTotals;
    };
  }

  interface MoveTotals {
    underWay: number;
    onProbation: number;
    done: number;
    undone: number;
    paused: boolean;
    pace?: MovePace;
  }

  interface MovePace {
    bytesPerSecond: number;
    limit: string;
    remainingBytes: number;
    secondsLeft?: number;
    deadline?: string;
    deadlineSeconds?: number;
    late: boolean;
  }

  interface Away {
    id: string;
    address: string;
    awaySeconds: number;
    copies: number;
  }

  interface Move {
    segment: number;
    from: string;
    to: string;
    cause: string;
    phase: string;
    bytesDone: number;
    bytesTotal: number;
    bytesPerSecond: number;
    secondsLeft?: number | null;
    attempts: number;
    lastError: string;
  }

  interface Scale {
    nodes: number;
    wanted: number;
    explanation: string;
    leadSeconds: number;
    scaleInDelaySeconds: number;
    full?: { resource: string; seconds: number };
    needs: Need[];
  }

  interface Need {
    seconds: number;
    expected: number;
    enough: number;
    scarcest: string;
  }

  /** Arrays are indexed by segment, and -1 means unknown. Nodes are indexes into `nodes`. */
  interface Segments {
    count: number;
    nodes: string[];
    primary: number[];
    members: number[][];
    load: number[];
    bytes: number[];
    /** The numbers of the segments that no primary serves. */
    closed: number[];
    /** Empty while the segments have equal runs of slots. */
    ranges?: SlotRange[];
    groups?: number;
  }

  interface SlotRange {
    first: number;
    end: number;
    segment: number;
  }

  interface KeyGroup {
    prefix: string;
    prefixHex: string;
    home: number;
    state: string;
    firstSlot: number;
    endSlot: number;
    reason: string;
  }

  interface Layout {
    groups: KeyGroup[];
    tasks: { what: string; progress: number; reason: string; obstacle: string }[];
    overLimit: { segment: number; reason: string }[];
    events: { atMillis: number; what: string; reason: string }[];
  }

  interface Timeline {
    startMillis: number;
    stepSeconds: number;
  }

  interface History extends Timeline {
    unit: string;
    values: (number | null)[];
    forecast?: Forecast | null;
    note: string;
    events: { fromMillis: number; toMillis: number }[];
  }

  interface Forecast extends Timeline {
    level: number;
    expected: number[];
    low: number[];
    high: number[];
  }

  interface Chain<Step> {
    first: Step;
    second: Step;
    perSecond: number;
    share: number;
    chance: number;
  }

  interface SegmentChain extends Chain<number> {
    firstPrimary?: string;
    secondPrimary?: string;
  }

  interface HotKey {
    key: string;
    segment: number;
    readsPerSecond: number;
    writesPerSecond: number;
    usualPerSecond: number;
    share: number;
  }

  interface Expense {
    name: string;
    millisPerSecond: number;
  }

  interface HotKeys {
    hot: HotKey[];
    trending: HotKey[];
    expensive: { commands: Expense[]; keys: Expense[]; clients: Expense[] };
  }

  interface Decision {
    atMillis: number;
    node: string;
    segment: number;
    kind: string;
    what: string;
    reason: string;
    terms: string;
  }

  interface Dimensions {
    patterns: string[];
    complete: boolean;
    dimensions: { name: string; perSecond: number; values: DimensionValue[] }[];
  }

  interface DimensionValue {
    value: string;
    readsPerSecond: number;
    writesPerSecond: number;
    share: number;
    trend: string;
    forecast?: { expected: number; low: number; high: number };
    anomalies: { atMillis: number; perSecond: number; usualPerSecond: number }[];
  }

  interface Maintenance {
    node: string;
    fromMillis: number;
    toMillis: number;
    state: string;
    detail: string;
  }

  interface PlannedEvent {
    node?: string | null;
    dimension?: string;
    name: string;
    fromMillis: number;
    toMillis: number;
    factor: number;
    seen: number;
    reads?: number;
    writes?: number;
    repeat: string;
    firstSlot: number;
    lastSlot: number;
  }
}
