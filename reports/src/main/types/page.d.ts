// What MapPageData writes. eoslint-map-1.schema.json describes `map`.

type Guarantee = 'exactly-once' | 'effectively-once' | 'at-least-once' | 'at-most-once' | 'none' | 'unknown';

interface Place {
  path: string;
  startLine: number;
  endLine: number;
}

interface Statement {
  text: string;
  location: Place;
}

interface Step extends Statement {
  kind: 'action' | 'fault' | 'recovery' | 'harm';
}

interface Weakness extends Statement {
  counterexample?: Step[];
}

interface Verdict {
  verdict: Guarantee;
  dropsRecords?: boolean;
  evidence: Statement[];
  weaknesses: Weakness[];
  assumptions: Statement[];
  gaps: { reason: string; remedy: string; location: Place }[];
}

interface Output extends Verdict {
  id: string;
  topic: string;
  mechanism: string;
}

interface Effect extends Verdict {
  id: string;
  call: string;
  system: string;
  mechanism: string;
}

interface Pipeline extends Verdict {
  id: string;
  name: string;
  /** The repository that it comes from, unless that is this one. */
  peer?: string;
  framework: string;
  module: string;
  location: Place;
  inputs: { topic: string }[];
  outputs: Output[];
  effects: Effect[];
  promises: { guarantee: Guarantee; kept: boolean; location: Place }[];
  advice: Statement[];
}

interface Route {
  pipelines: string[];
  destination: string;
  verdict: Guarantee;
  dropsRecords?: boolean;
  weakestLink: string;
}

interface CheckedItem {
  check: string;
  outcome: string;
  reason: string;
  location: Place;
}

interface Fix {
  fix: string;
  snippet: string[];
}

interface Finding extends Fix {
  rule: string;
  severity: 'error' | 'warning' | 'info';
  message: string;
  why: string;
  /** The main checks that it belongs to. */
  checks: string[];
  /** Why it is not open; empty if it is. */
  status: string;
  location: Place;
  pipelines: string[];
  related: Statement[];
  counterexample?: Step[];
  firstLine: number;
  lines: string[];
}

interface FindingGroup {
  cause?: Statement;
  findings: Finding[];
  fixes: (Fix & { places: Place[] })[];
}

interface NotChecked {
  title: string;
  name: string;
  message: string;
  details: string[];
  snippet: string[];
  cause?: Statement;
  /** The ids of the pipelines that have it in their verdicts. */
  verdicts: string[];
  location: Place;
  pipelines: string[];
}

interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

interface DiagramNode {
  kind: 'topic' | 'pipeline' | 'effect';
  id: string;
  title: string;
  detail: string;
  /** Where its code is; empty for a topic. */
  place: string;
  verdict?: Guarantee;
  dropsRecords?: boolean;
  mechanism: string;
  ofPeer?: boolean;
  box: Box;
}

interface DiagramEdge {
  from: number;
  to: number;
  verdict?: Guarantee;
  dropsRecords?: boolean;
  points: string;
  label?: Box;
}

interface Diagram {
  downward: boolean;
  bounds: Box;
  nodes: DiagramNode[];
  edges: DiagramEdge[];
}

interface PageData {
  /** Empty if the build files give it no name. */
  project: string;
  /** What the asterisk of a verdict means; empty if none has one. */
  dropNote: string;
  firstView: 'map' | 'findings';
  verdicts: { verdict: Guarantee; name: string; meaning: string }[];
  summary: string;
  /** The gaps as the console counts them; empty without any. */
  gapSummary: string;
  map: {
    tool: { version: string };
    summary: { complete: boolean; verdicts: Record<Guarantee, number> };
    pipelines: Pipeline[];
    peerPipelines?: Pipeline[];
    routes: Route[];
  };
  diagrams: Diagram[];
  mainChecks: CheckedItem[];
  groups: FindingGroup[];
  accepted: Finding[];
  suppressed: Finding[];
  notChecked: NotChecked[];
}

// What the script makes of it.

type Content = Node | string | false | undefined;

interface Vertex extends DiagramNode {
  element: SVGElement;
  incoming: Arrow[];
  outgoing: Arrow[];
}

interface Arrow {
  from: Vertex;
  to: Vertex;
  verdict: Guarantee | undefined;
  dropsRecords: boolean | undefined;
  element: SVGElement;
}

interface Drawing {
  diagram: Diagram;
  element: SVGElement;
  vertices: Vertex[];
  arrows: Arrow[];
}

/** Shows the pipeline with this id. */
type OpenPipeline = (id: string) => void;
