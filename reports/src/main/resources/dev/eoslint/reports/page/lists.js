/**
 * @param {Guarantee} verdict
 * @param {boolean} [dropsRecords]
 */
function badge(verdict, dropsRecords) {
  return html(
    'span',
    { class: 'badge', 'data-verdict': verdict, title: MEANINGS.get(verdict) ?? '' },
    verdictName(verdict, dropsRecords),
  );
}

/**
 * Returns the topic or the call that a pipeline writes to, and where it makes that call.
 *
 * @param {Output | Effect} write
 */
function targetItem(write) {
  const place = placesById.get(write.id);
  return html('span', {}, html('code', {}, targetOf(write)), place && html('div', { class: 'muted' }, place));
}

/**
 * @param {string} id
 * @param {OpenPipeline} open
 */
function pipelineLink(id, open) {
  return button({ class: 'link' }, () => open(id), nameOf(pipelineOf(id)));
}

/**
 * Returns a heading with a list; nothing if there are no items.
 *
 * @param {string} title
 * @param {Content[][]} items
 * @param {'h2' | 'h3' | 'h4'} level
 */
function titledList(title, items, level = 'h3') {
  const list = html('ul', {}, ...items.map((item) => html('li', {}, ...item)));
  return items.length > 0 && html('section', {}, html(level, {}, title), list);
}

/** @param {Statement} statement */
function statementItem({ text, location }) {
  return [text, position(location)];
}

/** @param {string[]} lines */
function snippetBlock(lines) {
  return lines.length > 0 && html('pre', { class: 'snippet' }, lines.join('\n'));
}

/** @param {NotChecked} entry */
function notCheckedItem(entry) {
  return [
    html(
      'article',
      { class: 'finding' },
      html('p', {}, entry.title),
      html('p', {}, html('b', {}, entry.message), position(entry.location)),
      ...entry.details.map((line) => html('p', {}, line)),
      snippetBlock(entry.snippet),
    ),
  ];
}

/**
 * @param {Route} route
 * @param {OpenPipeline} open
 */
function routeItem(route, open) {
  const last = pipelineOf(route.pipelines[route.pipelines.length - 1]);
  const end = writesOf(last).find((write) => write.id === route.destination);
  const stops = [...route.pipelines.map((id) => pipelineLink(id, open)), ...(end ? [targetOf(end)] : [])];
  return [
    badge(route.verdict, route.dropsRecords),
    ...stops.flatMap((stop, index) => [index === 0 ? ' ' : ' → ', stop]),
    route.verdict !== 'exactly-once' &&
      html('div', { class: 'muted' }, `Weakest link: ${nameOf(pipelineOf(route.weakestLink))}`),
  ];
}

/**
 * Returns a row group for each pipeline, by id.
 *
 * @param {OpenPipeline} open
 */
function tableRows(open) {
  return new Map(allPipelines.map((pipeline) => [pipeline.id, html('tbody', {}, ...rowsOf(pipeline, open))]));
}

/**
 * @param {Pipeline} pipeline
 * @param {OpenPipeline} open
 */
function rowsOf(pipeline, open) {
  const writes = writesOf(pipeline).map((write) => [
    targetItem(write),
    badge(write.verdict, write.dropsRecords),
    write.mechanism,
  ]);
  const rows = writes.length > 0 ? writes : [['', badge(pipeline.verdict, pipeline.dropsRecords), '']];
  const span = { rowspan: rows.length };
  const module = html('div', { class: 'muted' }, badge(pipeline.verdict, pipeline.dropsRecords), ` ${pipeline.module}`);
  const shared = [
    html('th', { ...span, scope: 'rowgroup' }, pipelineLink(pipeline.id, open), module),
    html('td', span, ...pipeline.inputs.map(({ topic }) => html('div', {}, html('code', {}, topic)))),
  ];
  const findings = html('td', span, String(openFindingsOf(pipeline.id).length || ''));
  return rows.map((cells, index) => {
    const own = cells.map((cell) => html('td', {}, cell));
    return html('tr', {}, ...(index === 0 ? [...shared, ...own, findings] : own));
  });
}

/** @param {Iterable<Element>} rows */
function tableView(rows) {
  const titles = ['Pipeline', 'Reads', 'Writes', 'Guarantee', 'Protection', 'Findings'];
  const heading = html('tr', {}, ...titles.map((title) => html('th', { scope: 'col' }, title)));
  return html('table', {}, html('thead', {}, heading), ...rows);
}

/** @param {OpenPipeline} open */
function notCheckedView(open) {
  /** @type {Map<string, NotChecked[]>} */
  const causes = new Map();
  for (const entry of data.notChecked) {
    const cause = JSON.stringify([entry.title, entry.name, entry.details, entry.snippet, entry.cause]);
    causes.set(cause, [...(causes.get(cause) ?? []), entry]);
  }
  /** @param {NotChecked} entry */
  const item = (entry) => [
    ...statementItem({ text: entry.message, location: entry.location }),
    ...entry.verdicts.flatMap((id, index) => [index === 0 ? ' In ' : ', ', pipelineLink(id, open)]),
  ];
  /** @param {NotChecked[]} entries */
  const section = (entries) => {
    const [{ title, name, details, snippet, cause }] = entries;
    return html(
      'section',
      {},
      html('h2', {}, `${title} (${entries.length})`),
      cause && position(cause.location),
      html('p', {}, details.join(' '), ' ', html('code', { class: 'muted' }, name)),
      snippetBlock(snippet),
      html('ul', {}, ...entries.map((entry) => html('li', {}, ...item(entry)))),
    );
  };
  return html(
    'div',
    { class: 'reading' },
    data.gapSummary !== '' && html('p', {}, `By cause: ${data.gapSummary}. One place can have several.`),
    causes.size === 0 &&
      data.gapSummary === '' &&
      html('p', {}, 'eoslint knows of no code or setting that it could not check.'),
    ...[...causes.values()].map(section),
    titledList(
      'Pipelines with an unknown guarantee',
      data.map.pipelines.filter(({ verdict }) => verdict === 'unknown').map(({ id }) => [pipelineLink(id, open)]),
      'h2',
    ),
  );
}

/** @param {Verdict['gaps'][number]} gap */
function gapItem(gap) {
  return statementItem({ text: `${gap.reason} ${gap.remedy}`, location: gap.location });
}
