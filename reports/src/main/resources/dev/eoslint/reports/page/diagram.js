const TEXT_INSET = 14;

/** How far the boundary of Kafka stays from the external systems. */
const BOUNDARY_DISTANCE = 44;

/** @param {Diagram} diagram */
function draw(diagram) {
  /** @type {Vertex[]} */
  const vertices = diagram.nodes.map((node) => ({ ...node, element: drawNode(node), incoming: [], outgoing: [] }));
  const arrows = diagram.edges.map((edge) => {
    const [from, to] = [vertices[edge.from], vertices[edge.to]];
    const arrow = { from, to, verdict: edge.verdict, dropsRecords: edge.dropsRecords, element: drawEdge(edge, to) };
    from.outgoing.push(arrow);
    to.incoming.push(arrow);
    return arrow;
  });
  const names = diagram.nodes.filter((node) => node.kind === 'pipeline').map((node) => node.title);
  const element = svg(
    'svg',
    {
      class: 'diagram',
      viewBox: `0 0 ${diagram.bounds.width} ${diagram.bounds.height}`,
      role: 'group',
      'aria-label': `${counted(names.length, 'pipeline')}, among them ${names[0]}`,
    },
    ...drawRegions(diagram),
    drawZone(diagram, arrows),
    ...arrows.map((arrow) => arrow.element),
    ...vertices.map((vertex) => vertex.element),
  );
  return { diagram, element, vertices, arrows };
}

/** @param {Diagram} diagram */
function drawRegions({ downward, bounds, nodes }) {
  const outside = nodes.filter((node) => node.kind === 'effect').map(({ box }) => (downward ? box.y : box.x));
  const inside = { x: 1, y: 1, width: bounds.width - 2, height: bounds.height - 2 };
  const boundary = Math.min(...outside) - (downward ? BOUNDARY_DISTANCE : BOUNDARY_DISTANCE * 0.7);
  if (outside.length > 0) {
    inside[downward ? 'height' : 'width'] = boundary;
  }
  const corner = downward ? { x: 18, y: boundary + 22 } : { x: boundary + 14, y: 24 };
  return [
    svg('rect', { class: 'kafka', rx: 12, ...inside }),
    svg('text', { class: 'region', x: 18, y: 24 }, 'Inside Kafka'),
    outside.length > 0 && svg('text', { class: 'region', ...corner }, 'Outside Kafka'),
  ];
}

/**
 * Outlines the way of the records that transactions cover; a topic with a weaker writer is outside.
 * A wide stroke under a narrower one gives the outline of the union of all shapes.
 *
 * @param {Diagram} diagram
 * @param {Arrow[]} arrows in the order of its edges
 */
function drawZone(diagram, arrows) {
  /** @param {Arrow} arrow */
  const isOnce = (arrow) => arrow.verdict === 'exactly-once';
  /** @param {Vertex} vertex */
  const isInside = (vertex) =>
    vertex.kind === 'pipeline'
      ? vertex.outgoing.some(isOnce)
      : vertex.kind === 'topic' && vertex.incoming.every(isOnce);
  const covered = arrows.map(
    (arrow) => isOnce(arrow) || (arrow.to.kind === 'pipeline' && isInside(arrow.from) && isInside(arrow.to)),
  );
  const edges = diagram.edges.filter((edge, index) => covered[index]);
  const ends = new Set(
    arrows.flatMap((arrow, index) => (covered[index] ? [arrow.from, arrow.to] : [])).filter(isInside),
  );
  const shapes = () => [
    ...[...ends].map((node) => svg('rect', { ...node.box, rx: radiusOf(node) })),
    ...edges.map((edge) => svg('polyline', { points: edge.points })),
    ...edges.map((edge) => edge.label && svg('rect', { ...edge.label, rx: 10 })),
  ];
  return (
    edges.length > 0 &&
    svg('g', { class: 'zone' }, svg('g', { class: 'outline' }, ...shapes()), svg('g', {}, ...shapes()))
  );
}

/** @param {DiagramNode} node */
function radiusOf(node) {
  return { topic: 16, pipeline: 8, effect: 2 }[node.kind];
}

