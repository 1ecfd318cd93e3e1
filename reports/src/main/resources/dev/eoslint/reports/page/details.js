function legend() {
  /** @type {(name: string, text: string) => Content[]} */
  const sample = (name, text) => [html('span', { class: `sample ${name}` }), text];
  /** @type {(keys: string, text: string) => Content[]} */
  const key = (keys, text) => [html('kbd', {}, keys), ` ${text}`];
  return [
    html('h2', {}, 'How to read the map'),
    html(
      'p',
      { class: 'muted' },
      'A pipeline is a listener, poll loop, topology or producer with the code that it calls. Select a box to see its findings and the reasons for its guarantee.',
    ),
    titledList(
      'What a failure or crash can do',
      [...MEANINGS].map(([verdict, meaning]) => [badge(verdict), html('div', {}, meaning)]),
    ),
    titledList('Boundaries', [
      sample('zone', 'Kafka’s exactly-once holds inside this outline.'),
      sample('kafka', 'No Kafka transaction reaches past this line.'),
      ...(data.map.peerPipelines ? [sample('peer', 'This comes from the map of another repository.')] : []),
    ]),
    titledList('Keyboard', [
      key('Tab', 'next diagram'),
      key('← ↑ ↓ →', 'next box'),
      key('Enter', 'open its details'),
      key('Esc', 'close them'),
      key('/', 'search'),
      key('+ − 0', 'zoom'),
    ]),
    html('p', { class: 'muted' }, `Derived from the sources by eoslint ${data.map.tool.version}.`),
  ];
}

/**
 * @param {Vertex} vertex
 * @param {OpenPipeline} open
 */
function detailsOf(vertex, open) {
  switch (vertex.kind) {
    case 'topic':
      return topicDetails(vertex, open);
    case 'pipeline':
      return pipelineDetails(vertex, undefined, open);
    case 'effect':
      return pipelineDetails(vertex.incoming[0].from, vertex.id, open);
  }
}

/**
 * @param {Vertex} topic
 * @param {OpenPipeline} open
 */
function topicDetails(topic, open) {
  /** @type {(pipeline: Vertex, judged: Arrow | Vertex) => Content[]} */
  const item = (pipeline, { verdict, dropsRecords }) => [
    pipelineLink(pipeline.id, open),
    ' ',
    verdict && badge(verdict, dropsRecords),
  ];
  const isResolved = topic.detail === '';
  /** @param {string} verb */
  const nobody = (verb) =>
    html(
      'p',
      {},
      isResolved ? `No pipeline on this map ${verb} it.` : `Without its name, eoslint cannot tell who ${verb} it.`,
    );
  return [
    html('h2', {}, topic.title),
    html('p', { class: 'muted' }, isResolved ? 'topic' : `topic, ${topic.detail}`),
    titledList(
      'Written by',
      topic.incoming.map((arrow) => item(arrow.from, arrow)),
    ) || nobody('writes'),
    titledList(
      'Read by',
      topic.outgoing.map((arrow) => item(arrow.to, arrow.to)),
    ) || nobody('reads'),
  ];
}

/**
 * @param {Vertex} vertex a pipeline
 * @param {string | undefined} effectId the only effect to unfold
 * @param {OpenPipeline} open
 */
function pipelineDetails(vertex, effectId, open) {
  const pipeline = pipelineOf(vertex.id);
  const writes = writesOf(pipeline);
  const unfolded = effectId ?? (writes.find((write) => write.verdict === pipeline.verdict) ?? writes.at(0))?.id;
  const findings = [...openFindingsOf(pipeline.id), ...closedFindingsOf(pipeline.id)];
  const shownSteps = new Set(pipeline.weaknesses.map(stepsKey));
  return [
    html('h2', {}, pipeline.name),
    html('p', { class: 'muted' }, `${vertex.detail}; framework: ${pipeline.framework}`, position(pipeline.location)),
    html('p', {}, badge(pipeline.verdict, pipeline.dropsRecords), ' ', MEANINGS.get(pipeline.verdict)),
    pipeline.peer !== undefined &&
      html('p', { class: 'muted' }, `From the map of ${pipeline.peer}. Its files and details are in that repository.`),
    titledList(
      'Required guarantee',
      pipeline.promises.map(({ guarantee, kept, location }) => [
        badge(guarantee),
        kept ? ' is met.' : pipeline.verdict === 'unknown' ? ' cannot be confirmed.' : ' is not met.',
        position(location),
      ]),
    ),
    titledList(
      'Reads',
      pipeline.inputs.map(({ topic }) => [html('code', {}, topic)]),
    ),
    titledList(
      'Writes',
      writes.map((write) => [writeDetails(write, write.id === unfolded)]),
    ),
    ...grounds(withoutGroundsOf(writes, pipeline), 'h3'),
    titledList(
      'Findings',
      findings.map((finding) => findingItem(finding, !shownSteps.has(stepsKey(finding)))),
    ),
    titledList('Not checked', notCheckedOf(pipeline.id).map(notCheckedItem)),
    titledList('Advice', pipeline.advice.map(statementItem)),
    titledList(
      'End to end',
      routesOf(pipeline.id).map((route) => routeItem(route, open)),
    ),
  ];
}

/**
 * Returns the grounds of a pipeline that none of its outputs and effects shows.
 *
 * @param {Verdict[]} writes
 * @param {Verdict} pipeline
 * @returns {Verdict}
 */
function withoutGroundsOf(writes, pipeline) {
  const shown = new Set(
    writes
      .flatMap((write) => [...write.evidence, ...write.weaknesses, ...write.assumptions, ...write.gaps])
      .map((ground) => JSON.stringify(ground)),
  );
  /** @param {object} ground */
  const isOwn = (ground) => !shown.has(JSON.stringify(ground));
  return {
    verdict: pipeline.verdict,
    evidence: pipeline.evidence.filter(isOwn),
    weaknesses: pipeline.weaknesses.filter(isOwn),
    assumptions: pipeline.assumptions.filter(isOwn),
    gaps: pipeline.gaps.filter(isOwn),
  };
}

/**
 * @param {Output | Effect} write
 * @param {boolean} unfolded
 */
function writeDetails(write, unfolded) {
  return html(
    'details',
    { 'data-verdict': write.verdict, ...(unfolded && { open: '' }) },
    html(
      'summary',
      {},
      targetItem(write),
      html('div', {}, badge(write.verdict, write.dropsRecords), ` ${write.mechanism}`),
    ),
    ...grounds(write, 'h4'),
  );
}

/**
 * @param {Verdict} verdict
 * @param {'h3' | 'h4'} level
 */
function grounds(verdict, level) {
  return [
    titledList('What limits the guarantee', weaknessItems(verdict.weaknesses), level),
    titledList('What eoslint could not check', verdict.gaps.map(gapItem), level),
    titledList('What the code shows', verdict.evidence.map(statementItem), level),
    titledList('What eoslint assumes', verdict.assumptions.map(statementItem), level),
  ];
}
