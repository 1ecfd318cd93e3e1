/** How many places a message lists before it folds the rest. */
const LISTED_PLACES = 8;

/**
 * Returns the code, the reason, the steps and the related places of a finding.
 *
 * @param {Finding} finding
 * @param {boolean} unfolded whether its timeline starts open
 */
function findingDetails(finding, unfolded) {
  const { startLine, endLine } = finding.location;
  const lines = finding.lines.map((line, index) => {
    const number = finding.firstLine + index;
    return html(number >= startLine && number <= endLine ? 'mark' : 'span', { 'data-line': number }, line);
  });
  return [
    lines.length > 0 && html('pre', {}, ...lines),
    finding.why !== '' && html('p', {}, html('b', {}, 'Why: '), finding.why),
    timeline(finding.counterexample, unfolded),
    ...finding.related.map((place) => html('p', {}, html('b', {}, 'See: '), ...statementItem(place))),
  ];
}

/**
 * @param {Fix} fix
 * @param {Place[]} places where it applies, if its message has other fixes too
 */
function fixItem({ fix, snippet }, places = []) {
  return [fix !== '' && html('p', {}, html('b', {}, 'Fix: '), fix, ...places.map(position)), snippetBlock(snippet)];
}

/**
 * @param {Finding[]} findings
 * @param {Statement | undefined} cause the heading, in place of the first finding's
 * @param {Content[]} content
 */
function findingArticle(findings, cause, ...content) {
  const [{ severity, message, location, status }] = findings;
  const rules = [...new Set(findings.map(({ rule }) => rule))].join(', ');
  return html(
    'article',
    { class: `finding ${severity}` },
    html(
      'p',
      {},
      html('b', { class: 'severity' }, severity),
      ' ',
      html('code', {}, rules),
      findings.length > 1 && ` in ${findings.length} places`,
    ),
    html('p', {}, html('b', {}, cause?.text ?? message), position(cause?.location ?? location)),
    ...content,
    status !== '' && html('p', { class: 'muted' }, status),
  );
}

/**
 * @param {Finding} finding
 * @param {boolean} unfolded whether its timeline starts open
 */
function findingItem(finding, unfolded) {
  return [findingArticle([finding], undefined, ...findingDetails(finding, unfolded), ...fixItem(finding))];
}

/**
 * Returns one message for the findings that one change settles. Each of its places can be unfolded.
 *
 * @param {FindingGroup} group
 * @param {OpenPipeline} open
 */
function groupItem({ cause, findings, fixes }, open) {
  /** @param {Finding} finding */
  const details = (finding) => {
    const links = finding.pipelines.flatMap((id, index) => [index === 0 ? 'In ' : ', ', pipelineLink(id, open)]);
    return [...findingDetails(finding, true), links.length > 0 && html('p', {}, ...links)];
  };
  const places = findings
    .slice(cause ? 0 : 1)
    .map((finding) =>
      html(
        'details',
        { class: 'place' },
        html('summary', {}, finding.message, position(finding.location)),
        ...details(finding),
      ),
    );
  const rest = places.slice(LISTED_PLACES);
  return findingArticle(
    findings,
    cause,
    ...(cause ? [] : details(findings[0])),
    ...places.slice(0, LISTED_PLACES),
    rest.length > 0 &&
      html('details', { class: 'place' }, html('summary', {}, counted(rest.length, 'more place')), ...rest),
    ...fixes.flatMap((fix) => fixItem(fix, fixes.length > 1 ? fix.places : [])),
  );
}

/**
 * @param {string} label
 * @param {string} all the text of the option that filters nothing
 * @param {string[]} values
 */
function choiceAmong(label, all, values) {
  const options = [...new Set(values)].map((value) => html('option', { value }, value));
  return html('select', { 'aria-label': label }, html('option', { value: '' }, all), ...options);
}

/**
 * Returns the main checks, and below them the findings with their filters.
 *
 * @param {OpenPipeline} open
 */
function findingsView(open) {
  const all = [...openFindings, ...closedFindings];
  const words = html('input', { type: 'search', placeholder: 'File or text', 'aria-label': 'Search findings' });
  const severity = choiceAmong(
    'Severity',
    'All severities',
    all.map((each) => each.severity),
  );
  const rule = choiceAmong('Rule', 'All rules', all.map((each) => each.rule).sort());
  const count = html('span', { class: 'muted', role: 'status' });
  const lists = html('div', {});
  /** @type {string | undefined} */
  let check;

  /** @param {FindingGroup} group */
  const isShown = ({ cause, findings }) =>
    findings.some(
      (finding) =>
        ['', finding.severity].includes(severity.value) &&
        ['', finding.rule].includes(rule.value) &&
        (check === undefined || finding.checks.includes(check)) &&
        [cause?.text, cause?.location.path, finding.rule, finding.message, finding.why, finding.location.path]
          .join('\n')
          .toLowerCase()
          .includes(words.value.trim().toLowerCase()),
    );
  const update = () => {
    const [shownOpen, shownClosed] = [openGroups, closedGroups].map((groups) =>
      groups.filter(isShown).map((group) => [groupItem(group, open)]),
    );
    const [shown, total] = [shownOpen.length + shownClosed.length, openGroups.length + closedGroups.length];
    const closed = closedGroups.length === 0 ? '' : `, and ${closedGroups.length} accepted or suppressed`;
    count.textContent =
      shown === total ? counted(openGroups.length, 'message') + closed : `${shown} of ${counted(total, 'message')}`;
    lists.replaceChildren();
    fill(lists, {}, [
      titledList('Open findings', shownOpen, 'h2'),
      titledList('Accepted or suppressed', shownClosed, 'h2'),
      shown === 0 && total > 0 && html('p', {}, 'No finding matches the filters.'),
    ]);
  };
  [words, severity, rule].forEach((filter) => filter.addEventListener('input', update));
  update();
  return html(
    'div',
    { class: 'reading' },
    checksOverview((chosen) => {
      check = chosen;
      update();
    }),
    html('p', { class: 'muted' }, data.summary),
    all.length > 0 && html('div', { id: 'finding-filters', role: 'search' }, words, severity, rule, count),
    lists,
  );
}