/** @param {DiagramNode} node */
function drawNode(node) {
  const { x, y, width, height } = node.box;
  const findings = node.kind === 'pipeline' ? openFindingsOf(node.id) : [];
  const verdict = node.verdict ? verdictName(node.verdict, node.dropsRecords) : '';
  const description = [
    node.title,
    node.detail,
    node.place,
    verdict,
    findings.length > 0 && counted(findings.length, 'finding'),
  ]
    .filter(Boolean)
    .join(', ');
  const label = { x: TEXT_INSET - 1, y: height - 30, width: verdict.length * 6.3 + 20, height: 20 };
  const text = { x: TEXT_INSET, 'data-room': width - 2 * TEXT_INSET + 2 };
  return svg(
    'g',
    {
      class: `node ${node.kind}${node.ofPeer ? ' peer' : ''}`,
      transform: `translate(${x} ${y})`,
      role: 'button',
      tabindex: -1,
      'aria-label': `${node.kind === 'effect' ? 'external system' : node.kind} ${description}`,
      ...(node.verdict && { 'data-verdict': node.verdict }),
    },
    svg('title', {}, description),
    svg('rect', { class: 'ring', x: -4, y: -4, width: width + 8, height: height + 8, rx: radiusOf(node) + 4 }),
    svg('rect', { class: 'box', width, height, rx: radiusOf(node) }),
    svg('text', { class: 'title', y: 21, ...text }, node.title),
    svg('text', { class: 'detail', y: 37, ...text }, node.detail),
    node.place !== '' && svg('text', { class: 'detail', y: 52, ...text }, node.place),
    node.verdict && drawBadge(node.verdict, label, node.dropsRecords),
    svg('text', { class: 'detail', x: label.x + label.width + 7, y: label.y + 14 }, node.mechanism),
    findings.length > 0 &&
      svg(
        'g',
        { class: `findings ${findings[0].severity}`, transform: `translate(${width - 6} 0)` },
        svg('rect', { x: -22, y: -9, width: 32, height: 18, rx: 9 }),
        svg('text', { x: -6, y: 4 }, `! ${findings.length}`),
      ),
  );
}

/**
 * @param {Guarantee} verdict
 * @param {Box} box
 * @param {boolean} [dropsRecords]
 */
function drawBadge(verdict, box, dropsRecords) {
  return svg(
    'g',
    { class: 'label', 'data-verdict': verdict },
    svg('rect', { ...box, rx: box.height / 2 }),
    svg('text', { x: box.x + box.width / 2, y: box.y + 14 }, verdictName(verdict, dropsRecords)),
  );
}

/**
 * @param {DiagramEdge} edge
 * @param {DiagramNode} target
 */
function drawEdge(edge, target) {
  const [[fromX, fromY], [x, y]] = edge.points
    .split(' ')
    .slice(-2)
    .map((point) => point.split(',').map(Number));
  const angle = (Math.atan2(y - fromY, x - fromX) * 180) / Math.PI;
  return svg(
    'g',
    { class: `edge to-${target.kind}`, 'aria-hidden': 'true', ...(edge.verdict && { 'data-verdict': edge.verdict }) },
    svg('polyline', { points: edge.points }),
    svg('path', { d: 'M1 0L-9 5V-5Z', transform: `translate(${x} ${y}) rotate(${angle})` }),
    edge.verdict && edge.label && drawBadge(edge.verdict, edge.label, edge.dropsRecords),
  );
}

/**
 * Cuts the middle out of the texts that are wider than their boxes in the reader's font.
 *
 * @param {Element} root a displayed element
 */
function shortenTexts(root) {
  const measured = [...root.querySelectorAll('text')]
    .filter((text) => text.dataset.room !== undefined)
    .map((text) => ({ text, share: Number(text.dataset.room) / text.getComputedTextLength() }));
  for (const { text, share } of measured.filter((each) => each.share < 1)) {
    if (share < 0.88) {
      const characters = [...text.textContent];
      const half = Math.max(Math.floor((characters.length * share - 1) / 2), 1);
      text.textContent = `${characters.slice(0, half).join('')}…${characters.slice(-half).join('')}`;
    }
    fill(text, { textLength: Number(text.dataset.room), lengthAdjust: 'spacingAndGlyphs' }, []);
  }
}
